import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { ConfigSources } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { compareSchematics } from "../../talos/schematic/compare-schematics.ts";
import { resolveSchematicId } from "../../talos/schematic/schematic-id.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { readInput } from "../terminal/files.ts";
import { openTemplate, renderFile } from "../terminal/render-file.ts";
import { showNotes } from "../terminal/show-error.ts";

interface NamedSchematic {
  readonly name: string;
  readonly id: string;
  readonly text: string;
  readonly file: string;
  /** The node's install image. */
  readonly image?: string;
}

/** Prints a schematic's id. With `--compare`, prints the differences instead, and returns 2 if there are any. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { args, options, output } = call;
  const schematic = await readSchematic(call, args[0] ?? "-");

  const other = options.text("compare");
  if (other === undefined) {
    if (output.json) output.writeJson(describe(schematic));
    else output.write(format(schematic));
    return 0;
  }
  return compare(call, schematic, await readSchematic(call, other));
}

function compare({ output }: CommandCall, from: NamedSchematic, to: NamedSchematic): ExitCode {
  const isSame = from.id === to.id;
  const reasons = isSame ? [] : compareSchematics(from.text, to.text);

  if (output.json) output.writeJson({ same: isSame, from: describe(from), to: describe(to), reasons });
  else if (isSame) output.write(`${from.name} and ${to.name} have the same schematic: ${from.id}\n`);
  else {
    const lines = reasons.map((reason) => `  ${reason}\n`).join("");
    output.write(`from ${from.name} (${from.id.slice(0, 8)}) to ${to.name} (${to.id.slice(0, 8)}):\n${lines}`);
  }
  return isSame ? 0 : 2;
}

async function readSchematic(call: CommandCall, name: string): Promise<NamedSchematic> {
  const isFile =
    /^-$|\.(ya?ml|j2|json)$/.test(name) || (name.includes("/") && existsSync(resolve(call.directory, name)));
  return isFile ? readFromFile(call, name) : readFromNode(call, name);
}

async function readFromFile(call: CommandCall, file: string): Promise<NamedSchematic> {
  const { directory, signal } = call;
  const isTemplate = file.endsWith(".j2");
  const text = isTemplate
    ? await renderFile(call, await openTemplate(call, file))
    : await readInput(file, directory, signal);
  return { name: file, id: await resolveSchematicId(text, { file, signal }), text, file };
}

async function readFromNode(call: CommandCall, name: string): Promise<NamedSchematic> {
  // Import lazily, because these modules slow down startup and aren't needed for a schematic file.
  const { renderOneNode, requireBuilt } = await import("../terminal/render-one-node.ts");
  const { layoutOf } = await import("../../desired/layouts/table.ts");
  const { cluster, rendered } = await renderOneNode(call, name);
  const missing = new UserError(`${name} has no schematic in the settings`, {
    code: "schematic_invalid",
    hint: `Set ${schematicSetting(cluster.config)}, or pass a schematic file.`,
  });

  // Checked first: without a schematic, rendering fails with a less helpful error.
  const namesNoSchematic = [cluster.config, ...cluster.nodes].every(({ schematic }) => schematic === undefined);
  if (!layoutOf(cluster.config).hasNodeList && namesNoSchematic) throw missing;

  const { schematic, image, notes } = requireBuilt(rendered);
  if (schematic === undefined) throw missing;

  const mismatches = notes.filter(({ code }) => code === "image_schematic_mismatch");
  showNotes(mismatches, call.output);
  return { name, ...schematic, image };
}

function schematicSetting({ topf, talhelper }: ConfigSources): string {
  if (talhelper) return `schematic in ${talhelper}`;
  return topf ? 'schematicId to "@FILE" in topf.yaml' : "config.schematic in the settings";
}

function describe({ name, id, file, image }: NamedSchematic) {
  return { name, schematic: id, image, file };
}

function format({ id, file, image }: NamedSchematic): string {
  const lines = [`schematic: ${id}`];
  if (image !== undefined) lines.push(`image: ${image}`);
  lines.push(`file: ${file}`);
  return `${lines.join("\n")}\n`;
}
