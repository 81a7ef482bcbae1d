/** The setup's pages and the App manifest. The pages have no scripts and load nothing. */

import { eventNeeds, permissionNeeds } from "../../shared/app-needs.ts";
import { publisher } from "../../shared/publisher.ts";

/** Renders the page that lists the App's permissions and posts its manifest to GitHub. */
export function startPage(form: {
  readonly action: string;
  readonly manifest: object;
  readonly target: string;
}): string {
  const rows = permissionNeeds.map(
    ({ name, access, why }) => `<tr><td><code>${name}</code></td><td>${access}</td><td>${text(why)}</td></tr>`,
  );
  return page(
    "Create the GitHub App",
    `<p>GitHub will ask you to name the App and to create it on <b>${text(form.target)}</b>. Its private key and
webhook secret are saved in this machine's environment file. They are never shown.</p>
<table><tr><th>permission</th><th>access</th><th>why</th></tr>${rows.join("")}</table>
<p>Events: ${eventNeeds.map(({ name }) => `<code>${name}</code>`).join(", ")}.</p>
<form action="${text(form.action)}" method="post">
<input type="hidden" name="manifest" value="${text(JSON.stringify(form.manifest))}">
<button type="submit">Create the App on GitHub</button></form>`,
  );
}

/** Renders the page with the next steps after the App is created. */
export function createdPage(app: { readonly url: string; readonly slug: string; readonly appId: number }): string {
  return page(
    "App created",
    `<p>Its credentials are saved. Next steps:</p>
<ol><li><a href="${text(app.url)}/installations/new">Install ${text(app.slug)}</a> only on your cluster's repository.</li>
<li>Put <code>bot: { appId: ${app.appId} }</code> into <code>.github/talos-chatops.yaml</code> on the default branch.</li>
<li>Start the bot, then run <code>talos-chatops doctor</code>.</li></ol>
<p>You can close this page.</p>`,
  );
}

/** Renders an error page. */
export function refusedPage(reason: string): string {
  return page("Setup failed", `<p>${text(reason)}</p>`);
}

function page(title: string, body: string): string {
  const style =
    "body{font:16px/1.5 system-ui,sans-serif;max-width:46rem;margin:3rem auto;padding:0 1rem;color-scheme:light dark}table{border-collapse:collapse}td,th{text-align:left;padding:.2rem .8rem .2rem 0;vertical-align:top}button{font:inherit;padding:.5rem 1rem}";
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${text(title)}</title>
<style>${style}</style></head><body><h1>${text(title)}</h1>
${body}
</body></html>
`;
}

/** Escapes text for HTML content and attributes. */
function text(plain: string): string {
  const entities: Readonly<Record<string, string>> = {
    "&": "&amp;",
    "<": "&lt;",
    ">": "&gt;",
    '"': "&quot;",
    "'": "&#39;",
  };
  return plain.replace(/[&<>"']/g, (character) => entities[character] ?? character);
}

export interface AppManifestOptions {
  readonly name: string;
  readonly webhookUrl: string;
  readonly redirectUrl: string;
}

const description = "Manages Talos Linux clusters from pull request comments and labels.";
const homepage = `https://github.com/${publisher}`;

/**
 * Builds the manifest that registers the bot as a private GitHub App.
 *
 * https://docs.github.com/en/apps/sharing-github-apps/registering-a-github-app-from-a-manifest
 */
export function appManifest({ name, webhookUrl, redirectUrl }: AppManifestOptions) {
  return {
    name,
    description,
    url: homepage,
    public: false,
    hook_attributes: { url: webhookUrl, active: true },
    redirect_url: redirectUrl,
    default_permissions: Object.fromEntries(permissionNeeds.map(({ name, access }) => [name, access])),
    default_events: eventNeeds.map(({ name }) => name),
  };
}
