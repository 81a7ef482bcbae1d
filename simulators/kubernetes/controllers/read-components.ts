/** Reads Kubernetes images and arguments from a machine config. */
import { z } from "zod";
import { type ConfigView, viewConfig } from "../../config-view.ts";
import { asObject, type Json } from "../objects/json.ts";
import type { MachineView } from "./machine-view.ts";
import type { StaticComponent } from "./static-components.ts";

export interface KubernetesComponents {
  readonly images: Readonly<Record<StaticComponent | "kubelet" | "kube-proxy", string>>;
  /** Extra arguments, such as `--feature-gates=…`. */
  readonly arguments: Readonly<Record<StaticComponent | "kubelet", readonly string[]>>;
  readonly maxPods: number;
  readonly cniDisabled: boolean;
  readonly proxyDisabled: boolean;
  readonly schedulerDisabled: boolean;
}

/** Go decodes unquoted numbers and booleans into strings. */
const argument = z.union([z.string(), z.number(), z.boolean()]);
const extraArguments = z.record(z.string(), z.union([argument, z.array(argument)])).nullish();
const image = z.looseObject({ image: z.string().optional(), extraArgs: extraArguments }).nullish();

const legacySchema = z.looseObject({
  machine: z
    .looseObject({
      kubelet: image,
      controlPlane: z
        .looseObject({ scheduler: z.looseObject({ disabled: z.boolean().nullish() }).nullish() })
        .nullish(),
    })
    .nullish(),
  cluster: z
    .looseObject({
      network: z.looseObject({ cni: z.looseObject({ name: z.string().nullish() }).nullish() }).nullish(),
      apiServer: image,
      controllerManager: image,
      scheduler: image,
      proxy: z.looseObject({ image: z.string().optional(), disabled: z.boolean().optional() }).nullish(),
    })
    .nullish(),
});

const documentSchema = z.looseObject({ kind: z.string(), image: z.string().optional() });

const known = new WeakMap<Uint8Array, Map<string, KubernetesComponents>>();

/** Cached for each config and version. */
export function readComponents({ activeConfig = noConfig, profile }: MachineView): KubernetesComponents {
  const versions = known.get(activeConfig) ?? new Map<string, KubernetesComponents>();
  known.set(activeConfig, versions);
  const components = versions.get(profile.kubernetes) ?? parseComponents(activeConfig, profile);
  versions.set(profile.kubernetes, components);
  return components;
}

const noConfig = new Uint8Array();

function parseComponents(config: Uint8Array, profile: MachineView["profile"]): KubernetesComponents {
  const view = viewConfig(config);
  const { documents } = view;
  const legacy = documents
    .map((document) => legacySchema.safeParse(document).data)
    .find((document) => document?.machine ?? document?.cluster);
  const extra = new Map(documents.flatMap((document) => namedImage(document)));
  const { machine, cluster } = legacy ?? {};
  const choose = (kind: string, configured: string | undefined, repository: string) =>
    extra.get(kind) ?? configured ?? `${repository}:${profile.kubernetes}`;
  return {
    images: {
      "kube-apiserver": choose("KubeAPIServerConfig", cluster?.apiServer?.image, "registry.k8s.io/kube-apiserver"),
      "kube-controller-manager": choose(
        "KubeControllerManagerConfig",
        cluster?.controllerManager?.image,
        "registry.k8s.io/kube-controller-manager",
      ),
      "kube-scheduler": choose("KubeSchedulerConfig", cluster?.scheduler?.image, "registry.k8s.io/kube-scheduler"),
      "kube-proxy": choose("KubeProxyConfig", cluster?.proxy?.image, "registry.k8s.io/kube-proxy"),
      kubelet: choose("KubeletConfig", machine?.kubelet?.image, "ghcr.io/siderolabs/kubelet"),
    },
    arguments: {
      "kube-apiserver": argumentsOf(cluster?.apiServer?.extraArgs),
      "kube-controller-manager": argumentsOf(cluster?.controllerManager?.extraArgs),
      "kube-scheduler": argumentsOf(cluster?.scheduler?.extraArgs),
      kubelet: argumentsOf(view.section("KubeletConfig", "machine.kubelet")["extraArgs"]),
    },
    maxPods: readMaxPods(view),
    cniDisabled: cluster?.network?.cni?.name === "none",
    proxyDisabled: cluster?.proxy?.disabled ?? false,
    schedulerDisabled: machine?.controlPlane?.scheduler?.disabled ?? false,
  };
}

const defaultMaxPods = 110;

function readMaxPods(view: ConfigView): number {
  const { config, extraConfig, extraArgs } = view.section("KubeletConfig", "machine.kubelet");
  return Number(asObject(extraArgs)["max-pods"] ?? asObject(config ?? extraConfig)["maxPods"]) || defaultMaxPods;
}

/** Turns `extraArgs` into flags. */
export function argumentsOf(given: Json | undefined): readonly string[] {
  return Object.entries(asObject(given)).flatMap(([name, values]) =>
    [values].flat().map((value) => `--${name}=${value}`),
  );
}

/** Since Talos 1.14 a component may have a document of its own, which wins. */
function namedImage(document: unknown): readonly (readonly [string, string])[] {
  const { data } = documentSchema.safeParse(document);
  return data?.image === undefined ? [] : [[data.kind, data.image]];
}

/** Extracts `v1.34.1` from `registry.k8s.io/kube-apiserver:v1.34.1@sha256:…`. Drops a kubelet suffix such as `-fat`. */
export function versionOfImage(reference: string): string {
  const tag = /:([^:/@]+)(@.*)?$/.exec(reference)?.[1] ?? "";
  return tag.replace(/-(fat|slim)$/, "");
}
