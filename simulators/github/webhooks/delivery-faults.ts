/** Faults that tests can inject into webhook deliveries. */
import type { Delivery } from "../state.ts";

export type DeliveryFault =
  /** Doesn't arrive, and is logged as failed. */
  | { readonly kind: "drop" }
  /** Isn't sent or logged. */
  | { readonly kind: "never-sent" }
  /** Arrives, but the response is lost. It is logged as failed. */
  | { readonly kind: "answer-lost" }
  /** Arrives twice, optionally at a second URL. It is logged once. */
  | { readonly kind: "duplicate"; readonly to?: string }
  /** Is sent after the next delivery, or when `settled()` is called. */
  | { readonly kind: "reorder" }
  | { readonly kind: "delay"; readonly delayMs: number };

export interface DeliveryFaultRule {
  /** `issue_comment` */
  readonly event?: string;
  readonly action?: string;
  readonly fault: DeliveryFault;
  /** How many deliveries are affected. Default: 1. */
  readonly times?: number;
}

/** Rules match in the order they were added, until they are used up. */
export class DeliveryFaults {
  readonly #rules: { readonly rule: DeliveryFaultRule; left: number }[] = [];
  /** Chooses the fault for a delivery that matches no rule. */
  otherwise: (() => DeliveryFault | undefined) | undefined;

  add(rule: DeliveryFaultRule): void {
    this.#rules.push({ rule, left: rule.times ?? 1 });
  }

  /** Consumes the fault that matches this delivery, if any. */
  take({ event, action }: Pick<Delivery, "event" | "action">): DeliveryFault | undefined {
    const hit = this.#rules.find(
      ({ rule, left }) => left > 0 && (rule.event ?? event) === event && (rule.action ?? action) === action,
    );
    if (hit === undefined) return this.otherwise?.();
    hit.left -= 1;
    return hit.rule.fault;
  }
}
