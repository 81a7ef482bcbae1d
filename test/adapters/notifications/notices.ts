/** Notices and targets for the tests of the notifier. */

import { createNotifier } from "../../../src/adapters/notifications/create-notifier.ts";
import type { NotificationTarget } from "../../../src/desired/cluster/cluster.ts";
import type { Notice, NoticeDelivery } from "../../../src/operations/ports/notifier.ts";
import { inComment } from "../../../src/report/complete-hint.ts";
import { describeEnding } from "../../../src/report/notice/describe-ending.ts";
import type { Ending } from "../../../src/report/operation/ending-status.ts";

export const failed = {
  event: "failed",
  topic: "operation",
  cluster: "main",
  title: "upgrade talos-m02 failed in cluster main",
  text: "talos-m02 didn't come back within 15 minutes. talos-m02 stays cordoned.",
  hint: "To resume, run `/talos continue`.",
  operation: "20261123-084026-upgrade-1f3c",
  url: "https://github.com/acme/home-ops/actions/runs/123",
} as const satisfies Notice;

type Target = Pick<NotificationTarget, "type"> & Partial<NotificationTarget> & { readonly url: string | undefined };

/** Creates the notifier for targets at these URLs. Their secrets are `TALOS_0_URL`, `TALOS_1_URL` and so on. */
export function notifierFor(targets: readonly Target[], name = "main") {
  const secretOf = (index: number) => `TALOS_${index}_URL`;
  const notifications = targets.map(({ type, also = [], silence = [] }, index) => {
    return { type, also, silence, address: { secret: secretOf(index) } };
  });
  const environment = Object.fromEntries(targets.map(({ url }, index) => [secretOf(index), url]));
  return createNotifier({ name, notifications }, { environment });
}

/** Lists why deliveries have failed. */
export async function problemsOf(deliveries: Promise<readonly NoticeDelivery[]>): Promise<readonly string[]> {
  return (await deliveries).flatMap(({ problem }) => problem ?? []);
}

/** The notice for a failure in which every part has its greatest length, and repeats `filler`. */
export function longestNotice(filler: string): Notice {
  const text = (length: number) => "".padEnd(length, filler);
  const names = Array.from({ length: 9 }, (_, index) => `${index}`.padEnd(63, "n"));
  const nodes = ["done", "not-started"].flatMap((state) => names.map((name) => ({ name, state, steps: [] })));
  const reason = { code: "node_timeout", message: text(9_000), hint: `${text(498)}. And more.` };
  const ending = {
    command: text(9_000),
    cluster: "main",
    state: "failed",
    reason,
    nodes,
    findings: [],
  } as unknown as Ending;
  const service = { kind: "serves", working: 999, total: 1_000, isAtQuorum: true } as const;
  const changes = new Map(names.map((name) => [name, name + text(9_000)]));
  return describeEnding(ending, { reader: inComment, url: failed.url }, { service, changes }) ?? failed;
}
