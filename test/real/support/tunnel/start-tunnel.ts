/** Connects this network namespace, which has the nodes, to a new one for the runner, through WireGuard. */
import { generateKeyPairSync, type KeyObject } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { outputOf } from "../run-program.ts";
import { runServer } from "../run-server.ts";

export interface Tunnel {
  /** The argument with which `nsenter` runs a program in the runner's network. */
  readonly runnerNetwork: string;
  /**
   * Kills the router, and starts another one after the runner has tried a new connection in vain.
   *
   * A new router lacks the NAT entries of the old one. To the same effect, this one accepts only another source address
   * of the runner. So the old connections stay open, and never get another packet, not even a reset.
   */
  replaceRouter(): Promise<void>;
}

const keys = { router: generateKeyPairSync("x25519"), runner: generateKeyPairSync("x25519") };
const port = 51_820;

/** Starts both ends. They stop with this process. @param subnet where the nodes are, such as `192.0.2.0/24` */
export async function startTunnel(subnet: string): Promise<Tunnel> {
  const holder = runServer("unshare", {}, { args: ["--net", "sh", "-c", "echo $$; exec sleep infinity"] });
  await holder.until("the runner has a network", async () => /^\d+\n/.test(holder.log()));
  const pid = holder.log().trim();

  // This link carries the encrypted packets. The runner has no route to the nodes over it.
  await ip("self", "link add type veth", `link set veth1 netns ${pid}`);
  await ip("self", "address add 198.51.100.1/30 dev veth0", "link set veth0 up");
  await ip(pid, "address add 198.51.100.2/30 dev veth1", "link set veth1 up");
  await startWireGuard(pid, "runner", [`public_key=${toHex(keys.router.publicKey)}`, `allowed_ip=${subnet}`]);

  const startRouter = async (source: string) => {
    const peer = [`public_key=${toHex(keys.runner.publicKey)}`, `endpoint=198.51.100.2:${port}`];
    const settings = [...peer, `allowed_ip=${source}/32`, "persistent_keepalive_interval=1"];
    const router = await startWireGuard("self", "router", settings);
    await ip("self", `route add ${source} dev router`);
    await ip(pid, `address add ${source}/32 dev runner`, `route replace ${subnet} dev runner src ${source}`);
    return router;
  };

  const first = await startRouter("100.64.0.1");
  return {
    runnerNetwork: networkOf(pid),
    async replaceRouter() {
      await first.kill();
      await holder.until("the runner dials again", async () => isDialling(pid));
      await startRouter("100.64.0.2");
    },
  };
}

/** Runs commands of `ip` in the network of a process. */
export async function ip(pid: string, ...commands: readonly string[]): Promise<void> {
  for (const command of commands) await outputOf("nsenter", [networkOf(pid), "busybox", "ip", ...command.split(" ")]);
}

/** For the settings, see https://www.wireguard.com/xplatform/#configuration-protocol */
async function startWireGuard(pid: string, name: keyof typeof keys, peer: readonly string[]) {
  const socket = `/run/wireguard/${name}.sock`;
  rmSync(socket, { force: true });
  // Some packages call the program `wireguard`.
  const command = `exec "$(command -v wireguard-go || command -v wireguard)" --foreground ${name}`;
  const server = runServer("nsenter", {}, { args: [networkOf(pid), "sh", "-c", command] });
  await server.until("WireGuard listens", async () => existsSync(socket));
  await ip(pid, `link set ${name} up`);

  const settings = ["set=1", `private_key=${toHex(keys[name].privateKey)}`, `listen_port=${port}`, ...peer];
  const answer = await text(connect(socket).end(`${settings.join("\n")}\n\n`));
  if (answer.trim() !== "errno=0") throw new Error(`WireGuard refused its settings: ${answer}${server.log()}`);
  return server;
}

/** Checks for a socket in the state SYN_SENT, which has the number 02. */
function isDialling(pid: string): boolean {
  return /^ *\d+: \S+ \S+ 02 /m.test(readFileSync(`/proc/${pid}/net/tcp`, "utf8"));
}

function toHex(key: KeyObject): string {
  const { d: secret, x: open = "" } = key.export({ format: "jwk" });
  return Buffer.from(secret ?? open, "base64url").toString("hex");
}

const networkOf = (pid: string) => `--net=/proc/${pid}/ns/net`;
