/** Plays the person in the browser while `setup` registers and installs an App on the simulated GitHub. */
import type { App } from "../../simulators/github/state.ts";
import type { World } from "../../simulators/github/world.ts";

/** Finds the address in the line with which `setup` asks you to open its page. */
export function findSetupPage(output: string): string | undefined {
  return /(?<!\S)http:\/\/localhost:\d+\/(?=\s)/.exec(output)?.[0];
}

/** Reads the form on the page of `setup`. */
export async function readSetupForm(pageUrl: string) {
  const page = await (await fetch(pageUrl)).text();
  const attribute = (name: string) =>
    (new RegExp(`${name}="([^"]*)"`).exec(page)?.[1] ?? "").replaceAll("&quot;", '"').replaceAll("&#39;", "'");
  return { action: new URL(attribute("action")), manifest: JSON.parse(attribute("value")) };
}

/**
 * Confirms the App on GitHub, and follows GitHub's redirect back to `setup`.
 *
 * @param person owns the App, unless the form names an organization
 * @returns the address of the page on which you install the App
 */
export async function createInBrowser(world: World, pageUrl: string, person: string): Promise<string> {
  const { action, manifest } = await readSetupForm(pageUrl);
  const owner = /^\/organizations\/([^/]+)\//.exec(action.pathname)?.[1] ?? person;
  const code = world.confirmManifest(manifest, { person: owner });

  const query = new URLSearchParams({ code, state: action.searchParams.get("state") ?? "" });
  const response = await fetch(`${manifest.redirect_url}?${query}`, { redirect: "manual" });
  const next = response.headers.get("location");
  if (next === null) throw new Error(`setup answered ${response.status}: ${await response.text()}`);
  return next;
}

/** Installs the App on the repository that the page's address selects. */
export function installInBrowser(world: World, pageUrl: string): App {
  const { pathname, searchParams } = new URL(pageUrl);
  const app = world.state.apps.get(/^\/apps\/([^/]+)\/installations\/new\b/.exec(pathname)?.[1] ?? "");
  const repository = world.state.repositories.find(({ id }) => String(id) === searchParams.get("repository_ids[]"));
  if (app === undefined || repository === undefined) throw new Error(`there is no page ${pageUrl}`);
  if (app.owner !== repository.owner) throw new Error("only its owner can install a private App");

  world.install(app, repository);
  return app;
}

/** Creates and installs the App, starting at the page of `setup`. */
export async function registerInBrowser(world: World, pageUrl: string, person: string): Promise<App> {
  return installInBrowser(world, await createInBrowser(world, pageUrl, person));
}
