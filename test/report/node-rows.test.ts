import { expect, it } from "vitest";
import { composeTable } from "../../src/report/plan/compose-table.ts";
import { needsUpgrade } from "../../src/report/plan/plan-facts.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { safePlan } from "./cases.ts";

it.each([
  { upgrade: "none", version: false, schematic: false, reboot: false },
  { upgrade: "discard", version: false, schematic: false, reboot: true },
  { upgrade: "version", version: true, schematic: false, reboot: true },
  { upgrade: "schematic", version: false, schematic: true, reboot: true },
  { upgrade: "version-and-schematic", version: true, schematic: true, reboot: true },
] as const)(
  "nodeRows() gives Markdown and the terminal the same facts for the upgrade $upgrade",
  ({ upgrade, ...expected }) => {
    const base = safePlan("schematic-order");
    const nodes = base.nodes.filter(needsUpgrade).map((node) => ({ ...node, image: { ...node.image, upgrade } }));
    const plan = { ...base, nodes };

    const markdown = composeTable(plan)[0]?.text;
    const terminal = /^ *talos-m01 {2}.*/m.exec(renderTerminal(plan, { color: false, width: 100 }))?.[0];

    const facts = [markdown, terminal].map((row = "") => ({
      version: row.includes("→"),
      schematic: row.includes("different schematic"),
      reboot: /yes|reboot/.test(row),
    }));
    expect(facts).toEqual([expected, expected]);
  },
);
