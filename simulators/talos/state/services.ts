/** The states of a machine's system services. */

export type ServicePhase =
  "Initialized" | "Preparing" | "Waiting" | "Running" | "Stopping" | "Finished" | "Failed" | "Skipped" | "Starting";

export interface ServiceState {
  readonly id: string;
  readonly state: ServicePhase;
  /** Undefined if the service has no health check, or it hasn't run yet. */
  readonly healthy: boolean | undefined;
  readonly message: string;
  readonly since: Date;
  /** When it entered its state. A health check doesn't change this. */
  readonly startedAt: Date;
  /** Oldest first. */
  readonly events: readonly ServiceEvent[];
}

export interface ServiceEvent {
  readonly message: string;
  readonly state: ServicePhase;
  readonly at: Date;
}

export interface ServiceHost {
  readonly role: "controlplane" | "worker";
  readonly inMaintenance: boolean;
}

/** These start with or without a config. */
export const earlyServices = ["auditd", "containerd", "dashboard", "machined", "syslogd", "udevd"] as const;
const unchecked = new Set(["dashboard"]);

/** The remaining services for a role. */
export function lateServices({ role, inMaintenance }: ServiceHost): readonly string[] {
  if (inMaintenance) return [];
  return role === "controlplane" ? ["cri", "etcd", "kubelet", "trustd"] : ["cri", "kubelet"];
}

/** All services start out running and healthy. */
export function createServices(host: ServiceHost, since: Date): readonly ServiceState[] {
  return ["apid", ...earlyServices, ...lateServices(host)].toSorted().map((id) => runningService(id, since));
}

export function runningService(id: string, since: Date): ServiceState {
  const checked = !unchecked.has(id);
  return withEvents(undefined, {
    id,
    state: "Running",
    healthy: checked ? true : undefined,
    message: checked ? "Health check successful" : "",
    since,
    startedAt: since,
  });
}

const mostEvents = 64;

/** Adds the events that Talos records when a service goes from one state to the next. */
export function withEvents(old: ServiceState | undefined, next: Omit<ServiceState, "events">): ServiceState {
  const added = describeChange(old, next).map((message) => ({ message, state: next.state, at: next.since }));
  return { ...next, events: [...(old?.events ?? []), ...added].slice(-mostEvents) };
}

function describeChange(old: ServiceState | undefined, next: Omit<ServiceState, "events">): readonly string[] {
  const { id, state, healthy, message } = next;
  if (state !== "Running") return [message || (state === "Preparing" ? "Running pre state" : `Service is ${state}`)];

  const start = old?.state === state ? [] : [`Started task ${id} (PID 2048) for container ${id}`];
  if (healthy === undefined) return start;
  return [...start, healthy ? message : `Health check failed: ${message}`];
}

/** Running, and healthy if it has a health check. */
export function isUp({ state, healthy }: ServiceState): boolean {
  return state === "Running" && healthy !== false;
}
