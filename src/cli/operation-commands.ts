/** Derives CLI commands from the command table that the CLI shares with pull request comments. */
import {
  type CommandName,
  type CredentialCommand,
  type LockCommand,
  type OperationCommand,
  stageNames,
} from "../chatops/command.ts";
import type { ArgumentSpec, CommandSpec as ChatCommandSpec, FlagSpec } from "../chatops/command-spec.ts";
import { commandTable } from "../chatops/command-table.ts";
import { argumentForm, fallbackOf, flagForm } from "../chatops/format-command.ts";
import type { CliCommandSpec, CommandModule, OptionSpec } from "./terminal/command.ts";

const yes: OptionSpec = { flags: "-y, --yes", description: "skip the confirmation prompt" };
const yesToDestroy: OptionSpec = { ...yes, description: `${yes.description}; also needs --confirm` };

const fileOptions: { readonly [Name in CommandName]?: readonly OptionSpec[] } = {
  "etcd snapshot": [
    {
      flags: "-o, --output <folder>",
      description:
        "where to save the snapshot (default: from the settings, else ~/.local/share/talos-chatops/snapshots)",
    },
  ],
  "download-image": [
    { flags: "-o, --output <folder>", description: "where to save the image (default: the current folder)" },
    { flags: "--sha256 <checksum>", description: "expected checksum (default: the factory's, if it publishes one)" },
  ],
  bootstrap: [
    {
      flags: "--kubeconfig <file>",
      description: "where to save the kubeconfig (default: $KUBECONFIG or ~/.kube/config)",
    },
  ],
  kubeconfig: [
    {
      flags: "-o, --output <file>",
      description: "where to save it; - for stdout (default: $KUBECONFIG or ~/.kube/config)",
    },
  ],
  talosconfig: [
    {
      flags: "-o, --output <file>",
      description: "where to save it; - for stdout (default: ~/.talos/<cluster>-<role>)",
    },
    { flags: "--force", description: "replace an existing file" },
  ],
};

type SharedName =
  (OperationCommand | LockCommand | CredentialCommand)["name"] | "history" | "etcd snapshots" | "download-image";

const lockModule = () => import("./commands/lock.ts");
const operation = (name: OperationCommand["name"]) => async (): Promise<CommandModule> => {
  const { runOperation } = await import("./commands/run-operation.ts");
  return { run: (call) => runOperation(call, name) };
};

const modules: { readonly [Name in SharedName]: () => Promise<CommandModule> } = {
  sync: operation("sync"),
  apply: operation("apply"),
  reboot: operation("reboot"),
  upgrade: operation("upgrade"),
  "upgrade-k8s": operation("upgrade-k8s"),
  rollback: operation("rollback"),
  "etcd snapshot": operation("etcd snapshot"),
  "etcd defrag": operation("etcd defrag"),
  bootstrap: operation("bootstrap"),
  reset: operation("reset"),
  join: operation("join"),
  replace: operation("replace"),
  restore: operation("restore"),
  "reset-cluster": operation("reset-cluster"),
  shutdown: operation("shutdown"),
  lock: async () => ({ run: (await lockModule()).runLock }),
  unlock: async () => ({ run: (await lockModule()).runUnlock }),
  continue: async () => ({ run: (await import("./commands/continue.ts")).runContinue }),
  abort: async () => ({ run: (await lockModule()).runAbort }),
  history: () => import("./commands/history.ts"),
  "etcd snapshots": () => import("./commands/list-snapshots.ts"),
  "download-image": () => import("./commands/download-image.ts"),
  kubeconfig: () => import("./commands/kubeconfig.ts"),
  talosconfig: () => import("./commands/talosconfig.ts"),
};

const exitCodes = "Exit code: 0 on success, 1 if it failed or was refused, 2 if --dry-run finds something to do.";

export const operationCommands: readonly CliCommandSpec[] = commandTable.flatMap((entry) => {
  const load = Object.entries(modules).find(([name]) => name === entry.name)?.[1];
  return load === undefined ? [] : [{ ...toSpec(entry), load }];
});

function toSpec(entry: ChatCommandSpec): Omit<CliCommandSpec, "load"> {
  const { name, summary, description, args, flags, examples, risk } = entry;
  const hasDryRun = flags.some(({ field }) => field === "dryRun");
  const prompts = hasDryRun || name === "unlock" || name === "continue";

  const options = flags.map(toOption);
  if (prompts) options.push(risk === "destroy" ? yesToDestroy : yes);
  options.push(...(fileOptions[name] ?? []));

  return {
    name,
    summary,
    description: hasDryRun ? `${description}\n${exitCodes}` : description,
    args: args.map((arg) => ({
      name: argumentName(arg),
      description: arg.description,
      choices: arg.kind === "stages" ? stageNames : undefined,
    })),
    options,
    examples,
  };
}

function argumentName(spec: ArgumentSpec): string {
  return argumentForm(spec).replace("…", "...");
}

/**
 * Converts a flag of the shared table to a CLI option.
 *
 * Options with a value are repeatable here, so that the shared parser can reject a duplicate.
 */
function toOption(flag: FlagSpec): OptionSpec {
  const fallback = fallbackOf(flag);
  const suffix = fallback === undefined ? "" : ` (default: ${fallback})`;
  const description = `${flag.description}${suffix}`;

  if (flag.value.kind === "switch") return { flags: flagForm(flag), description };
  if (flag.value.kind !== "choice") return { flags: flagForm(flag), description, repeatable: true };

  const { choices } = flag.value;
  return {
    flags: `--${flag.name} <${flag.name}>`,
    description: `${choices.join(", ")}: ${description}`,
    repeatable: true,
    choices,
  };
}
