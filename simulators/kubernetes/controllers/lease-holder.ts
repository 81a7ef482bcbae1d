import type { Clock } from "../../clock.ts";

const renewDeadlineMs = 10_000;
const firstBackOffMs = 10_000;
const longestBackOffMs = 300_000;
/** The kubelet forgets the crashes of a container that has run for this long. */
const forgetMs = 600_000;

export interface LeaseHolderOptions {
  readonly clock: Clock;
  readonly hasApi: () => boolean;
  readonly onChange: () => void;
}

/** The container of the controller manager or the scheduler. It exits when it can't renew its lease, and backs off. */
export class LeaseHolder {
  isBackingOff = false;
  restarts = 0;
  readonly #options: LeaseHolderOptions;
  /** Talos starts no static pods before etcd is up, so an outage counts only after that. */
  #hasHadApi = false;
  #backOffMs = firstBackOffMs;
  #exitedAtMs = 0;
  #cancel: (() => void) | undefined;

  constructor(options: LeaseHolderOptions) {
    this.#options = options;
  }

  /** Call this when the API may have come or gone. */
  follow(): void {
    if (this.isBackingOff) return;

    if (this.#options.hasApi()) {
      this.#hasHadApi = true;
      this.stop();
    } else if (this.#hasHadApi) this.#cancel ??= this.#options.clock.after(renewDeadlineMs, () => this.#exit());
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #exit(): void {
    const { clock, onChange } = this.#options;
    const nowMs = clock.now().getTime();
    if (nowMs - this.#exitedAtMs > forgetMs) this.#backOffMs = firstBackOffMs;
    this.#exitedAtMs = nowMs;

    this.isBackingOff = true;
    this.#cancel = clock.after(this.#backOffMs, () => this.#restart());
    this.#backOffMs = Math.min(this.#backOffMs * 2, longestBackOffMs);
    onChange();
  }

  #restart(): void {
    this.#cancel = undefined;
    this.isBackingOff = false;
    this.restarts += 1;
    this.#options.onChange();
  }
}
