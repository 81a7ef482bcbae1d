/** Recognizes the Talos files in a repository. Uses patterns, not a parser, because templates aren't valid YAML. */
import { posix } from "node:path";

/**
 * The kinds of files that can affect a cluster:
 * - `config`: a machine config, a strategic or JSON patch, or Talos documents
 * - `schematic`: an Image Factory schematic
 * - `secrets`: a secrets bundle or a talosconfig
 * - `values`: input for a config or upgrade tool, such as talconfig.yaml or a system-upgrade-controller Plan
 * - `tuppr`: a TalosUpgrade or KubernetesUpgrade object
 * - `job`: a Kubernetes Job that is listed in the settings
 * - `program`: input for a program or script that isn't evaluated. The file's own text doesn't reveal this kind.
 */
export type TalosFileKind = "config" | "schematic" | "secrets" | "values" | "tuppr" | "job" | "program";

export const templateEnding = /\.(j2|jinja2?|tpl|tmpl|tftpl|gotmpl|template|envsubst|in)$/;
const dataEnding = /\.(ya?ml|json|patch)$|(^|\/)talosconfig$/;

export const unrelatedFolder =
  /(^|\/)(\.github|\.forgejo|\.gitea|\.vscode|\.devcontainer|\.renovate|node_modules|testdata|fixtures)\//;
const unrelatedFileName =
  /^(kustomization|ks|helm-?release|helmfile|(oci|helm|git)-?repository|external-?secret|chart|taskfile|(docker-)?compose|package(-lock)?|tsconfig|renovate|mkdocs|talos-chatops|_helpers)\.|^\./i;

/** Checks by path alone whether a file can be a Talos file, so that other files don't have to be read. */
export function mayBeTalosFile(path: string): boolean {
  const hasEnding = dataEnding.test(path) || templateEnding.test(path);
  return hasEnding && !unrelatedFolder.test(path) && !unrelatedFileName.test(posix.basename(path));
}

const documentationPath =
  /\.(md|mdx|rst|adoc|html|png|jpe?g|gif|svg|webp|pdf|drawio|excalidraw)$|(^|\/)(docs?\/|licen[sc]e|\.git\w+$)/i;

/** Checks by path whether a file is documentation, test data, or editor or CI setup, which can't affect a node. */
export function cannotAffectNodes(path: string): boolean {
  return documentationPath.test(path) || unrelatedFolder.test(path);
}

const toolFile = /^(talconfig|talenv|topf)\b/;
/** Matches a secrets bundle by its `trustdinfo`, or a talosconfig by the `endpoints` below its `contexts`. */
const secrets = /^trustdinfo:|"trustdinfo":|^contexts:[^\S\n]*\n(?:\s*\S.*\n){1,4}?\s+endpoints:/im;
const schematic = /^customization:\s*(\{\}|\n)|^overlay:[^\S\n]*\n\s+(image|name):/m;
const tupprUpgrade = /^ {0,2}["']?kind["']?: *["']?(Talos|Kubernetes)Upgrade\b/m;
const controllerPlan = /^apiVersion: *upgrade\.cattle\.io\//m;
const omniTemplate = /^kind: *Cluster\s*\n(?:.*\n){0,20}?talos:/m;

/**
 * Finds out what kind of Talos file this is. Returns undefined for any other file.
 *
 * The tests go from specific to general, because a file can pass several: a talconfig.yaml can contain JSON patches.
 */
export function talosFileKind(path: string, text: string): TalosFileKind | undefined {
  const taskfileSection = /^tasks:/m;
  if (!mayBeTalosFile(path) || taskfileSection.test(text)) return undefined;
  if (tupprUpgrade.test(text)) return "tuppr";

  const name = posix.basename(path);
  if (/^(talsecret|talosconfig)\b/.test(name) || secrets.test(text)) return "secrets";
  if (toolFile.test(name) || omniTemplate.test(text)) return "values";
  if (controllerPlan.test(text) && /talos/i.test(text)) return "values";
  if (isConfig(path, text)) return "config";
  if (schematic.test(text)) return "schematic";
  return isAmongTalosFiles(path, text) ? "values" : undefined;
}

const talosDocument = /^apiVersion: *["']?v1alpha1["']?\s*(#.*)?$/m;
const jsonPatch = /\bpath["']?: *["']?\/(machine|cluster)(\/|["']|\s*$)/m;
const machineOrClusterSection = /^\{?\s{0,4}"(machine|cluster)": *\{|^(machine|cluster):/m;

/** Keys below `machine` or `cluster` that Helm values with such a section are unlikely to have. */
const talosKey =
  /\b(kubelet|install|sysctls|certSANs|nodeLabels|registries|nameservers|interfaces|apiServer|controllerManager|controlPlane|inlineManifests|extraManifests|allowSchedulingOn\w+|(pod|service|advertised)Subnets|cni)["']?:/;
/** Matches other Talos keys, but only directly below a section, because they are common words elsewhere. */
const clusterKey =
  /^ {1,4}(adminKubeconfig|clusterName|coreDNS|discovery|etcd|externalCloudProvider|network|proxy|scheduler):/m;
const otherTopKey = /^(?!(machine|cluster|version|debug|persist):)[A-Za-z][\w-]*:/m;

function isConfig(path: string, text: string): boolean {
  if (talosDocument.test(text)) return true;
  const isManifest = /^apiVersion:/m.test(text);
  if (jsonPatch.test(text) && !isManifest) return true;
  if (!machineOrClusterSection.test(text) || isHelmValues(path)) return false;

  // With other top-level keys, more evidence is needed. They don't rule a patch out, because they may be misspellings.
  const mayHaveOtherKeys = otherTopKey.test(text) || path.endsWith(".json"); // `otherTopKey` can't read JSON
  const suggestsTalos = /talos|patch/i.test(path) || /^machine:/m.test(text);
  if (mayHaveOtherKeys) return suggestsTalos && talosKey.test(text);
  return suggestsTalos || talosKey.test(text) || clusterKey.test(text);
}

function isHelmValues(path: string): boolean {
  return /(^|[-_.])values[-_.]/.test(posix.basename(path)) || /(^|\/)(helm|charts?|values)\//.test(path);
}

/** Recognizes variable files, node lists and partial templates by their location in a Talos folder. */
function isAmongTalosFiles(path: string, text: string): boolean {
  // For example, `talos/versions.yaml` or `talos-prod/nodes/rack1/m01.yaml`.
  const isInFolder = /(^|\/)talos([-_][\w-]+)?\/((nodes?|patches|vars|inventory)\/(.+\/)?)?[^/]+$/i.test(path);
  const isForOtherTool = /^(apiVersion|releases|repositories):|^- +(name|hosts):/m.test(text);
  const isYaml = /\.ya?ml(\.|$)/.test(path) && /^ *[\w"'-].*:/m.test(text);
  const isAppFolder = /(^|\/)(apps|charts?|\.taskfiles)\//.test(path);
  // In a Talos folder, a file that is named just `values.yaml` isn't taken for Helm's.
  const isForHelm = isHelmValues(path) && !posix.basename(path).startsWith("values.");
  return isInFolder && isYaml && !isForOtherTool && !isAppFolder && !isForHelm;
}
