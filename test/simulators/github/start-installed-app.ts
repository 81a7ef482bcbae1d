/** An App installed on a simulated repository, with a webhook receiver. */
import { createAppAuth } from "@octokit/auth-app";
import { Octokit } from "@octokit/rest";
import type { App, Installation } from "../../../simulators/github/state.ts";
import { eventNeeds, permissionNeeds } from "../../../src/shared/app-needs.ts";
import { startTestGitHub, type TestGitHub, type TestGitHubOptions } from "../../support/github.ts";
import { type Receiver, startReceiver } from "../../support/webhook-receiver.ts";

export interface InstalledApp extends TestGitHub {
  readonly app: App;
  readonly installation: Installation;
  readonly receiver: Receiver;
  /** Authenticates with the App's JWT. */
  readonly asApp: Octokit;
  /** Authenticates with an installation token. */
  readonly asInstallation: Octokit;
}

export interface InstalledAppOptions extends TestGitHubOptions {
  /** Subscriptions in addition to the default ones. */
  readonly moreEvents?: readonly string[];
}

/** An App with the bot's permissions and events, and those for checks, deployments and runs. */
export async function startInstalledApp({
  moreEvents = [],
  ...options
}: InstalledAppOptions = {}): Promise<InstalledApp> {
  const github = await startTestGitHub(options);
  const { world, server, repository } = github;
  const app = world.addApp({
    slug: "talos-bot",
    permissions: {
      ...Object.fromEntries(permissionNeeds.map(({ name, access }) => [name, access])),
      checks: "write",
      deployments: "read",
    },
    events: [
      ...eventNeeds.map(({ name }) => name),
      "check_run",
      "deployment_review",
      "workflow_job",
      "workflow_run",
      ...moreEvents,
    ],
  });
  const receiver = await startReceiver(app);
  const installation = world.install(app, repository);
  const auth = { appId: app.id, privateKey: app.privateKey };
  const connect = (installationId?: number) =>
    new Octokit({
      authStrategy: createAppAuth,
      auth: { ...auth, ...(installationId !== undefined && { installationId }) },
      baseUrl: server.url,
      log: { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined },
    });
  return { ...github, app, installation, receiver, asApp: connect(), asInstallation: connect(installation.id) };
}

export const home = { owner: "acme", repo: "home-ops" };
