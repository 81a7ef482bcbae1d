import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { dangerRules } from "../../src/diff/dangers/find-dangers.ts";
import { grantRules } from "../../src/diff/dangers/find-grants.ts";
import type { GateRow } from "../../src/health/gate-codes/gate-row.ts";
import { gateSubjects } from "../../src/health/gate-codes/gate-table.ts";
import { conditionTypes } from "../../src/health/node-conditions.ts";
import { probes } from "../../src/health/node-probes/probe-node.ts";
import { quickSeconds } from "../../src/operations/rules/attribute-regressions.ts";
import { obstacles } from "../../src/operations/rules/obstacles.ts";
import { findSymptom } from "../../src/report/help-entries.ts";
import { consentReasons } from "../../src/shared/consents.ts";
import { effectTable } from "../../src/talos/changes/effect-table.ts";
import { commandsPage } from "./commands-page.ts";
import { errorCodes } from "./error-codes.ts";
import { exampleWorkflows } from "./example-workflows.ts";
import { fillTables, splitDefault, type Tables } from "./fill-tables.ts";
import { galleryPage } from "./gallery/gallery-page.ts";
import { settingsJsonSchema } from "./settings-json-schema.ts";
import { settingsTables } from "./settings-tables.ts";

export const generatedFiles: Readonly<Record<string, () => string | Promise<string>>> = {
  "docs/messages.md": galleryPage,
  "docs/reference/action-reference.md": () => fillTables("docs/reference/action-reference.md", actionTables()),
  "docs/reference/commands.md": commandsPage,
  "docs/reference/consents.md": () => fillTables("docs/reference/consents.md", dangerTables()),
  "docs/reference/errors.md": () => fillTables("docs/reference/errors.md", errorTables()),
  "docs/reference/gates.md": () => fillTables("docs/reference/gates.md", gateTables()),
  "docs/reference/settings.md": () => fillTables("docs/reference/settings.md", settingsTables()),
  "docs/reference/verification.md": () =>
    fillTables("docs/reference/verification.md", {
      ...conditionTables(),
      ...probeTables(),
      ...effectTables(),
      ...obstacleTables(),
    }),
  "docs/settings.schema.json": settingsJsonSchema,
  ...exampleWorkflows,
};

type ActionFile = Record<"inputs" | "outputs", Record<string, { description: string; default?: string }>>;

function actionTables(): Tables {
  const action: ActionFile = parse(readFileSync("action.yml", "utf8"));
  const inputs = Object.entries(action.inputs).map(([name, input]) => {
    const { meaning, fallback = input.default ? `\`${input.default}\`` : "none" } = splitDefault(input.description);
    return [`\`${name}\``, meaning, fallback];
  });
  const outputs = Object.entries(action.outputs).map(([name, { description }]) => [`\`${name}\``, description]);
  return { inputs: [["Input", "Meaning", "Default"], ...inputs], outputs: [["Output", "Meaning"], ...outputs] };
}

function dangerTables(): Tables {
  const names = Object.entries(consentReasons).map(([name, reason]) => [`\`${name}\``, reason]);
  const changes = Object.keys(consentReasons)
    .flatMap((name) => dangerRules.filter(({ consent }) => consent === name))
    .map(({ consent, change, reason }) => [`\`${consent}\``, change, reason]);
  const grants = grantRules.map(({ consent, change, reason }) => [
    change,
    reason,
    consent ? `\`--allow ${consent}\`` : "no",
  ]);
  return {
    grants: [["Change", "Why it matters", "Needs consent"], ...grants],
    names: [["Name", "Risk"], ...names],
    changes: [["Name", "Change", "Why it is dangerous"], ...changes],
  };
}

function errorTables(): Tables {
  const rows = Object.entries(errorCodes).map(([code, [cause, fix]]) => {
    const symptom = findSymptom(code);
    const more = symptom ? ` See [${symptom.title}](../${symptom.path}).` : "";
    return [`<a id="${code}"></a>\`${code}\``, cause, fix + more];
  });
  return { codes: [["Code", "Cause", "Fix"], ...rows.toSorted()] };
}

function gateTables(): Tables {
  const header = ["Code", "Severity", "Fails when", "Fix"];
  const entriesOf = ([code, row]: readonly [string, GateRow]) =>
    [row, ...(row.otherCases ?? [])].map(({ severity, when, fix }) => [
      `\`${code}\``,
      row.isSurprise && severity.includes("warning") ? `${severity} (surprise)` : severity,
      when,
      fix,
    ]);
  return Object.fromEntries(
    Object.entries(gateSubjects).map(([name, rows]) => [
      name,
      [header, ...Object.entries<GateRow>(rows).flatMap(entriesOf)],
    ]),
  );
}

function effectTables(): Tables {
  const rows = Object.values(effectTable).map(({ seen, fields }) => [
    seen,
    `\`${fields.toSorted((a, b) => a.localeCompare(b, "en")).join("`, `")}\``,
  ]);
  return { effects: [["What is verified", "If you change"], ...rows] };
}

function conditionTables(): Tables {
  const impacts = { down: "the node is down", "no-pods": "the node is unfit for pods", none: "it is only reported" };
  const rows = Object.entries(conditionTypes).map(([type, { holds, impact }]) => [
    `\`${type}\``,
    holds,
    impacts[impact],
  ]);
  return { conditions: [["Condition", "True if", "If it is false"], ...rows] };
}

function probeTables(): Tables {
  const rows = [...probes.values()].map(({ description: seen, isSlow, use, onlyWarns, consents = [] }) => [
    seen,
    isSlow ? "`restartTimeout`" : `${quickSeconds} s`,
    { always: "error", health: onlyWarns ? "warning" : "error", change: "" }[use],
    consents.map((name) => `\`--allow ${name}\``).join(", "),
  ]);
  return { probes: [["Probe", "Time without a reboot", "In `health`", "Skipped with"], ...rows] };
}

function obstacleTables(): Tables {
  const code = (text: string | undefined) => (text === undefined ? "" : `\`${text}\``);
  const rows = Object.values(obstacles).map(({ seen, meaning, limit, consent, refusesStart, codes = [] }) => [
    seen,
    meaning === "harm" ? "roll back" : "wait",
    code(limit),
    code(consent),
    { true: "yes", command: "only a command", false: "" }[`${refusesStart ?? false}`],
    codes.map(code).join(", "),
  ]);
  return {
    obstacles: [
      ["What the operation sees", "Response", "Limit", "Consent", "Refuses a new operation", "Codes"],
      ...rows,
    ],
  };
}
