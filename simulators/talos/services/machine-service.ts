/** machine.MachineService: the machine's version, state and config. */

import type { MessageInitShape } from "@bufbuild/protobuf";
import { durationMs, timestampFromDate } from "@bufbuild/protobuf/wkt";
import { Code, ConnectError, type HandlerContext, type ServiceImpl } from "@connectrpc/connect";
import type { DataSchema } from "../../../src/adapters/talos/proto/common/common_pb.ts";
import type {
  EventSchema,
  EventsRequest,
  ServiceInfoSchema,
} from "../../../src/adapters/talos/proto/machine/events_pb.ts";
import {
  type ApplyConfigurationRequest,
  type LogsRequest,
  type MachineService,
  ApplyConfigurationRequest_Mode as Mode,
} from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import type { Authority } from "../../certificates/authority.ts";
import { crashLog } from "../../defects.ts";
import { staticComponents } from "../../kubernetes/controllers/static-components.ts";
import { reboot } from "../lifecycle/power.ts";
import { applyConfiguration } from "../state/apply-configuration.ts";
import type { ApplyMode } from "../state/apply-request.ts";
import type { LoggedEvent } from "../state/event-log.ts";
import type { Machine } from "../state/machine.ts";
import type { ServiceState } from "../state/services.ts";
import { createBootstrapMethods } from "./bootstrap-methods.ts";
import { requireAdmin } from "./call-context.ts";
import { createEtcdMethods } from "./etcd-methods.ts";
import { createEtcdWriteMethods } from "./etcd-write-methods.ts";
import { createKubeconfigArchive } from "./kubeconfig.ts";
import { createListMethod } from "./list-method.ts";
import { createPowerMethods } from "./power-methods.ts";
import { recordWrite } from "./record-write.ts";
import { requireControlPlane } from "./require-control-plane.ts";
import { subscribe } from "./subscription.ts";
import { createUpgradeMethods } from "./upgrade-methods.ts";

export interface NodeControls {
  rbac(): boolean;
  readonly authority: Authority;
}

export function createMachineService(
  machine: Machine,
  controls: NodeControls,
): Partial<ServiceImpl<typeof MachineService>> {
  return {
    ...createBootstrapMethods(machine),
    ...createEtcdMethods(machine),
    ...createEtcdWriteMethods(machine),
    ...createListMethod(machine),
    ...createPowerMethods(machine),
    ...createUpgradeMethods(machine),
    version: () => ({ messages: [describeVersion(machine, controls.rbac())] }),
    hostname: () => ({ messages: [{ hostname: machine.hostname }] }),
    systemStat: () => ({ messages: [{ bootTime: BigInt(Math.floor(machine.bootTime.getTime() / 1000)) }] }),
    serviceList: () => ({ messages: [{ services: machine.services.map(describeAvailability) }] }),
    applyConfiguration: (request, context) => applyRequest(machine, request, context),
    events: (request, context) => streamEvents(machine, request, context.signal),
    read: async function* (request) {
      yield readFile(machine, request.path);
    },
    kubeconfig: async function* () {
      requireControlPlane(machine, "kubeconfig");
      yield { bytes: createKubeconfigArchive(machine) };
    },
    generateClientConfiguration: ({ roles, crtTtl }) => {
      requireControlPlane(machine, "generate client configuration");
      const ttlMs = crtTtl === undefined ? 0 : durationMs(crtTtl);
      if (ttlMs <= 0) throw new ConnectError("crt_ttl should be positive", Code.InvalidArgument);
      const { authority } = controls;
      // TLS uses the real clock.
      const now = Date.now();
      const client = authority.issueClient({ roles, notBefore: new Date(now), notAfter: new Date(now + ttlMs) });
      const [crt, key] = [Buffer.from(client.certificate), Buffer.from(client.talosKey)];
      return { messages: [{ ca: Buffer.from(authority.certificate), crt, key }] };
    },
    dmesg: async function* () {
      yield data(kernelLog(machine));
    },
    containers: ({ namespace }) => ({
      messages: [{ containers: namespace === "k8s.io" ? listContainers(machine) : [] }],
    }),
    logs: async function* (request) {
      const lines = readLog(machine, request).slice(request.tailLines > 0 ? -request.tailLines : 0);
      yield data(`${lines.join("\n")}\n`);
    },
  };
}

function applyRequest(machine: Machine, request: ApplyConfigurationRequest, context: HandlerContext) {
  if (!machine.inMaintenance) requireAdmin(context);
  const { data, dryRun, tryModeTimeout } = request;
  const mode = toApplyMode(request.mode);
  const timeout = tryModeTimeout === undefined ? {} : { tryTimeoutMs: durationMs(tryModeTimeout) };
  if (!dryRun) recordWrite(machine, "ApplyConfiguration", { mode });
  const wasPending = machine.rebootPending;
  const result = applyConfiguration(machine, { data, dryRun, mode, ...timeout });
  if (machine.rebootPending && !wasPending) reboot(machine, "default", { takeover: true });
  return { messages: [{ mode: Mode[result.mode], modeDetails: result.details }] };
}

