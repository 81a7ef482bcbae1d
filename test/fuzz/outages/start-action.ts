/** Runs jobs of the action in virtual time, with its real adapters for external services and an in-memory cluster. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { Code, ConnectError } from "@connectrpc/connect";
import { vi } from "vitest";
import { createAuthority } from "../../../simulators/certificates/authority.ts";
import type { ClusterPorts, Connector } from "../../../src/action/job/connector.ts";
import { openJob } from "../../../src/action/job/open-job.ts";
import { readRunner } from "../../../src/action/main.ts";
import { runTask } from "../../../src/action/run-task.ts";
import { realClock } from "../../../src/adapters/clock/real-clock.ts";
import { explainNodeError } from "../../../src/adapters/talos/writing/execute.ts";
import { pullRefusals } from "../../../src/adapters/talos/writing/images.ts";
import type { NodeControl } from "../../../src/operations/ports/node-control.ts";
import type { SnapshotStore } from "../../../src/operations/ports/snapshot-store.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { atEnd } from "../../support/at-end.ts";
import { memoryPorts } from "../../support/request-scene.ts";
import { makeSnapshot } from "../../support/snapshot.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { useVirtualTime } from "../../support/virtual-time.ts";
import { VirtualTime } from "../../support/world/virtual-time.ts";
import { World } from "../../support/world/world.ts";
import { Network } from "./network.ts";
import { nodes, startServices } from "./start-services.ts";

/** Lets the in-memory cluster use the same fake timers as the action. */
class GlobalTime extends VirtualTime {
  override now(): number {
    return Date.now();
  }

  override after(ms: number, action: () => void): () => void {
    const timer = setTimeout(action, ms);
    return () => clearTimeout(timer);
  }
}

const talosconfig = createTalosconfig();
const permissions = {
  contents: "read",
  pull_requests: "write",
  issues: "write",
  checks: "write",
  actions: "write",
} as const;

export type Action = Awaited<ReturnType<typeof startAction>>;

export async function startAction(onMerge: "plan" | "sync") {
  const folder = await temporaryFolder();
  const network = new Network();
  const time = useVirtualTime(async () => {
    while (usesFiles() || network.expectedService !== undefined) await setImmediate();
  });
  atEnd(async () => time.restore());

  const services = await startServices(onMerge);
  const { world: github, repository, server } = services.github;
  const cluster = new World({ ...services.live, nodes, time: new GlobalTime() });
  const fetching = vi.mocked(fetch);
  fetching.mockImplementation(network.intercept(fetching.getMockImplementation() ?? fetch, services.names));
  vi.spyOn(process, "exit").mockImplementation(() => undefined as never);

  const open: typeof openJob = (...args) => {
    const job = openJob(...args);
    const withCluster: Connector["withCluster"] = (settings, files, run) =>
      job.connector.withCluster(settings, files, (real, scope) => run(combine(real, cluster, network), scope));
    return { ...job, connector: { ...job.connector, withCluster, optionsFor: refuseConnection } };
  };

  const runJob = (task: Parameters<typeof runTask>[0], variables: NodeJS.ProcessEnv) =>
    capture(() => time.until(runTask(task, readRunner(), open)), folder, {
      ...services.variables,
      "INPUT_GITHUB-TOKEN": github.addWorkflowToken(repository, permissions).value,
      INPUT_TALOSCONFIG: talosconfig,
      GITHUB_API_URL: server.url,
      GITHUB_REPOSITORY: "acme/home-ops",
      GITHUB_RUN_ATTEMPT: "1",
      GITHUB_REF: "refs/heads/main",
      GITHUB_ACTOR: "alice",
      ...variables,
    });
  return { services, cluster, network, time, runJob };
}

const usesFiles = () => process.getActiveResourcesInfo().some((name) => /^(FSReq|CloseReq)/.test(name));

/** The dashboard opens its own connections to the nodes. */
function refuseConnection(): never {
  throw new UserError("The in-memory cluster has no address", { code: "unreachable" });
}

/** Takes the nodes and Kubernetes from the in-memory cluster, and everything else from the real adapters. */
function combine(real: ClusterPorts, cluster: World, network: Network): ClusterPorts {
  const { access, write, audit } = memoryPorts(cluster);
  const { stores, registry, storedSnapshots } = real.access;

  const control: NodeControl = {
    ...write.nodes,
    async pullImage(node, image, options) {
      const fault = network.call("registry", `pull ${image}`);
      if (fault === undefined) return write.nodes.pullImage(node, image, options);

      if (fault === "hang" || fault === "late") await realClock.sleep(120_000, options.signal);
      const error = new ConnectError(`failed to pull image: ${fault}`, Code.Unknown, { "grpc-status": "2" });
      throw explainNodeError(error, { node, action: "pull the image", refusals: pullRefusals });
    },
    async *snapshot() {
      yield makeSnapshot(1);
    },
  };
  const keep: SnapshotStore["keep"] = (...args) => {
    // Other threads compress and encrypt the snapshot.
    network.expectedService = "bucket";
    return real.write.snapshots.keep(...args).finally(() => {
      network.expectedService = undefined;
    });
  };
  return {
    ...real,
    audit,
    access: { ...access, stores, registry, storedSnapshots },
    write: { ...write, nodes: control, snapshots: { ...real.write.snapshots, keep } },
  };
}

/** Runs a step with its variables, and returns its log, outputs and result. */
async function capture(step: () => Promise<void>, folder: string, variables: NodeJS.ProcessEnv) {
  const outputFile = join(folder, "outputs");
  writeFileSync(outputFile, "");
  const stdout = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const original = process.env;
  process.env = { ...variables, RUNNER_TEMP: folder, GITHUB_OUTPUT: outputFile };

  try {
    await step();
    const written = readFileSync(outputFile, "utf8").matchAll(/^([\w-]+)<<(\S+)\n(.*?)\n\2$/gms);
    const outputs = new Map([...written].map(([, name, , value]) => [name, value]));
    return {
      outputs,
      log: stdout.mock.calls.map(([text]) => String(text).replace(/^::add-mask::.*\n/, "")).join(""),
      hasFailed: Boolean(process.exitCode),
    };
  } finally {
    process.env = original;
    process.exitCode = undefined;
    stdout.mockRestore();
  }
}

function createTalosconfig(): string {
  const authority = createAuthority();
  const dates = { notBefore: new Date("2020-01-01"), notAfter: new Date("2090-01-01") };
  const { certificate, key } = authority.issueClient({ roles: ["os:admin"], ...dates });
  const main = { endpoints: ["127.0.0.1"], ca: btoa(authority.certificate), crt: btoa(certificate), key: btoa(key) };
  return JSON.stringify({ context: "main", contexts: { main } });
}
