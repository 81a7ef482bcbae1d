import { resolveDesired } from "../../desired/layouts/desire-nodes.ts";
import { openStores } from "../../open-cluster.ts";
import { encodeMachineConfig } from "../../talos/tree/machine-config.ts";
import { redactConfig } from "../redact/redact-config.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirmBranch } from "../terminal/confirm-branch.ts";
import { writeResult } from "../terminal/files.ts";
import { clusterOptions } from "../terminal/open-repository.ts";
import { renderOneNode, requireBuilt } from "../terminal/render-one-node.ts";
import { showNotes } from "../terminal/show-error.ts";

/** Writes a node's desired config. Secrets are redacted unless `--show-secrets` is given. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { args, options, output, signal } = call;
  const { repository, cluster, rendered, templateNotes } = await renderOneNode(call, args[0] ?? "");

  let resolved = rendered;
  if (!options.flag("keepReferences")) {
    const confirmed = await confirmBranch(call, repository, cluster);
    const stores = await openStores(cluster, repository.files, clusterOptions(call, confirmed));
    resolved = await resolveDesired(rendered, stores, signal);
  }

  const { node, image, schematic, config, notes: nodeNotes } = requireBuilt(resolved);
  const notes = [...templateNotes, ...nodeNotes];
  showNotes(notes, output);

  const showsSecrets = options.flag("showSecrets");
  const text = showsSecrets
    ? encodeMachineConfig(config, { secrets: "reveal" })
    : redactConfig(config, requireBuilt(rendered).config);
  const facts = { node: node.name, role: node.role, address: node.address, image, schematic: schematic?.id };
  await writeResult(call, { text, data: { ...facts, config: text, notes }, secret: showsSecrets });
  return 0;
}
