import type { NotificationTarget } from "../../desired/cluster/cluster.ts";
import type { NoticeDelivery } from "../../operations/ports/notifier.ts";

/** Writes a warning for each delivery that has failed. */
export function describeDeliveries(deliveries: readonly NoticeDelivery[]): readonly string[] {
  return deliveries.flatMap(({ target, problem }) =>
    problem ? [`Cannot notify ${nameTarget(target)}: ${problem}`] : [],
  );
}

/** Names a target without its URL: `ntfy (TALOS_NTFY_URL)`. */
export function nameTarget({ type, address }: NotificationTarget): string {
  return `${type} (${"secret" in address ? address.secret : address.service})`;
}
