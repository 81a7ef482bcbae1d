/** User actions: create and install Apps. */
import { findOrAddUser } from "../accounts.ts";
import { createApp, installApp, type NewApp, uninstallApp } from "../apps.ts";
import type { App, Installation, Repository, State } from "../state.ts";

export interface AppActions {
  /** @throws Error if the slug is taken or an event lacks its permission */
  addApp(app: Omit<NewApp, "owner"> & { readonly owner?: string }): App;
  /** Adds repositories of one account to the installation. Default sender: the account's owner. */
  install(
    app: App,
    repositories: Repository | readonly [Repository, ...Repository[]],
    options?: { readonly person?: string },
  ): Installation;
  uninstall(installation: Installation, options?: { readonly person?: string }): void;
  /** Confirms an App manifest. @returns the one-time code that creates the App, valid for an hour */
  confirmManifest(manifest: Readonly<Record<string, unknown>>, options: { readonly person: string }): string;
}

export function appActions(state: State): AppActions {
  return {
    addApp: ({ owner = "acme", ...app }) => createApp(state, { ...app, owner: findOrAddUser(state, owner) }),
    install(app, repositories, { person } = {}) {
      const all = isOne(repositories) ? ([repositories] as const) : repositories;
      const sender = person === undefined ? all[0].owner : findOrAddUser(state, person);
      return installApp(state, app, all, sender);
    },
    uninstall(installation, { person } = {}) {
      const sender = person === undefined ? installation.account : findOrAddUser(state, person);
      uninstallApp(state, installation, sender);
    },
    confirmManifest(manifest, { person }) {
      requireWebhookUrl(manifest);
      const code = `${state.nextId()}`.padStart(40, "0");
      const confirmedAt = state.now().toISOString();
      state.manifests.set(code, { owner: findOrAddUser(state, person), text: manifest, confirmedAt });
      return code;
    },
  };
}

/**
 * Rejects a manifest that has `hook_attributes` or events, but no webhook URL.
 *
 * Even an inactive webhook needs a URL: https://github.com/vikasprogrammer/agentric/pull/317
 */
function requireWebhookUrl({ hook_attributes: hook, default_events: events }: Readonly<Record<string, unknown>>): void {
  const hasEvents = Array.isArray(events) && events.length > 0;
  const needsUrl = hook !== undefined || hasEvents;
  if (needsUrl && !Object(hook).url) throw new Error("Hook url cannot be blank");
}

function isOne(repositories: Repository | readonly Repository[]): repositories is Repository {
  return !Array.isArray(repositories);
}
