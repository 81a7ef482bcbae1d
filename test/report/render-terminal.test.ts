// UPDATE_GOLDENS=1 vitest run test/report rewrites the golden files.
import { describe, expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { renderTerminal, terminalChanges } from "../../src/report/plan/render-terminal.ts";
import { invalidNode, plan, unchangedNode } from "../support/plans.ts";
import { cases, safePlan } from "./cases.ts";
import { expectGolden } from "./expect-golden.ts";

describe("renderTerminal()", () => {
  it.each([
    "no-change",
    "shared-changes",
    "secret-changed",
    "reboot-and-upgrade",
    "unreachable-and-invalid",
    "hostile",
  ])("shows %s without color", (name) =>
    expectGolden(`${name}.txt`, renderTerminal(safePlan(name), { color: false, width: 100 })),
  );

  it("shows that an upgrade reboots the node", () => {
    expect(renderTerminal(safePlan("schematic-order"), { color: false, width: 100 })).toMatch(
      /talos-m01 .*drain and reboot/,
    );
  });

  it("calls the change to an older Talos a downgrade", () => {
    const image = { liveVersion: "v1.13.9", desiredVersion: "v1.13.8", upgrade: "version", reasons: [] } as const;
    const safe = createRedactor().plan(plan([unchangedNode("a", { image })]));
    expect(terminalChanges(safe, { color: false, width: 100 }).join()).toContain("needs a downgrade");
  });

  it("says once what is wrong with several nodes", () => {
    const broken = ["a", "b"].map((name) => invalidNode(name, "Cannot render x", { hint: "Fix it." }));
    const redactor = createRedactor();
    const text = renderTerminal(redactor.plan(plan([...broken, unchangedNode("c")])), { color: false, width: 100 });
    expect(text).toContain("error: a, b: Cannot render x\n  hint: Fix it.\n");
    expect(text.match(/Cannot render/g)).toHaveLength(1);
  });

  it("colors lines as git does", () => {
    const text = renderTerminal(safePlan("one-node"), { color: true, width: 100 });
    expect(text).toContain('\u001b[31m-vm.nr_hugepages: "1024"\u001b[39m');
    expect(text).toContain('\u001b[32m+vm.nr_hugepages: "2048"\u001b[39m');
    expect(text).toContain("\u001b[36m@@ machine.sysctls @@ talos/machineconfig.yaml.j2:27\u001b[39m");
  });

  it("escapes control characters and workflow commands", () => {
    const text = renderTerminal(safePlan("hostile"), { color: false, width: 80 });
    // biome-ignore lint/suspicious/noControlCharactersInRegex: it is what must not be there
    expect(text).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u200b-\u200f\u202a-\u202e]/);
    expect(text).not.toMatch(/^\s*::/m);
    expect(text).not.toContain("##[");
  });

  it("gives equal text for equal plans", () => {
    const render = () => {
      const redactor = createRedactor();
      const plan = cases["shared-changes"];
      return plan === undefined ? "" : renderTerminal(redactor.plan(plan), { color: false, width: 80 });
    };
    expect(render()).toBe(render());
  });
});
