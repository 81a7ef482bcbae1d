/** The manifests that a control plane node downloads. It only reports them as applied, and creates no objects. */
import { type ConfigView, isMissing, objectsIn, textsIn } from "../../config-view.ts";
import { bootstrapManifests } from "../../kubernetes/bootstrap-manifests.ts";
import { readComponents } from "../../kubernetes/controllers/read-components.ts";
import { asText } from "../../kubernetes/objects/json.ts";
import { type Controller, isControlPlane, joinErrors } from "./controller.ts";

export const manifestControllers: readonly Controller[] = [
  {
    name: "k8s.ControlPlaneExtraManifestsController",
    runsOn: isControlPlane,
    run: ({ config, put }) => {
      const spec = { extraManifests: listManifests(config) };
      put("ExtraManifestsConfigs.kubernetes.talos.dev", { id: "extra-manifests", spec });
    },
  },
  {
    name: "k8s.ExtraManifestController",
    runsOn: isControlPlane,
    run: ({ config }) => {
      const missing = listManifests(config).filter(({ url }) => isMissing(url));
      return joinErrors(missing.map(({ url }) => `error downloading "${url}": bad response code: 404`));
    },
  },
  {
    name: "k8s.ManifestApplyController",
    runsOn: isControlPlane,
    run: ({ machine, config, put }) => {
      const own = bootstrapManifests(readComponents(machine)).map(({ name }) => name);
      const extra = listManifests(config).filter(({ url }) => !isMissing(url));
      const manifestsApplied = [...own, ...extra.map(({ priority, name }) => `${priority}-${name}`)].toSorted();
      put("ManifestStatuses.kubernetes.talos.dev", { id: "manifests", spec: { manifestsApplied } });
    },
  },
];

function listManifests(config: ConfigView) {
  const urlsAt = (path: string, priority: string) =>
    textsIn(config.at(path)).map((url) => ({ name: url, url, priority, inlineManifest: "" }));
  const named = [
    ...objectsIn(config.at("cluster.inlineManifests")),
    ...config.ofKind("KubeExternalManifestConfig", "KubeInlineManifestConfig"),
  ];
  return [
    ...urlsAt("cluster.network.cni.urls", "05"),
    ...urlsAt("cluster.externalCloudProvider.manifests", "30"),
    ...urlsAt("cluster.extraManifests", "99"),
    ...named.map(({ name, url, contents, manifest }) => ({
      name: asText(name),
      url: asText(url),
      priority: "99",
      inlineManifest: asText(contents ?? manifest),
    })),
  ];
}
