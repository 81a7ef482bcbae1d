/** Renders one template, for comparisons with minijinja-cli. */
import { outputOption, templateOptions } from "../src/cli/command-table.ts";
import type { CommandCall, ExitCode } from "../src/cli/terminal/command.ts";
import { readInput, writeResult } from "../src/cli/terminal/files.ts";
import { openRepository } from "../src/cli/terminal/open-repository.ts";
import { openTemplate, renderFile, type TemplateFile } from "../src/cli/terminal/render-file.ts";
import { parseDefinitions } from "../src/desired/config/parse-data-file.ts";
import type { InlineNames } from "../src/desired/templates/jinja/index.ts";
import { runAsCommand } from "./run-as-command.ts";

await runAsCommand({
  summary: "Renders one template with .minijinja.toml of the repository root. ENV has only what you pass with --env.",
  args: [
    { name: "<file>", description: "the template; - for stdin" },
    { name: "[data...]", description: "YAML, JSON, TOML or dotenv files with template variables" },
  ],
  options: [...templateOptions, { flags: "--strict", description: "fail on undefined variables" }, outputOption],
  run,
});

async function run(call: CommandCall): Promise<ExitCode> {
  const [file = "-", ...dataFiles] = call.args;
  const template = file === "-" ? await openStdin(call) : await openTemplate(call, file);
  const data = await readData(call, dataFiles);

  // Without --strict, .minijinja.toml decides.
  const text = await renderFile(call, template, { data, strict: call.options.flag("strict") || undefined });
  await writeResult(call, { text, data: { text }, secret: false });
  return 0;
}

/** Makes stdin a file of the repository, so that it can include the others. */
async function openStdin(call: CommandCall): Promise<TemplateFile> {
  const { files } = await openRepository(call);
  const text = await readInput("-", call.directory, call.signal);
  return {
    path: "stdin",
    files: { ...files, read: async (path, options) => (path === "stdin" ? text : files.read(path, options)) },
  };
}

/** As in minijinja-cli, later files win. */
async function readData({ directory, signal }: CommandCall, files: readonly string[]): Promise<InlineNames> {
  const data = await Promise.all(
    files.map(async (file) => parseDefinitions(await readInput(file, directory, signal), file)),
  );
  return Object.fromEntries(data.flatMap((names) => Object.entries(names)));
}
