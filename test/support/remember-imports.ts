/**
 * Resolves each import of the product's own files only once.
 *
 * Vitest sends a message to its main process whenever it resolves one, and Node.js resolves an `import()` at every
 * call. A rollout on the virtual clock makes thousands of those calls.
 */
import { type ResolveFnOutput, registerHooks } from "node:module";

const sources = new URL("../../src/", import.meta.url).href;
const resolved = new Map<string, ResolveFnOutput>();

// The hook that is registered last runs first.
registerHooks({
  resolve(specifier, context, nextResolve) {
    const isOwnFile = context.parentURL?.startsWith(sources) && specifier.startsWith(".");
    if (!isOwnFile) return nextResolve(specifier, context);

    const key = `${context.parentURL} ${specifier}`;
    const result = resolved.get(key) ?? nextResolve(specifier, context);
    resolved.set(key, result);
    return { ...result, shortCircuit: true };
  },
});
