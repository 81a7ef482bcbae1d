import { createRouterTransport } from "@connectrpc/connect";
import { describe, expect, it } from "vitest";
import { aboutNode } from "../../../../src/adapters/talos/connection/call-failure.ts";
import { NodeCallError } from "../../../../src/adapters/talos/connection/call-node.ts";
import { EtcdMemberAlarm_AlarmType as AlarmType } from "../../../../src/adapters/talos/proto/machine/etcd_pb.ts";
import { MachineService } from "../../../../src/adapters/talos/proto/machine/machine_pb.ts";
import type { CallTalosApi } from "../../../../src/adapters/talos/reading/query-node.ts";
import { readEtcd } from "../../../../src/adapters/talos/reading/read-etcd.ts";
import type { NodeProblem } from "../../../../src/diff/live-nodes.ts";
import { whyUnhealthy } from "../../../../src/health/etcd-members.ts";
import { node, nodeFacts } from "../../../support/observed-cluster.ts";

interface Member {
  readonly state?: string;
  readonly status?: { readonly leader?: bigint; readonly isLearner?: boolean; readonly errors?: string[] };
  readonly alarms?: readonly AlarmType[];
  /** The call that gets no answer. */
  readonly fails?: "status" | "members" | "alarms";
  readonly kind?: NodeProblem["kind"];
}

function read({ state = "Running", status, alarms = [], fails, kind = "timeout" }: Member) {
  const memberStatus = { memberId: 0xa1n, leader: 0xa2n, raftIndex: 9n, raftAppliedIndex: 7n, ...status };
  const transport = createRouterTransport(({ service }) => {
    service(MachineService, {
      etcdStatus: () => ({ messages: [{ memberStatus }] }),
      etcdMemberList: ({ queryLocal }) => ({
        messages: [{ members: queryLocal ? [{ id: 0xa3n, isLearner: true }] : [] }],
      }),
      etcdAlarmList: () => ({ messages: [{ memberAlarms: alarms.map((alarm) => ({ memberId: 0xa2n, alarm })) }] }),
    });
  });
  const failure = new NodeCallError(aboutNode({ kind, message: "" }));
  const callApi: CallTalosApi = ({ action, run }) =>
    fails && action.endsWith(fails) ? Promise.reject(failure) : run(transport, { timeoutMs: 0 }, undefined as never);
  return readEtcd(
    callApi,
    state === "Running"
      ? { kind: "running", isHealthy: true }
      : { kind: "waiting", reason: "etcd waits", hasService: true },
  );
}

async function countsForQuorum(member: Member): Promise<boolean> {
  const facts = nodeFacts("c-m1", [], { etcd: await read(member) });
  return whyUnhealthy({ node: node("c-m1"), reading: { kind: "read", facts } }) === undefined;
}

describe("readEtcd()", () => {
  it("reads the member's status, its own list of members, and each kind of alarm", async () => {
    expect(await read({ alarms: [AlarmType.NONE, AlarmType.NOSPACE, AlarmType.CORRUPT] })).toMatchObject({
      ...{ memberId: "a1", leaderId: "a2", raftIndex: 9n, raftAppliedIndex: 7n },
      members: [{ id: "a3", isLearner: true }],
      alarms: ["NOSPACE", "CORRUPT"].map((kind) => ({ memberId: "a2", kind })),
    });
  });

  it("lets a member that answers every call count for the quorum", async () => {
    expect(await countsForQuorum({})).toBe(true);
  });

  it.each<[string, Member]>([
    ["doesn't run", { state: "Preparing" }],
    ["gives no status", { fails: "status" }],
    ["doesn't list the members", { fails: "members" }],
    ["doesn't list the alarms", { fails: "alarms" }],
    ["has no leader", { status: { leader: 0n } }],
    ["is a learner", { status: { isLearner: true } }],
    ["reports errors", { status: { errors: ["no space"] } }],
  ])("doesn't let a member that %s count for the quorum", async (_, member) => {
    expect(await countsForQuorum(member)).toBe(false);
  });

  it.each(["unreachable", "rebooting", "maintenance"] as const)(
    "passes on a failure of the whole node: %s",
    async (kind) => {
      await expect(read({ fails: "alarms", kind })).rejects.toMatchObject({ problem: { kind } });
    },
  );
});
