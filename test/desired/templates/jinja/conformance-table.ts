import { readFileSync } from "node:fs";
import { z } from "zod";

// minijinja-cli 2.24.0 wrote every `expected` text and fails on every `refused` template.
// `unsupported` is the feature that our error must name.
const rowSchema = z.object({
  template: z.string(),
  others: z.record(z.string(), z.string()).default({}),
  settings: z.record(z.string(), z.union([z.string(), z.boolean()])).default({}),
  expected: z.string().optional(),
  unsupported: z.string().optional(),
  refused: z.string().optional(),
});

export type Row = z.infer<typeof rowSchema>;

/** The rows by section. */
export const table = z
  .record(z.string(), z.array(rowSchema))
  .parse(JSON.parse(readFileSync(new URL("goldens/conformance.json", import.meta.url), "utf8")));

export const environment = { A: "1", EMPTY: "", "a.b": "dotted", NAME: "Cluster-ä" };
export const definitions = { name: "Bob", num: "7" };
