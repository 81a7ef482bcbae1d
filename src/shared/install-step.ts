/** How a workflow gets a program for secrets. `setup` prints this advice, and a job without the program repeats it. */

/** The jobs that read secrets. */
export const renderingJobs = "plan, operate and drift";

/** The packages of mise, whose action needs neither sudo nor a writable image. Source: https://mise.jdx.dev/registry.html */
const packages = new Map([
  ...["vals", "sops", "vault", "doppler", "infisical", "gopass"].map((name) => [name, name] as const),
  ["bao", "openbao"],
  ["bws", "bitwarden-secrets-manager"],
]);

/** Returns the workflow step that installs a program, as one line of YAML. For an unknown program, you fill in its URL. */
export function installStep(program: string): string {
  const name = packages.get(program);
  // Other workflows can write to the cache.
  if (name) return `- { uses: jdx/mise-action@v4, with: { tool_versions: ${name} latest, cache: false } }`;

  return `- run: cd "$RUNNER_TEMP" && curl -fLo ${program} URL && chmod +x ${program} && pwd >> "$GITHUB_PATH"`;
}
