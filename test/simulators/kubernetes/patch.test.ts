import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { JsonObject } from "../../../simulators/kubernetes/objects/json.ts";
import type { KubeObject } from "../../../simulators/kubernetes/objects/kube-object.ts";
import { mergeJson } from "../../../simulators/kubernetes/patch/merge-json.ts";
import { applyConfiguration, trackUpdate } from "../../../simulators/kubernetes/patch/track-managers.ts";

describe("mergeJson()", () => {
  it.each<{ name: string; target: JsonObject; patch: JsonObject; result: JsonObject }>([
    { name: "sets", target: { a: 1 }, patch: { b: 2 }, result: { a: 1, b: 2 } },
    { name: "removes by null", target: { a: 1, b: 2 }, patch: { a: null }, result: { b: 2 } },
    { name: "replaces lists", target: { a: [1, 2] }, patch: { a: [3] }, result: { a: [3] } },
    {
      name: "merges nested maps",
      target: { a: { b: 1, c: 2 } },
      patch: { a: { b: null, d: 3 } },
      result: { a: { c: 2, d: 3 } },
    },
    { name: "creates missing maps", target: {}, patch: { a: { b: { c: null } } }, result: { a: { b: {} } } },
  ])("$name", ({ target, patch, result }) => {
    expect(mergeJson(target, patch)).toEqual(result);
  });
});

const value = fc.oneof(fc.integer(), fc.string(), fc.boolean(), fc.array(fc.integer(), { maxLength: 3 }));
const field = fc.constantFrom("a", "b", "c", "d");
const spec = fc.dictionary(field, fc.oneof(value, fc.dictionary(field, value, { maxKeys: 3 })), { maxKeys: 4 });

const thing = (content: Record<string, unknown>): KubeObject => ({
  apiVersion: "example.org/v1",
  kind: "Thing",
  metadata: { name: "x", uid: "1", resourceVersion: "1", creationTimestamp: "2026-01-02T03:04:05Z" },
  spec: JSON.parse(JSON.stringify(content)),
});

const writer = (manager: string) => ({ manager, subresource: "", time: "2026-01-02T03:04:05Z" });
const forced = { force: true, custom: true };

describe("applyConfiguration()", () => {
  it("is idempotent", async () => {
    await fc.assert(
      fc.property(spec, spec, (before, applied) => {
        const live = trackUpdate(undefined, thing(before), writer("other"), true);
        const once = applyConfiguration(live, thing(applied), writer("me"), forced);
        expect(applyConfiguration(once, thing(applied), writer("me"), forced)).toEqual(once);
      }),
    );
  });

  it("keeps all applied fields, and removes the manager's other fields", async () => {
    await fc.assert(
      fc.property(spec, spec, (first, second) => {
        const once = applyConfiguration(undefined, thing(first), writer("me"), forced);
        const twice = applyConfiguration(once, thing(second), writer("me"), forced);
        expect(withoutEmptyMaps(twice["spec"])).toEqual(withoutEmptyMaps(thing(second)["spec"]));
      }),
    );
  });

  it("never conflicts with the same manager", async () => {
    await fc.assert(
      fc.property(spec, spec, (first, second) => {
        const once = applyConfiguration(undefined, thing(first), writer("me"), forced);
        expect(() => applyConfiguration(once, thing(second), writer("me"), { ...forced, force: false })).not.toThrow();
      }),
    );
  });
});

/** An empty map has no owner, so its presence doesn't matter. */
function withoutEmptyMaps(content: unknown): unknown {
  if (typeof content !== "object" || content === null || Array.isArray(content)) return content;
  const entries = Object.entries(content).map(([key, inner]) => [key, withoutEmptyMaps(inner)] as const);
  return Object.fromEntries(entries.filter(([, inner]) => JSON.stringify(inner) !== "{}"));
}
