import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { settingsSchema } from "../../src/desired/cluster/settings-schema.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { docPages } from "../support/doc-pages.ts";
import { memoryFiles } from "../support/memory-files.ts";

const page = readFileSync("docs/reference/settings.md", "utf8");
const schema: unknown = JSON.parse(readFileSync("docs/settings.schema.json", "utf8"));

/** All keys in the schema, at any depth. */
function keysOf(node: unknown): readonly string[] {
  if (Array.isArray(node)) return node.flatMap(keysOf);
  if (typeof node !== "object" || node === null) return [];
  return Object.entries(node).flatMap(([name, value]) =>
    name === "properties" ? [...Object.keys(value), ...Object.values(value).flatMap(keysOf)] : keysOf(value),
  );
}

const samples = [...page.matchAll(/```yaml\n([\s\S]*?)```/g)].map((match) => match[1] ?? "");

describe("docs/reference/settings.md", () => {
  test.each([...new Set(keysOf(schema))])("describes %s", (key) => {
    expect(page).toMatch(new RegExp(`\\b${key}\\b`));
  });

  test.each(samples.filter((sample) => /^clusters:/m.test(sample)))("shows a valid file: %#", async (sample) => {
    const paths = ["talos/nodes/m1.yaml.j2", "talos/nodes/workers/m2.yaml.j2", "patches/m3.yaml"];
    const files = memoryFiles({
      ".github/talos-chatops.yaml": sample,
      ...Object.fromEntries(paths.map((path) => [path, ""])),
    });
    expect((await readSettings(files)).clusters).toHaveLength(1);
  });

  test.each(samples.filter((sample) => !/^clusters:/m.test(sample)))("shows a valid snippet: %#", async (sample) => {
    const part: Record<string, unknown> = parse(sample);
    const isConfig = "patches" in part;
    const cluster = { config: { base: "a", ...(isConfig && part) }, nodes: { n: null }, ...(!isConfig && part) };
    const text = JSON.stringify({ clusters: { main: cluster } });
    expect((await readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }))).clusters).toHaveLength(1);
  });
});

describe("the guides", () => {
  const snippets = docPages
    .filter((path) => path.startsWith("docs/guides/"))
    .flatMap((path) =>
      [...readFileSync(path, "utf8").matchAll(/```yaml\n( *(\w+):[\s\S]*?)```/g)].map(([, text = "", key = ""]) => {
        return { path, text, key };
      }),
    );
  // A workflow has these too.
  const ambiguous = ["jobs", "permissions"];

  test("show each setting of a cluster below its cluster, so that a reader can paste it", () => {
    const clusterKeys = Object.keys(settingsSchema.shape.clusters.def.valueType.shape);
    expect(snippets.filter(({ key }) => clusterKeys.includes(key) && !ambiguous.includes(key))).toEqual([]);
  });

  test.each(snippets.filter(({ key }) => key === "clusters"))("show valid settings in $path: %#", ({ text }) => {
    const settings = parse(text.replaceAll("age1…", `age1${"q".repeat(58)}`));
    for (const cluster of Object.values<{ config?: unknown }>(settings.clusters)) cluster.config ??= { base: "a" };
    expect(settingsSchema.safeParse(settings).error?.issues).toBeUndefined();
  });
});
