/** What a workflow adds to an operation in an in-memory world. */

import type { HistoryEntry } from "../../../src/operations/state/history.ts";
import type { JournalApproval } from "../../../src/operations/state/operation-record.ts";
import type { Announcer } from "../../../src/report/announce/announcer.ts";
import { inComment } from "../../../src/report/complete-hint.ts";
import type { World } from "./world.ts";

/** Returns the approval of a command that a user has just posted. */
export function commandApproval(world: World, login: string): JournalApproval {
  return {
    kind: "command",
    at: world.time.now(),
    requester: { login, id: 1 },
    approvedBy: [],
    approvalSettings: "",
    desiredStateHash: "hash",
  };
}

/** Creates an announcer that appends each saved history entry to `entries`, and sends nothing. */
export function announcerFor(cluster: Announcer["cluster"], entries: HistoryEntry[]): Announcer {
  const none = async () => [];
  const ignore = async () => undefined;
  const saveEntry = async (entry: HistoryEntry) => void entries.push(entry);
  return {
    cluster,
    reader: inComment,
    requester: "octocat",
    approvedBy: [],
    audit: { readHistory: none, saveEntry, removeEntry: ignore, postEvent: ignore },
    notifier: { send: none, holdSilences: none, endSilences: none },
    warn: ignore,
  };
}
