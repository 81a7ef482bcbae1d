/** Interprets the custom resources of tuppr and system-upgrade-controller, based on those controllers' source code. */

import type { V1LabelSelector, V1ObjectMeta } from "@kubernetes/client-node";
import type { LabelSelector, Upgrader } from "../../../health/observation.ts";
import type { Product } from "../../../shared/errors.ts";
import { readSelector } from "./read-selector.ts";

export interface UpgraderCrd extends Pick<Upgrader, "tool" | "kind"> {
  readonly path: string;
  /** The Job labels that hold the name of the custom resource and of the target node. */
  readonly jobLabels: { readonly object: string; readonly node: string };
  read(object: UpgraderObject): DeclaredUpgrade;
}

/** The upgrade that a custom resource describes. It only takes effect while a controller is running. */
interface DeclaredUpgrade
  extends Pick<Upgrader, "product" | "version" | "selector" | "isUpgrading" | "upgradingNodes"> {
  readonly isSuspended: boolean;
}

/** The fields that we read of all three kinds. */
export interface UpgraderObject {
  readonly metadata?: V1ObjectMeta;
  readonly spec?: {
    readonly nodeSelector?: V1LabelSelector;
    readonly talos?: { readonly version?: string };
    readonly kubernetes?: { readonly version?: string };
    readonly version?: string;
    readonly upgrade?: { readonly image?: string; readonly command?: string[]; readonly args?: string[] };
  };
  readonly status?: {
    readonly phase?: string;
    readonly currentNode?: string;
    readonly currentNodes?: readonly string[];
    readonly rebootingNodes?: readonly { readonly nodeName: string }[];
    readonly latestVersion?: string;
    readonly applying?: readonly string[];
  };
}

const tuppr = {
  tool: "tuppr",
  jobLabels: { object: "app.kubernetes.io/instance", node: "tuppr.home-operations.com/target-node" },
} as const;

export const upgraderKinds: readonly UpgraderCrd[] = [
  {
    ...tuppr,
    kind: "TalosUpgrade",
    path: "/apis/tuppr.home-operations.com/v1alpha1/talosupgrades",
    read: (object) => readTuppr(object, "Talos", object.spec?.talos?.version),
  },
  {
    ...tuppr,
    kind: "KubernetesUpgrade",
    path: "/apis/tuppr.home-operations.com/v1alpha1/kubernetesupgrades",
    read: (object) => readTuppr(object, "Kubernetes", object.spec?.kubernetes?.version),
  },
  {
    tool: "system-upgrade-controller",
    kind: "Plan",
    path: "/apis/upgrade.cattle.io/v1/plans",
    jobLabels: { object: "upgrade.cattle.io/plan", node: "upgrade.cattle.io/node" },
    read: readPlan,
  },
];

/** The phases in which tuppr is idle. In others, such as `HealthChecking`, a node is down or about to go down. */
const idlePhases: ReadonlySet<string> = new Set(["", "Pending", "MaintenanceWindow", "Completed", "Failed"]);

function readTuppr(
  { metadata, spec, status = {} }: UpgraderObject,
  product: Product,
  version?: string,
): DeclaredUpgrade {
  const { phase = "", currentNode, currentNodes = [], rebootingNodes = [] } = status;
  const isUpgrading = !idlePhases.has(phase);
  const upgradingNodes = [currentNode || [], currentNodes, rebootingNodes.map(({ nodeName }) => nodeName)].flat();
  return {
    product,
    version,
    selector: readSelector(spec?.nodeSelector ?? {}),
    // tuppr ignores the annotation's value, so `false` suspends it too.
    isSuspended: metadata?.annotations?.["tuppr.home-operations.com/suspend"] !== undefined,
    isUpgrading,
    upgradingNodes: isUpgrading ? upgradingNodes : [],
  };
}

function readPlan({ metadata, spec = {}, status = {} }: UpgraderObject): DeclaredUpgrade {
  const version = spec.version || status.latestVersion;
  return {
    product: findProduct(spec.upgrade),
    version,
    selector: spec.nodeSelector && selectForPlan(readSelector(spec.nodeSelector), metadata?.name, version),
    isSuspended: false,
    isUpgrading: Boolean(status.applying?.length),
    upgradingNodes: status.applying ?? [],
  };
}

/** Guesses what a Plan upgrades from its container. Plans for Talos run talosctl or the Talos Node Updater, `tnu`. */
function findProduct({ image = "", command = [], args = [] }: NonNullable<UpgraderObject["spec"]>["upgrade"] = {}) {
  const text = [image, ...command, ...args].join(" ");
  if (/\bupgrade-k8s\b/.test(text)) return "Kubernetes";

  const upgradesTalos = /\btnu\b/.test(image) || (/talos/i.test(text) && /upgrade/i.test(text));
  return upgradesTalos ? "Talos" : undefined;
}

/**
 * Returns a selector for the nodes that a Plan manages, including nodes that are already up to date.
 *
 * Many Plans exclude nodes that are labeled with the Plan's version, so that condition is dropped. Nodes that have
 * opted out with the `disabled` label are excluded.
 */
function selectForPlan({ matchLabels, matchExpressions }: LabelSelector, name = "", version = ""): LabelSelector {
  const withoutVersionCondition = matchExpressions.filter(
    ({ operator, values }) => operator !== "NotIn" || !values.includes(version),
  );
  const enabled = { key: `plan.upgrade.cattle.io/${name}`, operator: "NotIn", values: ["disabled"] } as const;
  return { matchLabels, matchExpressions: [...withoutVersionCondition, enabled] };
}
