import { acceptEditedAbort } from "../../chatops/request.ts";
import { renderErrorComment } from "../../report/render-error.ts";
import { link } from "../../report/text/markdown.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandEvent } from "../command/command-event.ts";
import { eventOfRequest, requireRequest } from "../command/request-event.ts";
import { findEarlierRun, verifyDispatch } from "../command/verify-dispatch.ts";
import type { Job } from "../job/open-job.ts";
import { writeOutputs, writeSummary } from "../job/outputs.ts";

/**
 * Reads the request that the bot has relayed, and returns its event if this run may handle it.
 *
 * @returns undefined if an earlier run handles the request
 * @throws UserError if the run is refused. The requester gets a reply, unless the dispatch was forged.
 */
export async function admitRequest(id: string, { publisher, repository }: Job): Promise<CommandEvent | undefined> {
  const request = acceptEditedAbort(await requireRequest(id, repository));
  const run = await verifyDispatch(request, repository);

  try {
    const earlier = await findEarlierRun(request, run, repository);
    if (earlier === undefined) return eventOfRequest(request);

    publisher.log.info(`Nothing to do: run ${earlier.id} handles this request`);
    await writeSummary(`Nothing to do: ${link("an earlier run", earlier.url)} handles this request.`);
    writeOutputs({ operate: "false", operations: "" });
    return undefined;
  } catch (error) {
    if (error instanceof UserError) {
      const reply = renderErrorComment(publisher.redactor.error(error), publisher.links);
      await publisher.comment({ number: request.number, key: `refusal ${id}` }, [reply]);
    }
    throw error;
  }
}
