/** Faults that tests can inject into the Kubernetes API. */

/** Which requests a fault affects. Default: all. */
export interface RequestMatch {
  /** `get`, `list`, `create`, `update`, `patch`, `delete` */
  readonly verbs?: readonly string[];
  /** Plural names, with the subresource where there is one: `nodes`, `pods/eviction`. */
  readonly resources?: readonly string[];
  /** Names of objects that aren't affected. */
  readonly except?: readonly string[];
  /** Names of the affected control plane nodes. */
  readonly servers?: readonly string[];
}

export type ApiFault = RequestMatch & {
  /** How many requests are affected. Default: all, until the fault is removed. */
  readonly times?: number;
} & (
    | { readonly kind: "slow"; readonly delayMs: number }
    /** The request is accepted, but never answered. */
    | { readonly kind: "hang" }
    /** The connection closes before the request is executed. */
    | { readonly kind: "reset" }
    /** The request is executed, but its response is lost. */
    | { readonly kind: "lost-answer" }
    | {
        readonly kind: "error";
        readonly code: number;
        readonly reason?: string;
        readonly message?: string;
        readonly retryAfterSeconds?: number;
      }
    /** Shifts the Date header of responses. */
    | { readonly kind: "clock"; readonly offsetMs: number }
  );

export interface FaultTarget {
  readonly verb: string;
  readonly resource: string;
  readonly name?: string;
  readonly server: string;
}

export class ApiFaults {
  #faults: readonly { readonly fault: ApiFault; left: number }[] = [];

  /** The returned function removes it. */
  add(fault: ApiFault): () => void {
    const entry = { fault, left: fault.times ?? Number.POSITIVE_INFINITY };
    this.#faults = [...this.#faults, entry];
    return () => {
      this.#faults = this.#faults.filter((other) => other !== entry);
    };
  }

  clear(): void {
    this.#faults = [];
  }

  /** Consumes the faults that match this request. */
  meet(request: FaultTarget): readonly ApiFault[] {
    const met = this.#faults.filter(({ fault, left }) => left > 0 && matches(fault, request));
    for (const entry of met) entry.left -= 1;
    return met.map(({ fault }) => fault);
  }
}

function matches({ verbs, resources, except, servers }: RequestMatch, target: FaultTarget): boolean {
  const { verb, resource, name = "", server } = target;
  const among = (list: readonly string[] | undefined, value: string) => list === undefined || list.includes(value);
  return among(verbs, verb) && among(resources, resource) && among(servers, server) && !except?.includes(name);
}
