import { readFileSync } from "node:fs";
import packageJson from "../../package.json" with { type: "json" };
import { realClock } from "../adapters/clock/real-clock.ts";
import { decodeFile } from "../shared/decode-text.ts";
import { UserError } from "../shared/errors.ts";
import { useProxy } from "../shared/proxy/use-proxy.ts";
import type { BotOptions } from "./options/bot-options.ts";
import { findVariables } from "./options/find-variables.ts";
import { formatProblems, formatUsage } from "./options/option-table.ts";
import { readOptions } from "./options/read-options.ts";
import { type RunningBot, startBot } from "./start-bot.ts";
import { type BotLog, createLog } from "./telemetry/create-log.ts";

const exit = { ok: 0, failed: 1, misused: 2 } as const;

const unknownArgument = "error: Unknown command or option\nhint: Run talos-chatops-bot --help.\n";

/** Runs `talos-chatops-bot`: starts the bot, or handles `--help` or `--version`. */
export async function main(): Promise<void> {
  await useProxy(process.env);

  const [argument, ...rest] = process.argv.slice(2);
  if (argument === "--help" || argument === "-h") return end(exit.ok, process.stdout, formatUsage());
  if (argument === "--version") return end(exit.ok, process.stdout, `talos-chatops-bot ${packageJson.version}\n`);
  if (argument?.startsWith("-") || rest.length > 0) return end(exit.misused, process.stderr, unknownArgument);

  try {
    const read = readOptions(await findVariables(process.env, argument), (path) =>
      decodeFile(readFileSync(path), path),
    );
    if (read.kind === "problems") return end(exit.misused, process.stderr, formatProblems(read.problems));
    await run(read.options);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    end(exit.misused, process.stderr, `error: ${error.message}\nhint: ${error.hint ?? ""}\n`);
  }
}

function end(code: number, stream: NodeJS.WriteStream, text: string): void {
  process.exitCode = code;
  stream.write(text);
}

async function run(options: BotOptions): Promise<void> {
  const log = createLog({
    level: options.logLevel,
    secrets: [...options.webhookSecrets, options.privateKey],
    write: (line) => void process.stdout.write(line),
  });

  const fail = (message: string) => (error: unknown) => {
    log.failure(message, error);
    process.exit(exit.failed);
  };

  process.on("uncaughtException", fail("the bot crashed"));
  process.on("unhandledRejection", fail("the bot crashed"));

  try {
    const bot = await startBot(options, { log, clock: realClock });
    const stopping = stopOnSignal(bot, log);
    bot.ready.catch((error: unknown) => {
      if (!stopping.aborted) fail("the bot cannot sign in")(error);
    });
  } catch (error) {
    fail("the bot could not start")(error);
  }
}

/** Stops the bot on SIGTERM or SIGINT. The first signal starts a graceful shutdown. A second one exits at once. */
function stopOnSignal(bot: RunningBot, log: BotLog): AbortSignal {
  const stopping = new AbortController();
  const signalNumbers = { SIGTERM: 15, SIGINT: 2 };

  for (const [signal, number] of Object.entries(signalNumbers)) {
    process.on(signal, () => {
      if (stopping.signal.aborted) process.exit(128 + number);
      stopping.abort();
      bot.stop().then(
        () => process.exit(exit.ok),
        (error: unknown) => {
          log.failure("the bot didn't shut down cleanly", error);
          process.exit(exit.failed);
        },
      );
    });
  }
  return stopping.signal;
}
