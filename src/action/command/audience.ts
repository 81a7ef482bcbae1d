import type { JournalApproval } from "../../operations/state/operation-record.ts";
import type { Audience } from "../job/tell.ts";
import type { CommandEvent } from "./command-event.ts";
import type { PlannedOperation } from "./planned-operation.ts";

/** Returns who is notified about an operation that a command started. */
export function audienceOfCommand({ pullRequest, author }: CommandEvent, approvedBy: readonly string[] = []): Audience {
  return { pullRequest, people: [author.login, ...approvedBy] };
}

/** Returns who is notified about an operation that runs under a merge or another approval in its journal. */
export function audienceOfApproval({ pullRequest, requester, approvedBy }: JournalApproval): Audience {
  return { pullRequest, people: [requester.login, ...approvedBy] };
}

/** Returns who is notified about a planned operation whose job ended without a result. */
export function audienceOfPlanned({ audience }: PlannedOperation, approvedBy: readonly string[] = []): Audience {
  return { pullRequest: audience?.pullRequest, people: [...(audience?.people ?? []), ...approvedBy] };
}
