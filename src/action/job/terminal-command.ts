import type { CurrentRun } from "./repository.ts";

/**
 * Returns a CLI command that runs the same version as this action, also on a machine where it isn't installed.
 *
 * It clones the action's repository, because each commit there has the built CLI. No release is needed.
 */
export function terminalCommand({ action }: Pick<CurrentRun, "action">, line: string): string {
  if (!action) return `talos-chatops ${line}`;

  const [repository, ref] = action.split("@");
  const steps = [
    // The folder has to survive a reboot, because `setup` may print a command that starts the runner from it.
    "dir=~/.cache/talos-chatops/$(date +%s)",
    `git clone -n --filter=blob:none https://github.com/${repository} "$dir"`,
    `git -C "$dir" checkout -q ${ref}`,
    `node "$dir/dist/cli/index.mjs" ${line}`,
  ];
  // The reader's own shell may have another syntax, as fish does.
  return `sh -c '${steps.join(" && ")}'`;
}
