/** The notices about the scheduled runs. */

import type { SafeText } from "../../diff/redaction/redacted.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { shorten } from "../../shared/plain-text.ts";
import { notObserved } from "../describe-availability.ts";

export type TaskTopic = Exclude<Notice["topic"], "operation" | "nodes" | "schedule">;

export interface ScheduledTask {
  readonly topic: TaskTopic;
  /** Set if the job is for one cluster. */
  readonly cluster?: string;
  readonly url: string;
}

const names: Readonly<Record<TaskTopic, string>> = {
  backup: "The etcd backup",
  drift: "The drift check",
  sync: "The automatic sync",
};

/** Builds the notice for a scheduled run. If `failures` is empty, the notice resolves the earlier one. */
export function describeTask({ topic, cluster, url }: ScheduledTask, failures: readonly SafeText[]): Notice {
  const name = `${names[topic]}${cluster === undefined ? "" : ` of ${cluster}`}`;
  if (failures.length === 0) return { event: "resolved", topic, cluster, title: `${name} works again`, text: "", url };

  const reasons = shorten(failures.map((line) => line.replace(/\.?$/, ".")).join(" "), 500);
  const text = `${reasons}\n\n${notObserved}`;
  const hint = "The next scheduled run will try again. You won't be notified again until a run has succeeded.";
  return { event: "failed", topic, cluster, title: `${name} failed`, text, hint, url };
}
