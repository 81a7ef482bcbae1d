/** The instances of the controller manager, or of the scheduler, elect their leader with a Lease. */
import type { ApiState } from "../api/api-state.ts";
import { createObject } from "../api/create-object.ts";
import { leaseKind } from "../objects/built-in-kinds.ts";
import { asObject, asText, type JsonObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import type { LeaseHolder } from "./lease-holder.ts";
import type { ElectedComponent } from "./static-components.ts";
import { setSpec } from "./write-objects.ts";

const leaseDurationSeconds = 15;
const renewMs = 2000;

export interface ElectionOptions {
  readonly api: ApiState;
  readonly component: ElectedComponent;
  /** The instances that run now. */
  readonly candidates: () => readonly LeaseHolder[];
  /** Asks for another `follow` after this delay. */
  readonly again: (delayMs: number) => void;
}

export class Election {
  readonly #options: ElectionOptions;
  /** The version of a Lease that nobody renews, and when the candidates first saw it. */
  #abandoned: { readonly version: string | undefined; readonly sinceMs: number } | undefined;

  constructor(options: ElectionOptions) {
    this.#options = options;
  }

  /** Call it after every change, while the API is writable. */
  follow(): void {
    const lease = this.#lease();
    const candidates = this.#options.candidates();
    if (lease !== undefined) for (const candidate of candidates) candidate.see(holderOf(lease));
    if (this.#leader() !== undefined) return;

    // In Kubernetes, chance decides. Here the longest wait does, so that each instance has its turn.
    const [next] = candidates.toSorted((a, b) => a.waitsSinceMs - b.waitsSinceMs);
    if (next !== undefined && (lease === undefined || this.#isFree(lease))) this.#acquire(next, lease);
  }

  /** A client that is no candidate has taken the Lease, and the last leader has exited. */
  get isHeldByClient(): boolean {
    const lease = this.#lease();
    const isTaken = lease !== undefined && /^[^_]+$/.test(holderOf(lease));
    return isTaken && !this.#options.candidates().some(({ isOutgoingLeader }) => isOutgoingLeader);
  }

  /** Catches up on the leader's renewals. A timer for them would keep a fast simulation busy. */
  renew(): void {
    const { api, component } = this.#options;
    const lease = this.#lease();
    if (lease === undefined || this.#leader() === undefined) return;

    const spec = asObject(lease["spec"]);
    const isDue = api.clock.now().getTime() - Date.parse(asText(spec["renewTime"])) >= renewMs;
    if (isDue) setSpec(api, leaseKind, lease, { ...spec, renewTime: microTime(api) }, component);
  }

  #lease(): KubeObject | undefined {
    return this.#options.api.store.get(leaseKind, { namespace: "kube-system", name: this.#options.component });
  }

  #leader(): LeaseHolder | undefined {
    const lease = this.#lease();
    return lease && this.#options.candidates().find(({ identity }) => identity === holderOf(lease));
  }

  /** Candidates count from when they saw the last change, not from the time in the Lease. */
  #isFree(lease: KubeObject): boolean {
    if (holderOf(lease) === "") return true;

    const nowMs = this.#options.api.clock.now().getTime();
    const version = lease.metadata.resourceVersion;
    const abandoned = this.#abandoned?.version === version ? this.#abandoned : undefined;
    this.#abandoned = abandoned ?? { version, sinceMs: nowMs };

    const leftMs = this.#abandoned.sinceMs + Number(asObject(lease["spec"])["leaseDurationSeconds"]) * 1000 - nowMs;
    if (leftMs > 0) this.#options.again(leftMs);
    return !(leftMs > 0);
  }

  #acquire(candidate: LeaseHolder, lease: KubeObject | undefined): void {
    const { api, component } = this.#options;
    const spec: JsonObject = {
      holderIdentity: candidate.identity,
      leaseDurationSeconds,
      acquireTime: microTime(api),
      renewTime: microTime(api),
      leaseTransitions: Number(asObject(lease?.["spec"])["leaseTransitions"] ?? -1) + 1,
    };

    const write = { manager: component, dryRun: false, subresource: "" };
    if (lease === undefined)
      createObject(api, leaseKind, "kube-system", { metadata: { name: component }, spec }, write);
    else setSpec(api, leaseKind, lease, spec, component);
  }
}

const holderOf = (lease: KubeObject): string => asText(asObject(lease["spec"])["holderIdentity"]);

const microTime = ({ clock }: ApiState): string => clock.now().toISOString().replace("Z", "000Z");
