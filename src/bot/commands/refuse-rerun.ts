import * as z from "zod/mini";
import { readRequest } from "../../adapters/github/request-store.ts";
import { retryHint } from "../../chatops/refusals.ts";
import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { UserError } from "../../shared/errors.ts";
import type { BotRepository, SettingsCache } from "../github/repository.ts";
import type { RequestMetrics } from "../telemetry/create-metrics.ts";
import { readCommandContext } from "./command-context.ts";
import { postReplies, refuseWith } from "./reply.ts";

const id = z.int().check(z.positive());

const schema = z.object({
  action: z.literal("rerequested"),
  check_run: z.object({ id, app: z.nullable(z.object({ id })) }),
  sender: z.object({ id, login: z.string(), type: z.optional(z.string()) }),
});

/** Replies to "Re-run" on a request's check run. */
export async function refuseRerun(
  repo: BotRepository,
  payload: unknown,
  settings: SettingsCache,
  metrics: RequestMetrics,
) {
  const event = schema.safeParse(payload).data;
  if (event?.check_run.app?.id !== repo.appId || event.sender.type === "Bot") return;

  const request = await readRequest(repo.github, event.check_run.id, repo);
  if (request === undefined) return;

  const { pullRequest, command } = request.record;
  const { access } = await readCommandContext(repo, { pullRequest, requester: event.sender }, settings);
  if (access === "ignored") return;

  const redactor = createRedactor();
  const error = new UserError("Cannot re-run: a request runs only once", { code: "rerun_refused", hint: retryHint });
  metrics.request(error.code);

  const reply = { line: `/talos ${command}`, ...refuseWith(error, redactor) };
  await postReplies(repo, { number: pullRequest, key: `rerun ${request.id}` }, [reply], redactor);
}
