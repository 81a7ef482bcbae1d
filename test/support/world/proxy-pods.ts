interface Nodes {
  readonly nodes: readonly { readonly phase: string; readonly registered: boolean }[];
  readonly time: { now(): number };
}

/** The pods of kube-proxy. Like its DaemonSet, a new image replaces them one at a time, in the order of the nodes. */
export class ProxyPods {
  /** How long one pod takes. */
  podMs = 5_000;
  /** The rollout gets no further than this number of pods. */
  stuckAt = Infinity;
  readonly #world: Nodes;
  #old: string | undefined;
  #new: string | undefined;
  #startedAt = -Infinity;
  /** A node that is off fills the quota of unavailable pods, so a rollout can't start. */
  #isHeld = false;
  #positions: ReadonlyMap<object, number> = new Map();

  constructor(world: Nodes, image: string | undefined) {
    this.#world = world;
    this.#new = image;
  }

  /** The image of the pod that is replaced last. */
  get image(): string | undefined {
    return this.#replaced() === this.#positions.size ? this.#new : this.#old;
  }

  roll(image: string): void {
    if (image === this.#new) return;
    this.#old = this.image;
    this.#new = image;
    this.#isHeld = this.#off() > 0;
    this.#startedAt = this.#world.time.now();
    this.#positions = new Map(this.#world.nodes.map((node, index) => [node, index]));
  }

  imageOn(node: object): string | undefined {
    return (this.#positions.get(node) ?? -1) < this.#replaced() ? this.#new : this.#old;
  }

  /** The DaemonSet's status. The pod that is starting counts as updated, but isn't available. */
  status() {
    const { length } = this.#world.nodes;
    const left = this.#positions.size - this.#replaced();
    const starting = this.#isHeld ? 0 : Math.min(left, 1);
    return {
      desiredNumberScheduled: length,
      updatedNumberScheduled: length - left + starting,
      numberAvailable: length - starting - this.#off(),
    };
  }

  /** Called when a node is back. */
  release(): void {
    if (!this.#isHeld || this.#off() > 0) return;
    this.#isHeld = false;
    this.#startedAt = this.#world.time.now();
  }

  #off(): number {
    return this.#world.nodes.filter(({ phase, registered }) => phase === "off" && registered).length;
  }

  #replaced(): number {
    if (this.#isHeld) return 0;

    const due = Math.floor((this.#world.time.now() - this.#startedAt) / this.podMs);
    return Math.min(due, this.stuckAt, this.#positions.size);
  }
}
