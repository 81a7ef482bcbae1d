/** A user's clone of a repository on the simulated GitHub, and `setup` in this process. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Repository, TokenPermissions } from "../../simulators/github/state.ts";
import { writeFileAtomically } from "../../src/adapters/workspace/write-file.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { createOutput } from "../../src/cli/terminal/output.ts";
import { exampleFiles } from "./example-files.ts";
import { calm, startTestGitHub, type TestGitHub } from "./github.ts";
import { findSetupPage, registerInBrowser } from "./register-in-browser.ts";
import { scriptedTerminal } from "./scripted-terminal.ts";
import { temporaryFolder } from "./temporary-folder.ts";

export const adminPermissions: TokenPermissions = Object.fromEntries(
  [
    "actions",
    "actions_variables",
    "administration",
    "contents",
    "environments",
    "issues",
    "metadata",
    "pull_requests",
    "secrets",
    "workflows",
  ].map((name) => [name, "write"]),
);

export function textsOf({ objects, branches }: Repository, branch = "main"): Record<string, string> {
  return Object.fromEntries(
    Object.entries(objects.files(branches.get(branch) ?? "")).map(([path, { content }]) => [path, String(content)]),
  );
}

/** Starts a GitHub with the example as `acme/lab`, and clones it. */
export async function cloneExample(
  more: Record<string, string> = {},
  options: { isPrivate?: boolean; defaultBranch?: string } = {},
) {
  const github = await startTestGitHub();
  github.world.addUser("bob");
  const repository = github.world.addRepository("acme/lab", { files: { ...exampleFiles, ...more }, ...options });
  return { ...github, repository, ...(await cloneForSetup({ ...github, repository })) };
}

export async function cloneForSetup({ world, server, repository }: TestGitHub) {
  const root = await temporaryFolder();
  const write = (path: string, text: string) =>
    writeFileAtomically(join(root, path), text, { replace: true, mode: 0o755 });
  await Promise.all(Object.entries(textsOf(repository)).map(([path, text]) => write(path, text)));
  execFileSync("git", ["init", "-q", root]);
  execFileSync("git", ["-C", root, "add", "."]);
  execFileSync("git", ["-C", root, "remote", "add", "origin", `git@github.com:acme/${repository.name}.git`]);
  world.setRole(repository, "alice", "admin");
  const action = world.addRepository("tools/talos-chatops");
  const token = (permissions = adminPermissions) =>
    world.addToken({ actor: world.addUser("alice"), permissions, repositories: [repository] }).value;
  const environment = { GITHUB_API_URL: server.url, GITHUB_TOKEN: token(), HOME: root, PATH: await temporaryFolder() };
  const browser = (text: string) => {
    const page = findSetupPage(text);
    return page && registerInBrowser(world, page, repository.owner.login);
  };
  const setup = (
    line: string,
    variables: Readonly<Record<string, string>> = {},
    answers?: readonly string[],
    watch: Watch = {},
  ) =>
    runCommand(
      `setup --action tools/talos-chatops@${action.branches.get("main")} ${line}`,
      root,
      { ...environment, ...variables },
      { answers, onOutput: browser, ...watch },
    );
  const cli = (line: string) => runCommand(line, root, environment);
  const doctor = () => cli("doctor");
  const uninstall = (line = "--yes", variables: Readonly<Record<string, string>> = {}, watch: Watch & Answers = {}) =>
    runCommand(`uninstall ${line}`, root, { ...environment, ...variables }, watch);
  const merge = () => {
    for (const issue of repository.issues.values()) {
      if (issue.state === "open" && /^(Set up|Remove) talos-chatops$/.test(issue.title))
        world.mergePullRequest(issue, "alice");
    }
    return textsOf(repository);
  };
  const writes = () => server.requests.filter(({ method, path }) => method !== "GET" && path !== "/graphql");
  return { root, action, environment, write, token, cli, setup, doctor, uninstall, merge, writes };
}

interface Watch {
  /** Gets each piece of output. By default, the repository's owner registers and installs each App that `setup` asks for. */
  readonly onOutput?: (text: string) => unknown;
  readonly signal?: AbortSignal;
  /** The width of the terminal. */
  readonly columns?: number;
}

interface Answers {
  /** With answers, it runs on a terminal. */
  readonly answers?: readonly string[];
}

async function runCommand(
  line: string,
  directory: string,
  environment: Record<string, string>,
  { answers, onOutput, columns, signal = calm.signal }: Watch & Answers = {},
) {
  const invocation = readCommandLine(line.trim().split(" "), 100);
  if (invocation.kind !== "run") throw new Error(invocation.text);
  const isTTY = answers !== undefined;
  const left = [...(answers ?? [])];
  const { stdin, stdout, text } = scriptedTerminal({ isTTY, columns, onOutput, answer: () => left.shift() });
  const output = createOutput({ stdout, stderr: stdout, environment, color: false, json: false, verbose: false });
  const { run } = await invocation.command.load();
  await run({ ...invocation, output, environment, directory, stdin, signal, deferInterrupt: () => calm.signal });
  return text();
}
