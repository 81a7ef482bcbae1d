/** The status of a pod that a kubelet runs. */

import { type ApiState, nowText } from "../api/api-state.ts";
import { podKind } from "../objects/built-in-kinds.ts";
import { asList, asObject, asText, type Json, type JsonObject } from "../objects/json.ts";
import { formatTime, type KubeObject } from "../objects/kube-object.ts";
import { podSchema, viewAs } from "../objects/shapes.ts";
import type { MachineView } from "./machine-view.ts";
import { withCondition } from "./write-objects.ts";

export interface PodFacts {
  readonly machine: MachineView;
  readonly ready: boolean;
  readonly restarts: number;
  /** When its containers last crashed, since the boot. */
  readonly crashedAt?: Date | undefined;
  /** Set once its containers have ended. */
  readonly exitCode?: number | undefined;
  /** The termination message of its containers. */
  readonly message?: string | undefined;
  /** Why its containers don't run. Default: `ContainerCreating`. */
  readonly reason?: string | undefined;
}

export function podStatus(api: ApiState, object: KubeObject, facts: PodFacts): JsonObject {
  const { exitCode, message } = facts;
  if (exitCode === undefined) return liveStatus(api, object, facts);

  const status = liveStatus(api, object, { ...facts, ready: false });
  const state = {
    terminated: { exitCode, reason: exitCode === 0 ? "Completed" : "Error", ...(message && { message }) },
  };
  const containerStatuses = asList(status["containerStatuses"]).map((one) => ({ ...asObject(one), state }));
  return { ...status, phase: exitCode === 0 ? "Succeeded" : "Failed", containerStatuses };
}

function liveStatus(api: ApiState, object: KubeObject, facts: PodFacts): JsonObject {
  const { machine, ready, restarts, crashedAt, reason = "ContainerCreating" } = facts;
  const { spec, status } = viewAs(podSchema, object);
  const wasRunning = status.phase === "Running";
  const before = asObject(object["status"]);
  const running = ready || wasRunning || crashedAt !== undefined;
  const hasNetwork = running || spec.hostNetwork || !machine.broken?.has("cni");
  return {
    ...before,
    phase: running ? "Running" : "Pending",
    hostIP: machine.address,
    hostIPs: [{ ip: machine.address }],
    ...(hasNetwork && {
      podIP: asText(before["podIP"]) || (spec.hostNetwork ? machine.address : podAddress(api, object.metadata.uid)),
    }),
    startTime: asText(before["startTime"]) || nowText(api),
    conditions: podConditions(api, object, ready),
    containerStatuses: spec.containers.map(
      ({ name, image }): JsonObject => ({
        name,
        image,
        imageID: "",
        restartCount: restarts,
        lastState: describeLastRun(restarts, crashedAt),
        ready,
        started: ready,
        state: ready ? { running: { startedAt: nowTextOnce(api, before, name) } } : { waiting: { reason } },
      }),
    ),
  };
}

/** The kubelet doesn't know how a container ended that it finds dead after a boot. */
function describeLastRun(restarts: number, crashedAt: Date | undefined): JsonObject {
  if (crashedAt !== undefined)
    return { terminated: { exitCode: 1, reason: "Error", finishedAt: formatTime(crashedAt) } };
  return restarts === 0 ? {} : { terminated: { exitCode: 255, reason: "Unknown" } };
}

const states = ["PodScheduled", "Initialized", "ContainersReady", "Ready"] as const;

/** `Ready` and `ContainersReady` follow the containers. */
export function podConditions(api: ApiState, object: KubeObject, ready: boolean): readonly Json[] {
  const { conditions } = viewAs(podSchema, object).status;
  return states.reduce<readonly Json[]>(
    (current, type) => {
      const holds = ready || type === "PodScheduled" || type === "Initialized";
      const state = holds
        ? ({ type, status: "True", reason: "", message: "" } as const)
        : ({ type, status: "False", reason: "ContainersNotReady", message: "containers with unready status" } as const);
      return withCondition(api, current as typeof conditions, state); // both lists hold conditions
    },
    conditions as readonly Json[],
  ); // they come from a JSON document
}

/** Keeps the start time of a running container. */
function nowTextOnce(api: ApiState, status: JsonObject, name: string): string {
  const known = status["containerStatuses"];
  const own = Array.isArray(known) ? known.find((one) => asObject(one)["name"] === name) : undefined;
  return asText(asObject(asObject(asObject(own)["state"])["running"])["startedAt"]) || nowText(api);
}

/** Finds a free address. The search starts at a random one, so a new pod rarely gets that of a deleted pod. */
function podAddress({ store }: ApiState, uid: string): string {
  const used = new Set(store.list(podKind).map(({ status }) => asObject(status)["podIP"]));
  for (let index = Number.parseInt(uid.slice(0, 4), 16); ; index += 1) {
    const address = `10.244.${Math.floor(index / 254) % 256}.${(index % 254) + 1}`;
    if (!used.has(address)) return address;
  }
}
