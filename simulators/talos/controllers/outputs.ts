import { equalJson, type Json, type JsonObject } from "../../kubernetes/objects/json.ts";

export interface Output {
  readonly id: string;
  readonly spec: JsonObject;
  /** Settings that the real spec has, but the simulated one leaves out. Their changes raise the version too. */
  readonly source?: Json | undefined;
}

export interface WrittenOutput extends Output {
  readonly owner: string;
  readonly version: number;
  readonly created: Date;
  readonly updated: Date;
}

/** The resources that a machine's controllers have written. They are encoded only when a client reads them. */
export class Outputs {
  /** Counts the changes. */
  revision = 0;
  readonly #byType = new Map<string, Map<string, WrittenOutput>>();
  readonly #now: () => Date;

  constructor(now: () => Date) {
    this.#now = now;
  }

  get(type: string, id: string): WrittenOutput | undefined {
    return this.#byType.get(type)?.get(id);
  }

  list(type: string): readonly WrittenOutput[] {
    return [...(this.#byType.get(type)?.values() ?? [])];
  }

  put(owner: string, type: string, output: Output): void {
    const old = this.get(type, output.id);
    if (old !== undefined && equalJson(old.spec, output.spec) && equalJson(old.source, output.source)) return;

    const updated = this.#now();
    const written = { ...output, owner, version: (old?.version ?? 0) + 1, created: old?.created ?? updated, updated };
    this.#byType.set(type, (this.#byType.get(type) ?? new Map()).set(output.id, written));
    this.revision += 1;
  }

  /** Destroys the owner's other resources of the type. Of two outputs with the same id, the later one wins. */
  replace(owner: string, type: string, outputs: readonly Output[]): void {
    const wanted = new Map(outputs.map((output) => [output.id, output]));
    for (const old of this.list(type)) {
      if (old.owner !== owner || wanted.has(old.id)) continue;
      this.#byType.get(type)?.delete(old.id);
      this.revision += 1;
    }
    for (const output of wanted.values()) this.put(owner, type, output);
  }
}
