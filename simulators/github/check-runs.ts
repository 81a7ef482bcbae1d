/** Webhook events for check runs. */
import { emitEvent } from "./emit-event.ts";
import { checkRunFields } from "./event-fields.ts";
import type { CheckRun, Repository, State, User } from "./state.ts";

/** Emits the event for a created or completed check run. */
export function emitCheckRun(
  state: State,
  repository: Repository,
  run: CheckRun,
  event: { readonly action: "created" | "completed"; readonly sender: User },
): void {
  const payload = (apiUrl: string) => checkRunFields({ apiUrl, repository }, run);
  emitEvent(state, { repository, event: "check_run", ...event, payload });
}
