/**
 * A pull request decides how many files and nodes its diff has, so limits for each of them don't add up to a limit.
 *
 * The budget follows the async context, because any stage can parse or render a file. Outside a diff, there is none.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { UserError } from "./errors.ts";

/** What the process has used so far. */
export interface Usage {
  /** Waiting for a node or for GitHub doesn't count. */
  readonly cpuMs: number;
  readonly memoryBytes: number;
}

/**
 * Runs one part of a diff. All parts share the budget.
 *
 * @throws UserError `diff_too_large`, also if `work` has caught that error
 */
export type WithinBudget = <Result>(work: () => Promise<Result>) => Promise<Result>;

const basicBudget = { seconds: 20, mebibytes: 512 };
const budgetPerNode = { seconds: 0.25, mebibytes: 1 };

interface Account {
  readonly readUsage: () => Usage;
  readonly start: Usage;
  readonly msByFile: Map<string, number>;
  nodes: number;
  overrun?: UserError;
}

const current = new AsyncLocalStorage<Account>();

/** Creates the budget of a whole diff. It starts with the first part. */
export function createDiffBudget(readUsage: () => Usage): WithinBudget {
  let account: Account | undefined;
  return async (work) => {
    account ??= { readUsage, start: readUsage(), msByFile: new Map(), nodes: 0 };
    const result = await current.run(account, work);
    if (account.overrun) throw account.overrun;
    return result;
  };
}

/** Makes the budget larger for a cluster's nodes. Count only nodes that a stranger can't have added. */
export function budgetForNodes(count: number): void {
  const account = current.getStore();
  if (account !== undefined) account.nodes += count;
}

/** Checks the budget, and then runs work on a file. The error names the files that took longest. */
export function spendOn<Result>(file: string, work: () => Result): Result {
  const account = current.getStore();
  if (account === undefined) return work();

  const before = check(account);
  try {
    return work();
  } finally {
    account.msByFile.set(file, (account.msByFile.get(file) ?? 0) + account.readUsage().cpuMs - before.cpuMs);
  }
}

/** @throws UserError `diff_too_large` if the current diff has used up its budget */
export function checkBudget(): void {
  const account = current.getStore();
  if (account !== undefined) check(account);
}

function check(account: Account): Usage {
  const { start, readUsage, nodes } = account;
  const seconds = Math.round(basicBudget.seconds + nodes * budgetPerNode.seconds);
  const mebibytes = basicBudget.mebibytes + nodes * budgetPerNode.mebibytes;

  const usage = readUsage();
  if (usage.cpuMs - start.cpuMs > seconds * 1000) account.overrun ??= tooLarge(`${seconds} seconds`, account);
  if (usage.memoryBytes - start.memoryBytes > mebibytes * 2 ** 20) {
    account.overrun ??= tooLarge(`${mebibytes} MiB of memory`, account);
  }

  if (account.overrun) throw account.overrun;
  return usage;
}

function tooLarge(limit: string, { msByFile }: Account): UserError {
  const slowest = [...msByFile].toSorted(([, a], [, b]) => b - a).map(([path]) => path);
  const [file] = slowest;
  const cause = file === undefined ? "" : `. The slowest files to read: ${slowest.slice(0, 2).join(", ")}`;
  return new UserError(`Cannot finish the diff: it needs more than ${limit}${cause}`, {
    code: "diff_too_large",
    hint: "Make these files smaller, split the pull request, or select fewer nodes.",
    location: file === undefined ? undefined : { file },
  });
}
