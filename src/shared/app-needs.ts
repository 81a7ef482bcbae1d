/**
 * The permissions and events that the bot's GitHub App needs. app.yml, `setup` and `doctor` all follow this list.
 * https://docs.github.com/en/rest/authentication/permissions-required-for-github-apps
 */
export type AppAccess = "read" | "write";

export interface PermissionNeed {
  readonly name: string;
  readonly access: AppAccess;
  /** The reason that is shown to the user who grants the permission. */
  readonly why: string;
}

export interface EventNeed {
  readonly name: string;
  readonly why: string;
}

export const permissionNeeds: readonly PermissionNeed[] = [
  { name: "actions", access: "write", why: "starts the workflow and reads its runs and jobs" },
  {
    name: "contents",
    access: "read",
    why: "reads the settings",
  },
  {
    name: "issues",
    access: "write",
    why: "reads comments, replies on the dashboard, and reads who added a label",
  },
  { name: "members", access: "read", why: "checks team membership for permission rules; only in an organization" },
  { name: "metadata", access: "read", why: "reads a user's repository role; every App needs it" },
  {
    name: "pull_requests",
    access: "write",
    why: "posts replies and removes command labels",
  },
];

/** The webhook events to subscribe to, if the App has a webhook. The bot also finds comments and labels by polling. */
export const eventNeeds: readonly EventNeed[] = [
  { name: "issue_comment", why: "commands" },
  { name: "pull_request", why: "command labels" },
];

export const webhookPath = "/api/github/webhooks";

/** Returns the permissions that apply to an account. Only organizations have members. */
export function permissionsFor(needs: readonly PermissionNeed[], account: { readonly isOrganization: boolean }) {
  return needs.filter(({ name }) => account.isOrganization || name !== "members");
}

/** An App that `setup` can register. */
export interface AppKind {
  readonly role: "bot" | "runner";
  /** The App's base name. `setup` adds a suffix, because names must be unique on GitHub. */
  readonly name: string;
  readonly description: string;
  readonly permissions: readonly PermissionNeed[];
  readonly events: readonly EventNeed[];
}

export const botApp: AppKind = {
  role: "bot",
  name: "talos-chatops",
  description: "Manages Talos Linux clusters from pull request comments and labels.",
  permissions: permissionNeeds,
  events: eventNeeds,
};

/** The App for the runner in deploy/compose. It is separate, so that the bot can't change protection rules. */
export const runnerApp: AppKind = {
  role: "runner",
  name: "talos-runner",
  description: "Registers a self-hosted runner for each job of talos-chatops.",
  permissions: [
    { name: "administration", access: "write", why: "registers a new runner for each job" },
    { name: "metadata", access: "read", why: "every App needs it" },
  ],
  events: [],
};
