/** From the config to the manifests of the control plane's static pods. */
import type { ConfigView } from "../../config-view.ts";
import { argumentsOf, readComponents } from "../../kubernetes/controllers/read-components.ts";
import { type StaticComponent, staticComponents } from "../../kubernetes/controllers/static-components.ts";
import { staticPodMetadata } from "../../kubernetes/controllers/static-pod-metadata.ts";
import { asObject, asText, type Json, type JsonObject, without } from "../../kubernetes/objects/json.ts";
import { isAtLeast } from "../version-profile.ts";
import type { ControlledMachine } from "./controlled-machine.ts";
import { anyOutput, type Controller, type ControllerContext, isControlPlane, joinErrors } from "./controller.ts";
import { decodeStrictly } from "./decode-strictly.ts";
import { auditPolicyShape } from "./kubernetes-shapes.ts";
import { refuseManagedFlags } from "./managed-flags.ts";
import type { WrittenOutput } from "./outputs.ts";

export const staticPods = "StaticPods.kubernetes.talos.dev";
const configStatuses = "ConfigStatuses.kubernetes.talos.dev";

/** `noun` is part of the names of a pod's document, resource and controllers. */
const pods = {
  "kube-apiserver": { noun: "APIServer", path: "cluster.apiServer" },
  "kube-controller-manager": { noun: "ControllerManager", path: "cluster.controllerManager" },
  "kube-scheduler": { noun: "Scheduler", path: "cluster.scheduler" },
} as const;

/** The API server's config files, in the order of their versions in `talos.dev/config-file-version`. */
const files = [
  { noun: "AdmissionControl", id: "admission-control", key: "admissionControl", kind: "KubeAdmissionControlConfig" },
  { noun: "AuditPolicy", id: "audit-policy", key: "auditPolicy", kind: "KubeAuditPolicyConfig" },
  { noun: "Authorization", id: "authorization", key: "authorizationConfig", kind: "KubeAuthorizerConfig" },
] as const;

export const controlPlaneControllers: readonly Controller[] = [
  ...files.map(fileController),
  ...staticComponents.map(configController),
  ...staticComponents.map(finalController),
  { name: "k8s.RenderConfigsStaticPodController", runsOn: isControlPlane, input: anyOutput, run: renderFiles },
  { name: "k8s.ControlPlaneStaticPodController", runsOn: isControlPlane, input: anyOutput, run: writeManifests },
];

function fileController({ noun, id, key, kind }: (typeof files)[number]): Controller {
  const read = (config: ConfigView): Json => {
    const documents = config.ofKind(kind);
    if (documents.length === 0) return config.at(`cluster.apiServer.${key}`) ?? null;
    return noun === "AuditPolicy" ? asObject(documents[0]?.["configuration"]) : documents;
  };
  return {
    name: `k8s.ControlPlane${noun === "Authorization" ? "AuthorizationPolicy" : noun}Controller`,
    runsOn: isControlPlane,
    run: ({ config, put }) => void put(typeOf(noun), { id, spec: { config: read(config) } }),
  };
}

function configController(id: StaticComponent): Controller {
  const { noun, path } = pods[id];
  return {
    name: `k8s.ControlPlane${noun}Controller`,
    runsOn: isControlPlane,
    run: ({ machine, config, put }) => {
      const settings = config.section(`Kube${noun}Config`, path);
      const source = without(settings, "certSANs", "certExtraSANs", ...files.map(({ key }) => key));
      put(typeOf(noun), { id, spec: describeConfig(machine, id), source });
    },
  };
}

function describeConfig(machine: ControlledMachine, pod: StaticComponent): JsonObject {
  const { images, schedulerDisabled } = readComponents(machine);
  const image = images[pod];
  if (pod === "kube-apiserver") return { image, etcdServers: ["https://localhost:2379"], localPort: 6443 };
  return { enabled: pod !== "kube-scheduler" || !schedulerDisabled, image };
}

/** Talos 1.14 merges the flags into a second resource, and builds the pod from that one. */
function finalController(pod: StaticComponent): Controller {
  const type = typeOf(pods[pod].noun);
  return {
    name: `k8s.ControlPlane${pods[pod].noun}FinalController`,
    runsOn: (machine) => isControlPlane(machine) && isAtLeast(machine.profile, "1.14"),
    run: ({ machine, outputs, put }) => {
      const { spec = {}, source } = outputs.get(type, pod) ?? {};
      const error = refuseManagedFlags(pod, asObject(source), machine.profile);
      if (error !== undefined)
        return joinErrors([`error running transform on ${type}("${pod}"): ${wraps[pod]}${error}`]);

      put(type, { id: `final-${pod}`, spec, source });
      return undefined;
    },
  };
}

const wraps = {
  "kube-apiserver": "",
  "kube-controller-manager": "failed to build final args: ",
  "kube-scheduler": "failed to produce final kube-scheduler args: ",
} as const;

/** The scheduler's version is part of the status, so a change to the scheduler also restarts the API server. */
function renderFiles(context: ControllerContext): string | undefined {
  const { outputs, put } = context;
  const scheduler = findConfig(context, "kube-scheduler");
  if (scheduler === undefined) return undefined;

  const error = decodeStrictly(outputs.get(typeOf("AuditPolicy"), "audit-policy")?.spec["config"], auditPolicyShape);
  if (error !== undefined) {
    return `error generating configuration "auditpolicy.yaml" for "kube-apiserver": error unmarshaling audit policy configuration: ${error}`;
  }

  const versions = [...files.map(({ noun, id }) => outputs.get(typeOf(noun), id)?.version), scheduler.version];
  put(configStatuses, { id: "static-pods", spec: { ready: true, version: versions.join("") } });
  return undefined;
}

/** It stops at the first pod that it refuses, so the later pods keep their manifests too. */
function writeManifests(context: ControllerContext): string | undefined {
  const { machine, outputs, put } = context;
  const fileVersion = asText(outputs.get(configStatuses, "static-pods")?.spec["version"]);
  if (fileVersion === "") return undefined;

  for (const pod of staticComponents) {
    const config = findConfig(context, pod);
    if (config === undefined) continue;

    const error = refuseManagedFlags(pod, asObject(config.source), machine.profile);
    if (error !== undefined) return `error updating static pod for "${typeOf(pods[pod].noun)}": ${error}`;
    put(staticPods, { id: pod, spec: describeManifest(pod, config, fileVersion) });
  }
  return undefined;
}

function describeManifest(name: StaticComponent, { spec, source, version }: WrittenOutput, fileVersion: string) {
  const image = asText(spec["image"]);
  const command = [`/usr/local/bin/${name}`, "--profiling=false", ...argumentsOf(asObject(source)["extraArgs"])];
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: "kube-system", ...staticPodMetadata(name, image, { version, fileVersion }) },
    spec: { containers: [{ name, image, command }], hostNetwork: true },
  };
}

function findConfig({ machine, outputs }: ControllerContext, pod: StaticComponent): WrittenOutput | undefined {
  return outputs.get(typeOf(pods[pod].noun), isAtLeast(machine.profile, "1.14") ? `final-${pod}` : pod);
}

function typeOf(noun: string): string {
  return `${noun}Configs.kubernetes.talos.dev`;
}
