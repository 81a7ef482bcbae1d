import { parseArgs } from "node:util";
import { type CommandCall, commandOptions } from "../terminal/command.ts";
import { openRepository, readLocalSettings } from "../terminal/open-repository.ts";

const text = { type: "string" } as const;

/** Matches the names that are safe to offer. Names come from the repository, and bash expands completions. */
const safeInShell = /^\w[\w./-]*$/;

/** Lists the node names that can complete an unfinished command line, without contacting the cluster. */
export async function completeNodes(line: string, call: CommandCall): Promise<readonly string[]> {
  const args = line.split(/\s+/);
  const { values } = parseArgs({ args, strict: false, options: { root: text, config: text, cluster: text } });
  const typed = { ...call, options: commandOptions(values) };

  const settings = await readLocalSettings(typed, await openRepository(typed));
  const chosen = typed.options.text("cluster");
  const clusters = settings.clusters.filter(({ name }) => chosen === undefined || name === chosen);

  const names = clusters.flatMap((cluster) => {
    const prefix = clusters.length > 1 ? `${cluster.name}/` : "";
    return cluster.nodes.map((node) => prefix + node.name);
  });
  return names.filter((name) => safeInShell.test(name));
}
