/** A request gets many events within seconds. They all cause the same work, so they can share it. */

export interface Coalesced {
  /** Never runs twice at once for a key. Calls that arrive meanwhile share one more execution, and its result. */
  run(key: string, work: () => Promise<void>): Promise<void>;
}

interface Execution {
  readonly done: Promise<void>;
  next: Promise<void> | undefined;
}

/** Creates a runner that merges overlapping calls with the same key. */
export function createCoalesced(): Coalesced {
  const executions = new Map<string, Execution>();
  const start = (key: string, work: () => Promise<void>): Promise<void> => {
    const execution: Execution = { done: work(), next: undefined };
    executions.set(key, execution);

    const forget = () => {
      if (execution.next === undefined) executions.delete(key);
    };
    execution.done.then(forget, forget);
    return execution.done;
  };

  return {
    run(key, work) {
      const execution = executions.get(key);
      if (execution === undefined) return start(key, work);
      execution.next ??= execution.done.then(ignore, ignore).then(() => start(key, work));
      return execution.next;
    },
  };
}

function ignore(): void {}