function describeVersion(machine: Machine, rbac: boolean) {
  return {
    version: {
      tag: machine.version,
      sha: "5f3c1a9e",
      built: "",
      goVersion: machine.profile.goVersion,
      os: "linux",
      arch: "amd64",
    },
    platform: { name: machine.platform, mode: platformMode(machine.platform) },
    ...(!machine.inMaintenance && { features: { rbac } }),
  };
}

function platformMode(platform: string): string {
  return platform === "metal" || platform === "container" ? platform : "cloud";
}

function describeAvailability(service: ServiceState): MessageInitShape<typeof ServiceInfoSchema> {
  const ts = timestampFromDate(service.since);
  const { id, state, healthy, message, events } = service;
  return {
    id,
    state,
    events: {
      events: events.map((event) => ({ msg: event.message, state: event.state, ts: timestampFromDate(event.at) })),
    },
    health: { unknown: healthy === undefined, healthy: healthy ?? false, lastMessage: message, lastChange: ts },
  };
}

function toApplyMode(mode: Mode): ApplyMode {
  switch (mode) {
    case Mode.REBOOT:
      return "REBOOT";
    case Mode.AUTO:
      return "AUTO";
    case Mode.NO_REBOOT:
      return "NO_REBOOT";
    case Mode.STAGED:
      return "STAGED";
    case Mode.TRY:
      return "TRY";
    default:
      throw new ConnectError(`incorrect mode '${mode}' specified for the apply config call`, Code.Unknown);
  }
}

/** Sends an empty message once subscribed, then the requested history, then new events. */
async function* streamEvents(
  machine: Machine,
  request: EventsRequest,
  signal: AbortSignal,
): AsyncGenerator<MessageInitShape<typeof EventSchema>> {
  const tails = [request.tailEvents !== 0, request.tailId !== "", request.tailSeconds !== 0].filter(Boolean);
  if (tails.length > 1)
    throw new ConnectError("only one of tail_events, tail_id, tail_seconds can be specified", Code.InvalidArgument);
  const incoming = subscribe<LoggedEvent>((push) => machine.events.listen(push), signal);
  let next = incoming.next();
  const wanted = (event: LoggedEvent) => request.withActorId === "" || event.actorId === request.withActorId;
  yield { id: "subscribed", data: {} };
  for (const event of machine.events.past(toTail(request))) if (wanted(event)) yield describeEvent(event);
  for (let step = await next; !step.done; next = incoming.next(), step = await next) {
    if (wanted(step.value)) yield describeEvent(step.value);
  }
}

function toTail({ tailEvents, tailId, tailSeconds }: EventsRequest) {
  if (tailId !== "") return { id: tailId };
  return tailSeconds === 0 ? { events: tailEvents } : { seconds: tailSeconds };
}

const describeEvent = ({ id, actorId, data }: LoggedEvent): MessageInitShape<typeof EventSchema> => ({
  id,
  actorId,
  data,
});

function readFile(machine: Machine, path: string): MessageInitShape<typeof DataSchema> {
  if (path === "/proc/sys/kernel/random/boot_id") return data(`${machine.bootId}\n`);
  throw new ConnectError(`stat ${path}: no such file or directory`, Code.Unknown);
}

/** Lists the containers of the static pods. One that isn't ready counts as exited. */
function listContainers({ role, podStatuses, podsReady, nodeName }: Machine) {
  if (role !== "controlplane") return [];

  const pods = podStatuses ?? staticComponents.map((name) => ({ name, ready: podsReady }));
  return pods.map(({ name, ready }) => ({
    podId: `kube-system/${name}-${nodeName}`,
    name,
    status: ready ? "CONTAINER_RUNNING" : "CONTAINER_EXITED",
  }));
}

function readLog(machine: Machine, { namespace, id }: LogsRequest): readonly string[] {
  const { broken, activeConfig, nodeName } = machine;
  if (namespace === "k8s.io") {
    const pod = machine.podStatuses?.find(({ name }) => id === `kube-system/${name}-${nodeName}:${name}`);
    if (pod === undefined) throw new ConnectError(`container "${id}" not found`, Code.Unknown);
    if (machine.cluster.programs !== undefined) return machine.cluster.programs.readLog(machine, pod.name);
    return broken.has(pod.name) ? crashLog(activeConfig, pod.name) : [`Starting ${pod.name}`];
  }

  if (id === "controller-runtime") return machine.controllers.log;

  const service = machine.services.find((one) => one.id === id);
  if (service === undefined) throw new ConnectError(`log "${id}" was not registered`, Code.Unknown);
  if (id === "machined" && machine.tryLog.length > 0) return machine.tryLog.map((line) => `[talos] ${line}`);
  return broken.has(id) ? crashLog(activeConfig, id) : [`${id}: ${service.state}: ${service.message}`];
}

function kernelLog(machine: Machine): string {
  const at = machine.bootTime.toISOString();
  return [
    `kern: notice: [${at}]: Linux version 6.18.0-talos (talos@builder) #1 SMP`,
    `user: warning: [${at}]: [talos] [initramfs] booting Talos ${machine.version}`,
    `user: warning: [${at}]: [talos] machine is running and ready`,
    "",
  ].join("\n");
}

const data = (text: string): MessageInitShape<typeof DataSchema> => ({ bytes: Buffer.from(text) });
