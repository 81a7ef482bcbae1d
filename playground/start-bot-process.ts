/** Starts the bot's bundle in a separate process and finds its port. */

import { once } from "node:events";
import { createInterface } from "node:readline";
import type { App } from "../simulators/github/state.ts";
import { spawnNode } from "../simulators/process/spawn-node.ts";
import { webhookPath } from "../src/shared/app-needs.ts";

export interface BotProcess {
  readonly url: string;
  /** One JSON object per line. */
  readonly log: readonly string[];
  /** Stops the bot gracefully and returns its exit code. */
  stop(): Promise<number | null>;
  /** Kills the bot immediately, like a power loss. */
  kill(): Promise<void>;
}

export interface BotProcessOptions {
  /** The bundle's script. */
  readonly main: string;
  readonly app: App;
  /** URL of the simulated GitHub API. */
  readonly apiUrl: string;
  /** Default: a free port. */
  readonly port?: number;
  readonly environment?: Readonly<Record<string, string>>;
}

/** Also points the App's webhook at the bot. */
export async function startBotProcess(options: BotProcessOptions): Promise<BotProcess> {
  const { main, app, apiUrl, port = 0 } = options;
  const child = spawnNode([main], {
    environment: {
      APP_ID: String(app.id),
      PRIVATE_KEY: app.privateKey,
      WEBHOOK_SECRET: app.webhookSecret,
      GITHUB_API_URL: apiUrl,
      PORT: String(port),
      ...options.environment,
    },
  });
  const log: string[] = [];
  const ended = once(child, "close").then(() => child.exitCode);
  const listening = new Promise<string>((resolve) => {
    for (const stream of [child.stdout, child.stderr]) {
      createInterface({ input: stream }).on("line", (line) => {
        log.push(line);
        const found = listeningAt(line);
        if (found !== undefined) resolve(found);
      });
    }
  });
  const url = await Promise.race([listening, ended.then(() => undefined)]);
  if (url === undefined) throw new Error(`the bot exited:\n${log.join("\n")}`);
  app.webhookUrl = `${url}${webhookPath}`;
  const end = (signal: NodeJS.Signals) => {
    child.kill(signal);
    return ended;
  };
  return { url, log, stop: () => end("SIGTERM"), kill: async () => void (await end("SIGKILL")) };
}

function listeningAt(line: string): string | undefined {
  if (!line.includes('"listening"')) return undefined;
  const { port }: { readonly port?: unknown } = JSON.parse(line);
  return typeof port === "number" ? `http://127.0.0.1:${port}` : undefined;
}
