/** Plans the registration, webhook and installation of the bot's or the runner's GitHub App. */
import { randomBytes } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { type AppCredentials, readAppCredentials } from "../../adapters/github/app-credentials.ts";
import { type App, readApp, readInstallation, readWebhook } from "../../adapters/github/app-state.ts";
import { type AppHome, connectApp, readAppHome, updateWebhook } from "../../adapters/github/connect-app.ts";
import { failureReason, failureStatus } from "../../adapters/github/github-error.ts";
import { appFileOf, createAppFolder, readAppFile, writeAppFile } from "../../adapters/workspace/app-file.ts";
import type { AppKind } from "../../shared/app-needs.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { installUrl, type RegisteredApp, registerApp } from "./register-app.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

export interface DesiredApp {
  readonly kind: AppKind;
  /** The URL for GitHub's events. If omitted, an existing App keeps its URL, and a new App has no webhook. */
  readonly webhookUrl?: string;
  /** Variables to write to a new App's environment file, in addition to the credentials. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Notes to show before the user confirms the registration. */
  readonly details: readonly string[];
}

export interface AppPlan {
  readonly steps: readonly SetupStep[];
  /** The path of the environment file that holds the App's credentials. */
  readonly path: string;
  /** Returns the App's ID. For a new App, returns undefined until the steps have run. */
  readonly appId: () => number | undefined;
}

interface AppSetup extends DesiredApp {
  readonly call: CommandCall;
  readonly apiUrl: string;
  readonly home: AppHome;
  readonly path: string;
}

const checkEveryMs = 1_000;
const manual = "See docs/getting-started/quick-start.md.";

/**
 * Plans to register a new App, or to finish configuring the App that an earlier run registered.
 *
 * @throws UserError without a token, or if GitHub rejects the saved key
 */
export async function planApp(call: CommandCall, { remote, clients }: SetupState, app: DesiredApp): Promise<AppPlan> {
  if (remote === undefined || clients.repository === undefined) {
    throw new UserError(`Cannot set up the ${app.kind.role}'s App: setup has no access to your repository on GitHub`, {
      code: "input_invalid",
      hint: "Run gh auth login or set GITHUB_TOKEN.",
    });
  }

  const path = appFileOf(call.environment, clients.repository, app.kind.role);
  const saved = await readAppCredentials((await readAppFile(path)) ?? {});
  const setup = { ...app, call, apiUrl: clients.apiUrl, home: await readAppHome(remote.github, call), path };
  if (saved === undefined) return planNewApp(setup);
  return { steps: await planSavedApp(setup, saved), path, appId: () => saved.appId };
}

function planNewApp(setup: AppSetup): AppPlan {
  const { call, apiUrl, home, path, kind, webhookUrl } = setup;
  let app: RegisteredApp | undefined;

  const apply = async () => {
    // Create the folder first, so that a permission error can't cause the new key to be lost.
    await createAppFolder(path);
    app = await registerApp(
      { apiUrl, home, kind, name: chooseName(setup), webhookUrl },
      { save: (registered) => saveApp(setup, registered), say: (line) => call.output.say(line), signal: call.signal },
    );
    await waitForInstallation(setup, app, app.url);
  };

  const title = `Register the ${kind.role}'s GitHub App and save its key to ${path}`;
  return { steps: [{ title, details: setup.details, manual, apply }], path, appId: () => app?.appId };
}

/** Generates an App name with a random suffix. Names must be unique on GitHub and have at most 34 characters. */
function chooseName({ kind, home }: AppSetup): string {
  return `${`${kind.name}-${home.owner}`.slice(0, 29)}-${randomBytes(2).toString("hex")}`;
}

async function saveApp({ apiUrl, path, variables }: AppSetup, app: RegisteredApp): Promise<void> {
  const isWritten = await writeAppFile(path, {
    APP_ID: String(app.appId),
    PRIVATE_KEY: Buffer.from(app.privateKey).toString("base64"),
    WEBHOOK_SECRET: app.webhookSecret,
    GITHUB_API_URL: apiUrl,
    ...variables,
  });
  if (isWritten) return;

  throw new UserError(`Cannot save the key of ${app.slug}: ${path} already exists`, {
    code: "input_invalid",
    hint: `Delete ${app.slug} on GitHub. Then move that file away, or run setup again to use its App.`,
  });
}

async function planSavedApp(setup: AppSetup, saved: AppCredentials): Promise<readonly SetupStep[]> {
  const { call, home, path, webhookUrl: url } = setup;
  const github = await signIn(setup, saved);
  const app = await readApp(github, call).catch((error: unknown) => {
    throw isKeyRejected(error) ? keyRejected(path, error) : error;
  });

  const steps: SetupStep[] = [];
  const webhook = url === undefined ? undefined : await readWebhook(github, call);
  if (url !== undefined && webhook === undefined) {
    steps.push(planEnablingWebhook(setup, app, url));
  } else if (url !== undefined && url !== webhook?.url) {
    const apply = async () => updateWebhook(await signIn(setup, saved), { url }, call);
    steps.push({ title: `Send the events of ${app.slug} to ${new URL(url).host}`, manual, apply });
  }
  if ((await readInstallation(github, call)).kind !== "found") {
    const apply = () => waitForInstallation(setup, saved, app.url);
    steps.push({ title: `Install ${app.slug} on ${home.repository} in your browser`, manual, apply });
  }
  return steps;
}

/** Returns the manual step that enables a webhook. GitHub's API can only change a webhook that is already active. */
function planEnablingWebhook({ kind, path }: AppSetup, { slug, settingsUrl }: App, url: string): SetupStep {
  const events = kind.events.map(({ name }) => name.replaceAll("_", " ")).join(" and ");
  return {
    title: `Enable the webhook of ${slug} manually (GitHub has no API for this)`,
    details: [
      `Generate a secret with \`openssl rand -hex 32\`, set it as WEBHOOK_SECRET in ${path}, and restart the bot.`,
      `Open ${settingsUrl} and select Active under Webhook. Enter the URL ${url} and the secret, and save.`,
    ],
    manual: `Under Permissions & events, subscribe to the events ${events}, and save.`,
  };
}

async function waitForInstallation(setup: AppSetup, credentials: AppCredentials, appUrl: string): Promise<void> {
  const { call, home } = setup;
  call.output.say(`Now install the App: ${installUrl(appUrl, home)}`);

  const isInstalled = async () => (await readInstallation(await signIn(setup, credentials), call)).kind === "found";
  while (!(await isInstalled())) await setTimeout(checkEveryMs, undefined, { signal: call.signal });
}

/** Signs in as the App. The token lasts ten minutes, so sign in again after waiting for the user. */
function signIn({ call, apiUrl, home }: AppSetup, credentials: AppCredentials) {
  const log = { warn: (message: string) => call.output.say(`note: ${message}`) };
  return connectApp(credentials, { apiUrl, repository: home.repository, log, paced: false });
}

/** Tells whether a call as the App failed because its key, or the App itself, was deleted. */
export function isKeyRejected(error: unknown): error is UserError {
  return error instanceof UserError && [401, 404].includes(failureStatus(error.cause) ?? 0);
}

function keyRejected(path: string, cause: UserError): UserError {
  return new UserError(`Nothing was changed: GitHub rejected the App's key in ${path}: ${failureReason(cause.cause)}`, {
    code: "credential_invalid",
    hint: "If you revoked the key, put a new one into that file. If you deleted the App, delete the file too.",
    cause,
  });
}
