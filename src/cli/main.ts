import { useProxy } from "../shared/proxy/use-proxy.ts";
import { describeCall } from "./describe-call.ts";
import { type Interrupts, listenForInterrupts } from "./interrupts.ts";
import { readCommandLine } from "./program.ts";
import { type CommandOptions, commandOptions, type ExitCode } from "./terminal/command.ts";
import { createOutput, type Output } from "./terminal/output.ts";
import { showError } from "./terminal/show-error.ts";

/** The exit code for SIGPIPE. A closed pipe needs no error message. */
const brokenPipe = 141;

type ReadInvocation = typeof readCommandLine;

/** Runs the command that `read` finds in the command line, then exits the process. */
export async function main(read: ReadInvocation = readCommandLine): Promise<void> {
  const interrupts = listenForInterrupts(process, process.exit);
  for (const stream of [process.stdout, process.stderr]) {
    stream.on("error", (error: NodeJS.ErrnoException) => {
      // An operation continues without its output, so that it doesn't leave a node cordoned.
      if (!interrupts.isDeferred) process.exit(error.code === "EPIPE" ? brokenPipe : 1);
    });
  }

  const code = await run(process.argv.slice(2), read, interrupts);

  // Flush stdout, because `process.exit` drops pending writes.
  await new Promise<void>((resolve) => process.stdout.write("", () => resolve()));
  process.exit(interrupts.code ?? code);
}

async function run(argv: readonly string[], read: ReadInvocation, interrupts: Interrupts): Promise<ExitCode> {
  let output = outputFor(earlyOptions(argv));
  process.on("uncaughtException", (error) => {
    const textOutput = outputFor(earlyOptions(argv.filter((argument) => argument !== "--json")));
    showError(error, textOutput);
    interrupts.crash(error);
  });

  try {
    const invocation = read(argv, process.stdout.columns || 100);
    if (invocation.kind === "help") {
      output.write(invocation.text);
      return 0;
    }
    if (invocation.kind === "usage") {
      output.say(invocation.text.trimEnd());
      return 1;
    }

    output = outputFor(invocation.options, describeCall(invocation));
    await useProxy(process.env);
    const { run: runCommand } = await invocation.command.load();
    const { args, options } = invocation;
    const { signal, deferInterrupt } = interrupts;
    return await runCommand({
      args,
      options,
      output,
      environment: process.env,
      directory: process.cwd(),
      signal,
      deferInterrupt,
      // A getter, because opening stdin takes time.
      get stdin() {
        return process.stdin;
      },
    });
  } catch (error) {
    if (interrupts.signal.aborted) output.say("error: interrupted");
    else showError(error, output);
    return 1;
  } finally {
    output.clearProgress();
  }
}

/** Reads the output flags before parsing, so that they also apply to a usage error. */
function earlyOptions(argv: readonly string[]): CommandOptions {
  return commandOptions({
    json: argv.includes("--json"),
    verbose: argv.includes("--verbose"),
    color: !argv.includes("--no-color"),
  });
}

function outputFor(options: CommandOptions, call?: Pick<Output, "reader" | "subject">): Output {
  const { stdout, stderr, env: environment } = process;
  const flags = { color: options.flag("color"), json: options.flag("json"), verbose: options.flag("verbose") };
  return createOutput({ stdout, stderr, environment, ...flags, ...call });
}
