/** A real etcd with one member behind each simulated control plane node. It is asked through etcd's JSON gateway. */
import { join } from "node:path";
import type { SimulatedCluster } from "../../../simulators/talos/start-simulated-cluster.ts";
import { atEnd } from "../../support/at-end.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { findFreePorts, runServer } from "./run-server.ts";

const host = "127.0.0.1";

/** Starts the members, and lets the nodes answer from them. They stop when the test ends. */
export async function attachMembers(cluster: SimulatedCluster, { quotaBytes }: { readonly quotaBytes: number }) {
  const names = cluster.etcd.members.map(({ name }) => name);
  const ports = await findFreePorts(host, 2 * names.length);
  const urlOf = (name: string) => `http://${host}:${ports[2 * names.indexOf(name)]}`;
  const peerUrlOf = (name: string) => `http://${host}:${ports[2 * names.indexOf(name) + 1]}`;

  /** Rejects with etcd's message if it refuses the call. */
  const call = async (name: string, path: string, request: object = {}) => {
    const response = await fetch(`${urlOf(name)}/v3/${path}`, { method: "POST", body: JSON.stringify(request) });
    const text = await response.text();
    if (!response.ok) throw new Error(text);
    return JSON.parse(text);
  };

  const folder = await temporaryFolder();
  const start = async (name: string) => {
    const server = runServer("etcd", {
      name,
      "data-dir": join(folder, name),
      "initial-cluster": names.map((other) => `${other}=${peerUrlOf(other)}`).join(),
      "listen-peer-urls": peerUrlOf(name),
      "initial-advertise-peer-urls": peerUrlOf(name),
      "listen-client-urls": urlOf(name),
      "advertise-client-urls": urlOf(name),
      "quota-backend-bytes": quotaBytes,
      // A busy machine must not cause an election.
      "election-timeout": 5000,
    });
    atEnd(() => server.kill());
    const isHealthy = async () => (await fetch(`${urlOf(name)}/health`).catch(() => undefined))?.ok === true;
    await server.until("it was healthy", isHealthy);
    return [(await call(name, "maintenance/status")).header.member_id, name] as const;
  };
  const namesById = new Map<string, string>(await Promise.all(names.map(start)));

  const simulatedId = (id: string) => cluster.etcd.member(namesById.get(id) ?? "")?.id ?? 0n;
  const listAlarms = async (name: string): Promise<readonly { memberID: string; alarm: string }[]> =>
    (await call(name, "maintenance/alarm", { action: "GET" })).alarms ?? [];

  cluster.view.members = {
    async status(name) {
      const status = await call(name, "maintenance/status");
      return {
        dbSize: BigInt(status.dbSize),
        dbSizeInUse: BigInt(status.dbSizeInUse),
        raftIndex: BigInt(status.raftIndex),
        raftAppliedIndex: BigInt(status.raftAppliedIndex),
        leader: simulatedId(status.leader),
        errors: status.errors ?? [],
      };
    },
    alarms: async (name) =>
      (await listAlarms(name)).map(({ memberID, alarm }) => ({
        memberId: simulatedId(memberID),
        alarm: alarm === "NOSPACE" ? "nospace" : "corrupt",
      })),
    defragment: (name) => call(name, "maintenance/defragment"),
    async disarm(name) {
      for (const alarm of await listAlarms(name))
        await call(name, "maintenance/alarm", { ...alarm, action: "DEACTIVATE" });
    },
  };

  const leader = async () => namesById.get((await call(names[0] ?? "", "maintenance/status")).leader);
  return { names, call, leader };
}
