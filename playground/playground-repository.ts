/** Creates the playground's repository: the example, the bot's settings and workflow, users and a pull request. */
import { readdir, readFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import type { App, Issue, Repository, User } from "../simulators/github/state.ts";
import type { EnvironmentSettings } from "../simulators/github/world/runs.ts";
import type { World } from "../simulators/github/world.ts";
import { eventNeeds, permissionNeeds } from "../src/shared/app-needs.ts";

export interface RepositoryOptions {
  /** The settings on the default branch, without the bot's section. */
  readonly settings?: (text: string) => string;
  /** Files to add to the example. */
  readonly files?: Readonly<Record<string, string>>;
  /** A private repository can take etcd snapshots without encrypting them. Default: true. */
  readonly isPrivate?: boolean;
  /** The cluster's environment in the settings. Default: `talos-main`. */
  readonly environmentName?: string;
  /** Protection of that environment. Default: bob is its reviewer. */
  readonly environment?: (world: World) => EnvironmentSettings;
  /** What the pull request proposes. Default: larger receive buffers. */
  readonly change?: ProposedChange;
}

interface ProposedChange {
  readonly branch: string;
  readonly title: string;
  readonly body: string;
  /** Returns the new text of the template that all nodes share. */
  edit(template: string): string;
}

export interface PlaygroundRepository {
  readonly app: App;
  readonly repository: Repository;
  /** The pull request. */
  readonly issue: Issue;
  /** alice and carol have write access, bob is an admin, and mallory has read access. */
  readonly people: readonly User[];
}

const workflowsFolder = ".github/workflows";
const workflowFile = "talos-chatops.yaml";
const settingsFile = ".github/talos-chatops.yaml";
const template = "talos/machineconfig.yaml.j2";

const raiseBuffers: ProposedChange = {
  branch: "raise-buffers",
  title: "Raise the receive buffers",
  body: "The receive buffers of all nodes are too small for the new network cards.",
  edit: (text) => text.replace('net.core.rmem_max: "67108864"', 'net.core.rmem_max: "134217728"'),
};

/**
 * @param root Folder of the example
 * @param workflow Text of the workflow that the bot starts
 */
export async function addPlaygroundRepository(
  world: World,
  { root, workflow }: { readonly root: string; readonly workflow: string },
  options: RepositoryOptions = {},
): Promise<PlaygroundRepository> {
  const { settings = (text) => text, files: more = {}, isPrivate = true, environment = reviewedByBob } = options;
  const { environmentName = "talos-main" } = options;
  const { login: owner } = world.addUser("acme", { type: "Organization" });
  const app = addApp(world, owner);
  const files = await readFiles(root);
  const text = `${settings(files[settingsFile] ?? "")}bot: { appId: ${app.id}, workflow: ${workflowFile} }\n`;
  const repository = world.addRepository(`${owner}/home-ops`, {
    isPrivate,
    files: { ...files, ...more, [settingsFile]: text, [`${workflowsFolder}/${workflowFile}`]: workflow },
  });
  const roles = { alice: "write", bob: "admin", carol: "write", mallory: "read" } as const;
  for (const [login, role] of Object.entries(roles)) world.setRole(repository, login, role);
  world.addEnvironment(repository, environmentName, { branches: "protected", ...environment(world) });
  world.install(app, repository);
  const people = Object.keys(roles).map((login) => world.addUser(login));
  const issue = openPullRequest(world, repository, options.change ?? raiseBuffers);
  letTimePass(repository);
  return { app, repository, issue, people };
}

function reviewedByBob(world: World): EnvironmentSettings {
  return { reviewers: [world.addUser("bob")] };
}

/** Registers the bot's App. */
export function addApp(world: World, owner: string): App {
  return world.addApp({
    owner,
    slug: "talos-chatops",
    permissions: Object.fromEntries(permissionNeeds.map(({ name, access }) => [name, access])),
    events: eventNeeds.map(({ name }) => name),
  });
}

/** Reads all files in a folder, by their relative paths. */
export async function readFiles(root: string): Promise<Record<string, string>> {
  const entries = await readdir(root, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  const files = paths.map(async (path) => [relative(root, path).split(sep).join("/"), await readFile(path, "utf8")]);
  return Object.fromEntries(await Promise.all(files));
}

function openPullRequest(world: World, repository: Repository, { branch, title, body, edit }: ProposedChange): Issue {
  const main = repository.objects.files(repository.branches.get("main") ?? "");
  const before = main[template]?.content.toString("utf8") ?? "";
  world.push(repository, branch, { [template]: edit(before) }, { message: title, author: "alice" });
  return world.openPullRequest({ base: repository, branch, author: "alice", title, body });
}

/** Dates all pushes back by a minute. A comment must be at least a second newer than the commit that it refers to. */
export function letTimePass({ activity }: Repository): void {
  const earlier = new Date(Date.now() - 60_000).toISOString();
  activity.splice(0, activity.length, ...activity.map((entry) => ({ ...entry, timestamp: earlier })));
}
