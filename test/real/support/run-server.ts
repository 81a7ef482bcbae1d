/** Runs a real server as a child process, and waits for what it should do. */
import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { setTimeout } from "node:timers/promises";

export interface RunningServer {
  /** The end of what the server has printed. */
  log(): string;
  /** Polls until `check` returns true. Throws with the server's log if the server ends first, or hangs. */
  until(what: string, check: () => Promise<boolean>): Promise<void>;
  /** Kills the process, as a power cut does, and waits for its end. */
  kill(): Promise<void>;
}

const keptCharacters = 20_000;
const pollMs = 100;
// Less than a test's limit, so that the error has the log.
const patienceMs = 240_000;

interface ServerOptions {
  /** What comes before the flags. */
  readonly args?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
}

/** Starts a program from the PATH. Each flag becomes `--name=value`. */
export function runServer(
  program: string,
  flags: Readonly<Record<string, string | number | boolean>>,
  { args = [], environment }: ServerOptions = {},
): RunningServer {
  const written = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const env = { PATH: process.env["PATH"], ...environment };
  const child = spawn(program, [...args, ...written], { stdio: ["ignore", "pipe", "pipe"], env });

  let log = "";
  const keep = (text: unknown) => {
    log = `${log}${text}`.slice(-keptCharacters);
  };
  child.stdout.on("data", keep);
  child.stderr.on("data", keep);
  child.on("error", keep);

  const kill = () => void child.kill("SIGKILL");
  let hasEnded = false;
  process.once("exit", kill);
  const ended = new Promise((resolve) => child.once("close", resolve)).then(() => {
    hasEnded = true;
    process.off("exit", kill);
  });

  return {
    log: () => log,
    async until(what, check) {
      const deadline = AbortSignal.timeout(patienceMs);
      while (!(await check())) {
        if (hasEnded) throw new Error(`${program} ended before ${what}:\n${log}`);
        if (deadline.aborted) throw new Error(`Gave up waiting until ${what}. ${program} said:\n${log}`);
        await setTimeout(pollMs);
      }
    },
    async kill() {
      kill();
      await ended;
    },
  };
}

/** Checks whether a GET request succeeds. */
export async function respondsOk(url: string): Promise<boolean> {
  return (await fetch(url).catch(() => undefined))?.ok === true;
}

/** Picks a loopback address. Nothing else uses it, so its free ports stay free. */
export const randomHost = (): string => `127.${randomInt(1, 250)}.${randomInt(250)}.${randomInt(2, 250)}`;

/** Finds different ports that are free on `host`. */
export async function findFreePorts(host: string, count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, host));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => (server.address() as AddressInfo).port); // a TCP server has one

  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}
