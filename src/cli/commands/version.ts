import packageJson from "../../../package.json" with { type: "json" };
import type { CommandCall, ExitCode } from "../../terminal/command.ts";

/** Prints the versions of talos-chatops and Node.js. */
export async function run({ output }: CommandCall): Promise<ExitCode> {
  const { version } = packageJson;
  if (output.json) output.writeJson({ version, node: process.version });
  else output.write(`talos-chatops ${version} (Node.js ${process.version})\n`);
  return 0;
}
