import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { commandsPage } from "./commands-page.ts";
import { errorCodes } from "./error-codes.ts";
import { fillTables, splitDefault, type Tables } from "./fill-tables.ts";
import { settingsJsonSchema } from "./settings-json-schema.ts";
import { settingsTables } from "./settings-tables.ts";

export const generatedFiles: Readonly<Record<string, () => string>> = {
  "docs/action-reference.md": () => fillTables("docs/action-reference.md", actionTables()),
  "docs/commands.md": commandsPage,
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

function errorTables(): Tables {
  const rows = Object.entries(errorCodes).map(([code, texts]) => [`\`${code}\``, ...texts]);
  return { codes: [["Code", "Cause", "Fix"], ...rows.toSorted()] };
}
