import { notifyChange, waitUntil } from "../github/runs/repository-changes.ts";
import type { Repository, Runner } from "../github/state.ts";

/** The version that the runners report. */
export const runnerVersion = "2.331.0";

/** Self-hosted runners. Each runs one job at a time. */
export class RunnerPool {
  readonly #repository: Repository;
  readonly #runners: readonly Runner[];

  readonly #ignoresLabels: boolean;

  constructor(
    repository: Repository,
    runners: readonly Runner[],
    { ignoresLabels = false }: { readonly ignoresLabels?: boolean } = {},
  ) {
    this.#repository = repository;
    this.#runners = runners;
    this.#ignoresLabels = ignoresLabels;
  }

  /** Waits in line for a free runner with the labels. @returns undefined if the job ends first */
  async take(
    labels: readonly string[],
    isOver: () => boolean,
    { signal }: { readonly signal: AbortSignal },
  ): Promise<Runner | undefined> {
    // GitHub starts a new machine for each hosted job.
    if (labels.includes("ubuntu-24.04")) {
      return { id: 1e9, name: "GitHub Actions", labels, version: runnerVersion, isOnline: true, isBusy: true };
    }

    let taken: Runner | undefined;
    const isTaken = () => {
      if (isOver()) return true;
      taken = this.#runners.find((runner) => runner.isOnline && !runner.isBusy && this.#fits(runner, labels));
      if (taken) taken.isBusy = true;
      return taken !== undefined;
    };
    await waitUntil(this.#repository, isTaken, { signal });
    return taken;
  }

  giveBack(runner: Runner): void {
    runner.isBusy = false;
    notifyChange(this.#repository);
  }

  #fits({ labels }: Runner, wanted: readonly string[]): boolean {
    const has = new Set(labels.map((label) => label.toLowerCase()));
    return this.#ignoresLabels || wanted.every((label) => has.has(label.toLowerCase()));
  }
}
