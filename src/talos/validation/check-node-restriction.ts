/**
 * Talos updates a worker's Node in a single request with the kubelet's credentials, so one forbidden label or taint
 * blocks all others. See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/node_apply.go, and
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction
 */
import type { ConfigValue } from "./config-value.ts";

const code = "worker_restricted";
const consequence = "If the Node doesn't already have it, Talos can't set any of its labels, annotations or taints";

/** Reports labels and taints that a worker may not set. They are warnings, because an admin may have set them. */
export function checkNodeRestriction(documents: readonly ConfigValue[]): void {
  // Finds a setting in both of its forms: below `machine` in the root document, and in the document of this kind.
  const find = (rootPattern: string, kind: string, pattern: string) =>
    documents.flatMap((document) => {
      if (document.kind === "v1alpha1") return document.all(`machine.${rootPattern}`);
      return document.kind === kind ? document.all(pattern) : [];
    });
  if (find("kubelet.skipNodeRegistration", "KubeNodeConfig", "skipNodeRegistration").some(({ flag }) => flag)) return;

  for (const label of find("nodeLabels", "KubeNodeConfig", "labels").flatMap(({ children }) => children)) {
    if (mayKubeletSet(label.key)) continue;
    const hint = "Remove it, and set it with `kubectl label node`. Or use a name outside kubernetes.io and k8s.io.";
    label.warn(code, `is a label that a worker may not set. ${consequence}`, hint);
  }

  const [taintsFlag] = find(
    "kubelet.extraArgs.register-with-taints",
    "KubeletConfig",
    "extraArgs.register-with-taints",
  );
  const taintsInConfig = find("kubelet.extraConfig.registerWithTaints", "KubeletConfig", "config.registerWithTaints");
  for (const taint of find("nodeTaints.*", "KubeNodeConfig", "taints.*")) {
    // From 1.14 on, Talos adds the taints to registerWithTaints, unless the flag is set.
    // See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/kubelet_spec.go.
    const isAddedByTalos = taintsFlag === undefined && taint.has("registers-with-taints");
    const isAddedByUser = [taintsFlag, ...taintsInConfig].some((list) => list && mayContainTaint(taint.key, list));
    if (isAddedByTalos || isAddedByUser) continue;

    const hint =
      "Add it to registerWithTaints in the kubelet's config. If the node has joined already, also run `kubectl taint node`.";
    taint.warn(code, `is a taint, which a worker may set only when it joins. ${consequence}`, hint);
  }
}

const reservedLabel = /^([^/]*\.)?(kubernetes|k8s)\.io\//;
/** The reserved labels that a kubelet may set anyway. */
const kubeletLabels = [
  /^([^/]*\.)?(kubelet|node)\.kubernetes\.io\//,
  /^kubernetes\.io\/(arch|hostname|os)$/,
  /^beta\.kubernetes\.io\/(arch|instance-type|os)$/,
  /^(failure-domain\.beta|topology)\.kubernetes\.io\/(region|zone)$/,
];

function mayKubeletSet(label: string): boolean {
  return !reservedLabel.test(label) || kubeletLabels.some((pattern) => pattern.test(label));
}

/**
 * Checks whether `[{ key: a }]` or `a=b:NoSchedule,c:NoExecute` contains a taint key. A secret is assumed to match.
 * Only the key matters, because Talos doesn't change a taint that it doesn't own (`ApplyTaints` in node_apply.go).
 */
function mayContainTaint(key: string, taints: ConfigValue): boolean {
  const texts = [taints, ...taints.all("*", "*.key")];
  return texts.some(({ isSecret, text }) => isSecret || text.split(",").some((one) => one.split(/[=:]/)[0] === key));
}
