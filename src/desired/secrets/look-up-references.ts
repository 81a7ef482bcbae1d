import { UserError } from "../../shared/errors.ts";
import { sopsValue } from "../../talos/references/check-references.ts";
import { isReference, type SecretReference } from "../../talos/references/find-references.ts";
import type { SecretLookup, SecretStore } from "./secret-store.ts";

export interface LookUpOptions {
  readonly signal: AbortSignal;
  readonly timeoutMs: number;
}

/** The limit for one lookup, because a pull request can contain any number of references. */
const maxReferences = 2_000;

/** The setting that configures each scheme's store, for messages. */
export const settingFor: ReadonlyMap<string, string> = new Map([
  ["ak", "secrets.akeyless"],
  ["op", "secrets.onepassword or secrets.commands.op"],
  ["env", "secrets.environment"],
]);

/** Looks up references with one parallel call per store. Returns results by reference text. Store errors are thrown. */
export async function lookUpReferences(
  references: readonly SecretReference[],
  stores: readonly SecretStore[],
  options: LookUpOptions,
): Promise<ReadonlyMap<string, SecretLookup>> {
  if (references.length === 0) return new Map();
  if (references.length > maxReferences) {
    throw new UserError(`Cannot look up ${references.length} secrets: the limit is ${maxReferences}`, {
      code: "secret_store_failed",
    });
  }

  const groups = Map.groupBy(references, ({ scheme }) => scheme);
  const entriesByStore = await withDeadline(options, [...groups.keys()], (signal) =>
    Promise.all([...groups].map(([scheme, group]) => readStore(scheme, group, stores, signal))),
  );
  return new Map(entriesByStore.flat());
}

type LookupEntry = readonly [reference: string, lookup: SecretLookup];

async function readStore(
  scheme: string,
  references: readonly SecretReference[],
  stores: readonly SecretStore[],
  signal: AbortSignal,
): Promise<readonly LookupEntry[]> {
  const store = stores.find((candidate) => candidate.scheme === scheme);
  if (store === undefined) {
    const reason = `no store is set up for ${scheme}://; add ${settingFor.get(scheme) ?? "one"} to the settings`;
    return references.map(({ text }) => [text, { kind: "missing", reason }]);
  }

  const lookups = await store.read(references, { signal });
  return references.map(({ text }, index) => {
    const lookup = lookups[index];
    if (lookup === undefined) throw new Error(`the store for ${scheme}:// left a reference unanswered`);
    return [text, checkValue(lookup)];
  });
}

/** Trims trailing newlines, as a shell does. Refuses values that would only fail later on the node. */
function checkValue(lookup: SecretLookup): SecretLookup {
  if (lookup.kind === "missing") return lookup;
  // The lookbehind prevents quadratic search time in a long run of newlines.
  const value = lookup.value.replace(/(?<![\r\n])[\r\n]+$/, "");
  if (isReference(value)) return { kind: "missing", reason: "its value is another reference" };
  if (value.startsWith(sopsValue)) return { kind: "missing", reason: "its value is still encrypted with SOPS" };
  return value === "" ? { kind: "missing", reason: "its value is empty" } : { ...lookup, value };
}

/** Runs `read` with a deadline that holds even if a store ignores the signal. A failure cancels the other stores. */
async function withDeadline<T>(
  { signal, timeoutMs }: LookUpOptions,
  schemes: readonly string[],
  read: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  signal.throwIfAborted();

  const deadline = AbortSignal.timeout(timeoutMs);
  const cleanup = new AbortController();
  const combinedSignal = AbortSignal.any([signal, deadline, cleanup.signal]);
  const { promise: aborted, reject } = Promise.withResolvers<never>();
  combinedSignal.addEventListener("abort", () => reject(combinedSignal.reason), { once: true });

  try {
    return await Promise.race([read(combinedSignal), aborted]);
  } catch (error) {
    if (signal.aborted) throw signal.reason;
    if (!deadline.aborted) throw error;
    throw new UserError(`Cannot read secrets: ${schemes.join(", ")} timed out after ${timeoutMs / 1000} s`, {
      code: "secret_store_unreachable",
      hint: "Check that the secret stores can be reached from here.",
      isOutage: true,
      cause: error,
    });
  } finally {
    cleanup.abort();
  }
}
