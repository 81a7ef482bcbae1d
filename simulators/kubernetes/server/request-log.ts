/** A logged request. Tests use the log to assert what happened in which order. */

export interface RecordedRequest {
  /** Simulated time. */
  readonly at: Date;
  /** Name of the control plane node. */
  readonly server: string;
  readonly user: string;
  readonly userAgent: string;
  /** `get`, `list`, `create` … For non-resource requests, the method in lower case. */
  readonly verb: string;
  /** `nodes`, `pods/eviction`, `leases.coordination.k8s.io`. For non-resource requests, the path. */
  readonly resource: string;
  readonly namespace: string;
  /** For a create, the requested name. */
  readonly name: string;
  readonly dryRun: boolean;
  /** Recorded only for writes. */
  readonly body: unknown;
}

export interface AnsweredRequest extends RecordedRequest {
  readonly code: number;
}

type RequestListener = (request: RecordedRequest) => void;

export class RequestLog {
  readonly #answered: AnsweredRequest[] = [];
  readonly #listeners = new Set<RequestListener>();

  /** In response order. */
  get all(): readonly AnsweredRequest[] {
    return [...this.#answered];
  }

  get writes(): readonly AnsweredRequest[] {
    return this.#answered.filter(isWrite);
  }

  /** Calls the listener before each request is executed. Returns a function that unsubscribes. */
  onRequest(listener: RequestListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  begin(request: RecordedRequest): void {
    for (const listener of this.#listeners) listener(request);
  }

  answered(request: RecordedRequest, code: number): void {
    this.#answered.push({ ...request, code });
  }
}

export const isWrite = ({ verb, dryRun }: RecordedRequest): boolean =>
  !dryRun && ["create", "update", "patch", "delete"].includes(verb);
