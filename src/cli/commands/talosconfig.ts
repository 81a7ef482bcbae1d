import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import type { Command } from "../../chatops/command.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import { issueTalosconfig } from "../../open-cluster.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { clusterOptions, openContext, openRepository, readCluster } from "../terminal/open-repository.ts";
import { readCommand } from "../terminal/read-command.ts";

/** Issues a talosconfig (default: `os:reader` for 12 hours), and saves or prints it. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { directory, environment, options, output } = call;
  const command = readCommand(call, "talosconfig").command as Command & { name: "talosconfig" }; // parsed under this name
  const { roles = ["os:reader"], hours = 12 } = command;

  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, []);
  const identified = await identifyNodes(cluster, await openContext(call, cluster, repository));
  const nodes = identified.filter(isNode);

  const { text, expiresAt } = await issueTalosconfig(
    cluster,
    nodes,
    { roles, hours, keepsProxy: true },
    clusterOptions(call, repository),
  );
  const summary = `a talosconfig for ${roles.join(", ")}, valid until ${expiresAt}`;

  const outputOption = options.text("output");
  if (outputOption === "-") {
    output.write(text);
    output.say(`Issued ${summary}`);
    return 0;
  }

  // The default is outside the repository, so that it can't be committed by mistake.
  const name = [cluster.name, ...roles.map((role) => role.split(":").at(-1))].join("-");
  const path = resolve(directory, outputOption ?? join(environment["HOME"] ?? homedir(), ".talos", name));
  await save(path, text, options.flag("force"));

  if (output.json) output.writeJson({ path, roles, expiresAt });
  else output.write(`Wrote ${path}: ${summary}\n`);
  return 0;
}

/**
 * Writes the talosconfig so that only its owner can read it.
 *
 * An existing file is replaced only with `--force`, because that file could be the only admin talosconfig.
 */
async function save(path: string, text: string, replace: boolean): Promise<void> {
  const failed = (reason: string, hint: string) =>
    new UserError(`Cannot write ${path}: ${reason}`, { code: "input_invalid", hint });
  const isWritten = await writeFileAtomically(path, text, { replace, mode: 0o600 }).catch((error: unknown) => {
    throw failed(systemErrorCode(error), "Choose another file with --output.");
  });
  if (!isWritten) throw failed("it exists", "Add --force to replace it.");
}
