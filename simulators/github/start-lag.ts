/** A lagging GitHub: reads see earlier states, and deliveries come late, twice or out of order. */
import { hash } from "node:crypto";
import { copyState } from "./copy-state.ts";
import type { GitHubServer } from "./start-github.ts";
import type { State } from "./state.ts";
import type { DeliveryFault } from "./webhooks/delivery-faults.ts";

export interface LagOptions {
  /** Decides the sequence of lags and faults. Which call gets which also depends on timing. */
  readonly seed: number;
  /** How old a state can be, in real time. */
  readonly maxLagMs: number;
}

const copyEveryMs = 100;

/**
 * Answers half of all calls from an earlier state, and disturbs half of all deliveries.
 *
 * Each call gets its own lag, so a read can be older than the read before it. Fault rules still apply.
 * @returns a function that ends the lag
 */
export function startLag(state: State, server: GitHubServer, { seed, maxLagMs }: LagOptions): () => void {
  let draws = 0;
  const random = () => hash("sha256", `${seed} ${draws++}`, "buffer").readUInt32BE() / 2 ** 32;

  let copies: readonly { readonly at: number; readonly state: State }[] = [];
  const within = (lagMs: number) => copies.filter(({ at }) => at >= performance.now() - lagMs);
  const keepCopy = () => {
    copies = [...within(maxLagMs), { at: performance.now(), state: copyState(state) }];
  };
  // Tests and runners change the state directly, so only a timer sees all changes.
  const timer = setInterval(keepCopy, copyEveryMs).unref();
  keepCopy();

  server.faults.otherwise = ({ method }) => {
    if (method !== "GET") keepCopy();
    const [oldest] = random() < 0.5 ? within(random() * maxLagMs) : [];
    return oldest && { kind: "stale", state: oldest.state };
  };
  server.webhooks.faults.otherwise = () => {
    // A late delivery arrives after newer ones.
    const faults: readonly DeliveryFault[] = [{ kind: "duplicate" }, { kind: "delay", delayMs: random() * maxLagMs }];
    return faults[Math.floor(random() * faults.length * 2)];
  };

  return () => {
    clearInterval(timer);
    server.faults.otherwise = undefined;
    server.webhooks.faults.otherwise = undefined;
  };
}
