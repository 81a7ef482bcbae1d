/** What a CLI command declares, receives and returns. */
import type { Output } from "./output.ts";

/** 0: success. 1: an error. 2: something differs or is unhealthy. */
export type ExitCode = 0 | 1 | 2;

/** Everything that a command receives: its arguments, its options and access to the terminal. */
export interface CommandCall {
  readonly args: readonly string[];
  /** Command and global options, by their long names in camelCase. */
  readonly options: CommandOptions;
  readonly output: Output;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The working directory. */
  readonly directory: string;
  /** Aborted by Ctrl-C. After `deferInterrupt`, by the second Ctrl-C. */
  readonly signal: AbortSignal;
  /** Makes the first Ctrl-C abort only the returned signal. */
  deferInterrupt(): AbortSignal;
  readonly stdin: NodeJS.ReadStream;
}

export interface CommandOptions {
  flag(name: string): boolean;
  /** Whether `--no-<name>` was given. */
  isOff(name: string): boolean;
  text(name: string): string | undefined;
  /** The values of a repeatable option. */
  list(name: string): readonly string[];
}

export interface CommandModule {
  run(call: CommandCall): Promise<ExitCode>;
}

/** Wraps the values that commander parsed. */
export function commandOptions(values: Readonly<Record<string, unknown>>): CommandOptions {
  return {
    flag: (name) => values[name] === true,
    isOff: (name) => values[name] === false,
    text: (name) => (typeof values[name] === "string" ? values[name] : undefined),
    list: (name) => {
      const value = values[name];
      return Array.isArray(value) ? value.filter((item) => typeof item === "string") : [];
    },
  };
}

/** Converts an option's name to its key in `CommandOptions`: `token-file` becomes `tokenFile`. */
export function camelCase(name: string): string {
  return name.replace(/-([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}

/** Repeats those of the named options that were given, as words for a command line: `["--root", "lab"]`. */
export function wordsOf(names: readonly string[], options: CommandOptions): readonly string[] {
  return names.flatMap((name) => {
    const value = options.text(camelCase(name));
    return value === undefined ? [] : [`--${name}`, value];
  });
}

export interface OptionSpec {
  /** The flags in commander's syntax, such as `-p, --patch <patch>`. */
  readonly flags: string;
  readonly description: string;
  readonly repeatable?: boolean;
  /** The values that shell completion offers. */
  readonly choices?: readonly string[];
}

export interface CliCommandSpec {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** Marks a destructive CLI-only command, so that it is never suggested as the correction of a typo. */
  readonly risk?: "destroy";
  readonly summary: string;
  readonly description: string;
  /** The positional arguments, with names such as `<node>` or `[nodes...]`. */
  readonly args?: readonly {
    readonly name: string;
    readonly description: string;
    readonly choices?: readonly string[];
  }[];
  readonly options?: readonly OptionSpec[];
  readonly examples: readonly { readonly line: string; readonly does: string }[];
  readonly load: () => Promise<CommandModule>;
}
