import { type Answer, type AppCall, type AppRoute, Refusal, textOf } from "../route.ts";
import type { App } from "../state.ts";

/** An App's webhook configuration. */
export const appHookRoutes: readonly AppRoute[] = [
  { method: "GET", path: "/app/hook/config", handle: readConfig },
  { method: "PATCH", path: "/app/hook/config", handle: changeConfig },
];

function readConfig({ app }: AppCall): Answer {
  requireActiveWebhook(app);
  return { status: 200, body: presentConfig(app) };
}

/** Refuses with 404 if the webhook is inactive. Users report this for GET, and we assume the same for PATCH. */
function requireActiveWebhook(app: App): void {
  if (!app.isWebhookActive) throw new Refusal(404, "Not Found");
}

function presentConfig({ webhookUrl }: App) {
  const url = webhookUrl === undefined ? {} : { url: webhookUrl };
  return { ...url, content_type: "json", insecure_ssl: "0", secret: "********" };
}

function changeConfig(call: AppCall): Answer {
  const { app } = call;
  requireActiveWebhook(app);
  app.webhookUrl = textOf(call, "url") ?? app.webhookUrl;
  app.webhookSecret = textOf(call, "secret") ?? app.webhookSecret;
  return { status: 200, body: presentConfig(app) };
}
