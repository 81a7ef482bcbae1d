import { startHttpService } from "../../simulators/services/start-http-service.ts";
import type { Notice } from "../../src/operations/ports/notifier.ts";
import { atEnd } from "./at-end.ts";

/** Starts a webhook that records notifications, in place of a user's phone. */
export async function startPhone() {
  const { url, requests, close } = await startHttpService(() => ({ status: 200 }));
  atEnd(close);
  return {
    variables: { TALOS_WEBHOOK_URL: `${url}/secret-path` },
    messages: (): readonly Notice[] => requests.map(({ text }) => JSON.parse(text)),
  };
}
