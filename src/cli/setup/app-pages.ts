/** The pages that register the App, and its manifest. The pages have no scripts and load nothing. */

import type { AppKind } from "../../shared/app-needs.ts";
import { publisher } from "../../shared/publisher.ts";

/** Renders the page that lists the App's permissions and posts its manifest to GitHub. */
export function startPage(form: {
  readonly kind: AppKind;
  readonly action: string;
  readonly manifest: ReturnType<typeof appManifest>;
  readonly target: string;
}): string {
  const rows = form.kind.permissions.map(
    ({ name, access, why }) => `<tr><td><code>${name}</code></td><td>${access}</td><td>${escapeHtml(why)}</td></tr>`,
  );
  return page(
    `Create the ${form.kind.role}'s GitHub App`,
    `<p>GitHub will ask you to name the App and to create it on <b>${escapeHtml(form.target)}</b>, and then to install it.
Its private key is saved on this machine, and never shown. Afterwards, go back to your terminal.</p>
<table><tr><th>permission</th><th>access</th><th>why</th></tr>${rows.join("")}</table>
<p>Events: ${form.manifest.default_events?.map((name) => `<code>${name}</code>`).join(", ") || "none"}.</p>
<form action="${escapeHtml(form.action)}" method="post">
<input type="hidden" name="manifest" value="${escapeHtml(JSON.stringify(form.manifest))}">
<button type="submit">Create the App on GitHub</button></form>`,
  );
}

/** Renders an error page. */
export function refusedPage(reason: string): string {
  return page("Setup failed", `<p>${escapeHtml(reason)}</p>`);
}

function page(title: string, body: string): string {
  const style =
    "body{font:16px/1.5 system-ui,sans-serif;max-width:46rem;margin:3rem auto;padding:0 1rem;color-scheme:light dark}table{border-collapse:collapse}td,th{text-align:left;padding:.2rem .8rem .2rem 0;vertical-align:top}button{font:inherit;padding:.5rem 1rem}";
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${escapeHtml(title)}</title>
<style>${style}</style></head><body><h1>${escapeHtml(title)}</h1>
${body}
</body></html>
`;
}

function escapeHtml(plain: string): string {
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
  readonly kind: AppKind;
  readonly name: string;
  readonly webhookUrl: string | undefined;
  readonly redirectUrl: string;
}

const homepage = `https://github.com/${publisher}`;

/**
 * Builds the manifest that registers a private GitHub App.
 *
 * https://docs.github.com/en/apps/sharing-github-apps/registering-a-github-app-from-a-manifest
 */
export function appManifest({ kind, name, webhookUrl, redirectUrl }: AppManifestOptions) {
  return {
    name,
    description: kind.description,
    url: homepage,
    public: false,
    hook_attributes: webhookUrl === undefined ? undefined : { url: webhookUrl, active: true },
    redirect_url: redirectUrl,
    default_permissions: Object.fromEntries(kind.permissions.map(({ name, access }) => [name, access])),
    // GitHub rejects events without a webhook: "Hook url cannot be blank".
    default_events: webhookUrl === undefined ? undefined : kind.events.map(({ name }) => name),
  };
}
