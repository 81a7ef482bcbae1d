import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { consentReasons } from "../../src/consents.ts";
import { dangerRules } from "../../src/diff/dangers/find-dangers.ts";
import { commandsPage } from "./commands-page.ts";
import { errorCodes } from "./error-codes.ts";
import { fillTables, splitDefault, type Tables } from "./fill-tables.ts";
import { settingsJsonSchema } from "./settings-json-schema.ts";
import { settingsTables } from "./settings-tables.ts";

export const generatedFiles: Readonly<Record<string, () => string>> = {
  "docs/action-reference.md": () => fillTables("docs/action-reference.md", actionTables()),
  "docs/commands.md": commandsPage,
  "docs/dangerous-changes.md": () => fillTables("docs/dangerous-changes.md", dangerTables()),
  "docs/errors.md": () => fillTables("docs/errors.md", errorTables()),
  "docs/settings.md": () => fillTables("docs/settings.md", settingsTables()),
  "docs/settings.schema.json": settingsJsonSchema,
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
  return { names: [["Name", "Risk"], ...names], changes: [["Name", "Change", "Why it is dangerous"], ...changes] };
}

function errorTables(): Tables {
  const rows = Object.entries(errorCodes).map(([code, texts]) => [`\`${code}\``, ...texts]);
  return { codes: [["Code", "Cause", "Fix"], ...rows.toSorted()] };
}
