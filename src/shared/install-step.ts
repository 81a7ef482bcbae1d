/** Advice on installing a secret store's CLI in a workflow. `setup` prints it, and so does a job that lacks the CLI. */

/** The jobs that read secrets. */
export const renderingJobs = "plan, operate and drift";

/**
 * The mise package for each program, from https://mise.jdx.dev/registry.html. We suggest mise because its action needs
 * neither sudo nor a writable image.
 */
const packages = new Map([
  ...["vals", "sops", "vault", "doppler", "infisical", "gopass"].map((name) => [name, name] as const),
  ["bao", "openbao"],
  ["bws", "bitwarden-secrets-manager"],
]);

/** Returns a one-line workflow step that installs a program. For an unknown program, the user must fill in `URL`. */
export function installStep(program: string): string {
  const name = packages.get(program);
  // The cache is disabled because other workflows can write to it.
  if (name) return `- { uses: jdx/mise-action@v4, with: { tool_versions: ${name} latest, cache: false } }`;

  return `- run: cd "$RUNNER_TEMP" && curl -fLo ${program} URL && chmod +x ${program} && pwd >> "$GITHUB_PATH"`;
}
