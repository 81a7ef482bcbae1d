/** Runs the stages from `namespaces` to `flux` in this process, on a simulated cluster with one node. */
import { delimiter } from "node:path";
import { onTestFinished } from "vitest";
import { stringify } from "yaml";
import { simulatedHelmPath } from "../../simulators/helm/programs.ts";
import { startSimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { realClock } from "../../src/adapters/clock/real-clock.ts";
import { createHelmfile } from "../../src/adapters/helmfile/create-helmfile.ts";
import { connectKubernetes } from "../../src/adapters/kubernetes/connect-kubernetes.ts";
import { createKustomize } from "../../src/adapters/kustomize/create-kustomize.ts";
import { createSecretStores } from "../../src/adapters/secret-stores/create-secret-stores.ts";
import type { BootstrapSettings } from "../../src/desired/cluster/cluster.ts";
import { openSopsStore } from "../../src/open-cluster.ts";
import { type ApprovedPlan, type OperatePorts, operate, prepareOperation } from "../../src/operations/operate.ts";
import { patientLimits } from "../adapters/kubernetes/contract/open-namespace.ts";
import { connectClient } from "./kubernetes-client.ts";
import { memoryFiles } from "./memory-files.ts";
import { type Operator, openOperator } from "./open-operator.ts";
import { signer } from "./signer.ts";
import { temporaryFolder } from "./temporary-folder.ts";
import { watchCluster } from "./watch-cluster.ts";

/** For `env://` references. They don't look like secrets, so they are redacted only if they were learned. */
export const secrets = { PASSWORD: 'correct: "horse" #battery', NOTE: "first line of it\nsecond line of it" };

export const simulatedPath = [simulatedHelmPath, process.env["PATH"]].join(delimiter);

export const documents = (...objects: readonly object[]) => objects.map((one) => stringify(one)).join("\n---\n");

interface AppsOptions {
  readonly bootstrap?: BootstrapSettings;
  readonly path?: string;
  /** Of another API server, which gets the lock and the stages' objects. Only the node stays in the simulator. */
  readonly kubeconfig?: string;
  /** The stage's deadline passes when it shows this text. */
  readonly timeoutAt?: string;
  readonly isPublished?: boolean;
}

/** Tests can edit `files` between commands. */
export async function startApps(files: Record<string, string>, options: AppsOptions = {}) {
  const { bootstrap = {}, path = simulatedPath, timeoutAt } = options;
  const nodes = [{ name: "m1", role: "controlplane", address: "10.0.0.1" }] as const;
  const simulated = await startSimulatedCluster({ name: "main", nodes, speed: 1000 });
  onTestFinished(watchCluster(simulated));
  const { kubernetes, talosconfig } = simulated;
  const [home, temporary] = [await temporaryFolder(), await temporaryFolder()];
  const operator = await openOperator({ talosconfig, nodes, servers: kubernetes.servers, snapshots: home }, "ann");
  onTestFinished(operator.close);
  const client = connectClient(kubernetes, options.kubeconfig);
  const { access, write } = options.kubeconfig ? redirect(operator, options.kubeconfig) : operator.ports;
  const environment = { ...secrets, PATH: path, HOME: home, RUNNER_TEMP: temporary, GITHUB_TOKEN: "of-the-job" };
  const helmfile = createHelmfile(environment);
  const stores = createSecretStores({ environment: Object.keys(secrets), commands: {} }, { environment, root: home });
  const sops = openSopsStore(memoryFiles(files), { SOPS_AGE_KEY_FILE: "examples/secrets/age.txt" });
  const log: string[] = [];
  const deadline = Promise.withResolvers<void>();
  const ports: OperatePorts = {
    ...operator.ports,
    isPublished: options.isPublished,
    access: {
      ...access,
      stores: [...stores, sops],
      helmVersions: helmfile.version,
      kustomize: createKustomize(environment),
    },
    write: { ...write, openHelmfile: async () => helmfile },
    clock: { ...realClock, sleep: (ms, signal) => (ms >= 300_000 ? deadline.promise : realClock.sleep(ms, signal)) },
    onOperation({ steps }) {
      log.push(steps.at(-1)?.detail ?? "");
      if (timeoutAt && log.at(-1)?.includes(timeoutAt)) deadline.resolve();
    },
  };
  const specOf = (stages: string) => ({
    ...operator.request(`bootstrap ${stages} --confirm main`),
    cluster: { ...operator.cluster, bootstrap },
    files: memoryFiles({ ...files }),
  });
  const { signal } = new AbortController();
  return {
    kubernetes,
    client,
    /** Avoids the simulator's API, where a write without the lock fails the test. */
    async deleteDefinition(name: string) {
      const definition = {
        apiVersion: "apiextensions.k8s.io/v1",
        kind: "CustomResourceDefinition",
        metadata: { name },
      };
      if (options.kubeconfig) await client.objects.delete(definition);
      else kubernetes.delete("customresourcedefinitions", name);
    },
    files,
    home,
    temporary,
    log,
    plan: (stages: string, defaultBranch?: Record<string, string>) =>
      prepareOperation(
        { ...specOf(stages), ...(defaultBranch && { defaultBranch: memoryFiles(defaultBranch) }) },
        ports,
        {
          signal,
        },
      ),
    run: async (stages: string, approval?: ApprovedPlan) =>
      (await operate(specOf(stages), ports, approval, { signal, stop: signal })).progress,
  };
}

function redirect({ cluster, ports: { access, write } }: Operator, kubeconfig: string) {
  const { probe, control, lock, close } = connectKubernetes({
    ...{ kubeconfig: async () => kubeconfig, servers: [], limits: patientLimits },
    ...{ lockNamespace: cluster.operations.lockNamespace, signer, now: () => new Date() },
  });
  onTestFinished(close);

  const { observe, isServing } = access.kubernetes;
  return {
    access: { ...access, lock, kubernetes: { ...probe, observe, isServing } },
    write: { ...write, lock, kubernetes: control },
  };
}
