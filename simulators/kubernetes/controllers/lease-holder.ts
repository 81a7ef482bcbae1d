import { randomUUID } from "node:crypto";
import type { Clock } from "../../clock.ts";

const renewDeadlineMs = 10_000;
/** From taking the lease until the controllers have started. */
const leaderStartMs = 1000;
const firstBackOffMs = 10_000;
const longestBackOffMs = 300_000;
/** The kubelet forgets the crashes of a container that has run for this long. */
const forgetMs = 600_000;

export interface LeaseHolderOptions {
  readonly clock: Clock;
  readonly hostname: string;
  /** It is ready as long as it waits, and exits once it leads. */
  readonly failsAsLeader: boolean;
  readonly hasApi: () => boolean;
  readonly onChange: () => void;
}

/** The container of the controller manager or the scheduler. It exits when it can't renew its lease, and backs off. */
export class LeaseHolder {
  isBackingOff = false;
  restarts = 0;
  /** Undefined until it has exited for the first time. */
  exitedAt: Date | undefined;
  /** When its container started. */
  waitsSinceMs: number;
  readonly #options: LeaseHolderOptions;
  #startId = randomUUID();
  #hasLed = false;
  #wasReplaced = false;
  /** Talos starts no static pods before etcd is up, so an outage counts only after that. */
  #hasHadApi = false;
  #backOffMs = firstBackOffMs;
  /** Of the exit during an outage, or of the restart. */
  #cancel: (() => void) | undefined;
  /** Of an exit that nothing prevents any more. */
  #cancelEnd: (() => void) | undefined;

  constructor(options: LeaseHolderOptions) {
    this.#options = options;
    this.waitsSinceMs = options.clock.now().getTime();
  }

  /** Its name in the lease. It is new with each start. */
  get identity(): string {
    return `${this.#options.hostname}_${this.#startId}`;
  }

  /** It has exited only because another name was written into its lease, and hasn't started again yet. */
  get hasSteppedDown(): boolean {
    return this.isBackingOff && this.#wasReplaced;
  }

  /** Another name is in its lease, and it works until it gives up renewing. */
  get isOutgoingLeader(): boolean {
    return this.#wasReplaced && !this.isBackingOff;
  }

  /** Call this when the API may have come or gone. */
  follow(): void {
    if (this.isBackingOff) return;

    if (this.#options.hasApi()) {
      this.#hasHadApi = true;
      this.#cancel?.();
      this.#cancel = undefined;
    } else if (this.#hasHadApi) this.#cancel ??= this.#options.clock.after(renewDeadlineMs, () => this.#exit());
  }

  /** Call this with the name that the lease has now. */
  see(holder: string): void {
    const leads = holder === this.identity;
    this.#hasLed ||= leads;
    this.#wasReplaced = this.#hasLed && !leads;
    const isDoomed = leads ? this.#options.failsAsLeader : this.#wasReplaced;
    if (!isDoomed) return;
    this.#cancelEnd ??= this.#options.clock.after(leads ? leaderStartMs : renewDeadlineMs, () => this.#exit());
  }

  stop(): void {
    this.#cancel?.();
    this.#cancelEnd?.();
    this.#cancel = undefined;
    this.#cancelEnd = undefined;
  }

  #exit(): void {
    const { clock, onChange } = this.#options;
    this.stop();
    const now = clock.now();
    if (now.getTime() - (this.exitedAt?.getTime() ?? 0) > forgetMs) this.#backOffMs = firstBackOffMs;
    this.exitedAt = now;

    this.isBackingOff = true;
    this.#cancel = clock.after(this.#backOffMs, () => this.#restart());
    this.#backOffMs = Math.min(this.#backOffMs * 2, longestBackOffMs);
    onChange();
  }

  #restart(): void {
    this.#cancel = undefined;
    this.isBackingOff = false;
    this.restarts += 1;
    this.#startId = randomUUID();
    this.#hasLed = false;
    this.#wasReplaced = false;
    this.waitsSinceMs = this.#options.clock.now().getTime();
    this.#options.onChange();
  }
}
