import { describe, expect, test } from "vitest";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { Float } from "../../../src/desired/templates/jinja/index.ts";

async function open() {
  const reads: string[] = [];
  const read = async (path: string) => {
    reads.push(path);
    return path === "a.j2" ? "{{ value }}" : undefined;
  };
  return {
    reads,
    ...(await openRenderContext({ revision: "test", read, list: async () => [] }, new AbortController())),
  };
}

describe("openRenderContext()", () => {
  test("reads a file once, and renders it once for equal values", async () => {
    const { render, reads } = await open();
    const [first, , third] = await Promise.all(
      [1, 2, 1].map((value) => render("a.j2", { environment: {}, definitions: { value } })),
    );
    expect(third).toBe(first);
    expect(reads.filter((path) => path === "a.j2")).toHaveLength(1);
  });

  test("never shares a result between different values", async () => {
    const { render } = await open();
    const values = [1, "1", "number 1", 2n ** 60n, new Float(1), { value: 1 }, null, undefined];
    const results = await Promise.all(
      values.map((value) => render("a.j2", { environment: {}, definitions: { value } })),
    );
    expect(new Set(results).size).toBe(values.length);
  });
});
