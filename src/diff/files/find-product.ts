/** Guesses from the surrounding text, in any language, whether a version number belongs to Talos or Kubernetes. */

import type { Product } from "../../shared/errors.ts";

/** The text around one version number. */
export interface VersionContext {
  /** The text before the number on the same line. */
  readonly before: string;
  /** The end of `before`, from the previous version number on. */
  readonly label: string;
  /** The nearby comments, which may contain a Renovate annotation. */
  readonly comments: readonly (string | undefined)[];
  /** The opening lines of the enclosing blocks, innermost first. */
  readonly parents: readonly string[];
}

/** A download of talosctl, or an image of tools such as `alpine/k8s`. The nodes' images have other names. */
const otherImage = /siderolabs\/talos|\/(talos|kubernetes|k8s|kube):$/;
const componentImage = /\/kube-(controller-manager|scheduler|proxy):$/;
const kubernetesWord = /^(kubernetes|k8s|kube|kubelet|apiserver)$/;
/** Captures `siderolabs/talos` in `# renovate: datasource=docker depName=siderolabs/talos`. */
const renovateDependency = /renovate:.{0,300}?\b(?:depName|github-releases)=(\S+)/;

/**
 * Finds a version's product from its own line, then from a Renovate comment, then from the enclosing keys.
 *
 * The *subject* of a name decides, which is its last word that isn't filler. The subject of `talos_version` is `talos`,
 * but that of `talos_ccm_version` is `ccm`.
 */
export function findProduct(context: VersionContext): Product | undefined {
  const { label, comments, parents } = context;
  if (otherImage.test(label)) return undefined;
  if (componentImage.test(label)) return "Kubernetes";

  const dependencies = comments.flatMap((text = "") => renovateDependency.exec(text)?.[1] ?? []);
  const blocks = isPackageVersion(context) ? [] : parents;
  const nearbySubjects = [...dependencies.map(subjectOf), ...blocks.map(subjectOfBlock)];
  const word = subjectOfLine(context) ?? nearbySubjects.find(Boolean) ?? "";

  const isTalosInstaller = word === "installer" && /talos|siderolabs/i.test(label + dependencies.join());
  if (word === "talos" || isTalosInstaller) return "Talos";
  return kubernetesWord.test(word) ? "Kubernetes" : undefined;
}

/** Matches the text before a number that starts a value, rather than ending an image, a URL or an option. */
const startsValue = /(["'`(,]|:[-=]|\becho) *$/;
/** Matches the text before a number that is only compared, as in `if version >= "`. */
const comparison = /([<>]=?|[=!]=) *["']$/;

/**
 * Finds the word on a version's own line that says whose version it is.
 *
 * If the number is assigned to a name, that name decides, whatever expression stands between them. So
 * `talos_version = coalesce(var.override, "v1.13.8")` gives `talos`. Otherwise the words right before the number
 * decide, so `image: ghcr.io/siderolabs/kubelet:v1.34.3` gives `kubelet`.
 */
function subjectOfLine({ before, label }: VersionContext): string | undefined {
  const assignments = startsValue.test(before) && !comparison.test(before) ? listOpenAssignments(before) : [];
  const [innermost] = assignments;
  if (innermost === undefined) return subjectOf(label);

  const withSubject = assignments.find(({ name }) => subjectOf(name));
  if (withSubject !== undefined) {
    const { name } = withSubject;
    if (isVersionName(name)) return subjectOf(name);
    // A bare product name can enclose other versions, so it only decides as the innermost name: `talos = "`.
    if (withSubject === innermost && isProductName(name)) return subjectOf(name);
    return subjectOf(label);
  }
  if (!/version|default|value/i.test(innermost.name)) return subjectOf(label);

  // A name such as `default` identifies no product, but a variable in the expression might. Otherwise use the text
  // before the outermost assignment, as in `variable "talos_version" { default = "`.
  const namesInExpression = before.slice(innermost.start).match(/[\w.-]+/g);
  const variable = namesInExpression?.findLast((name) => isVersionName(name) || isProductName(name));
  const outermost = assignments.at(-1);
  return subjectOf(variable ?? before.slice(0, outermost?.start));
}

/** Returns the subject of a block's opening line, which can also be a call such as `talos_version = coalesce(`. */
function subjectOfBlock(line: string): string | undefined {
  const name = listOpenAssignments(line).find(({ name }) => subjectOf(name))?.name ?? "";
  return subjectOf(isVersionName(name) ? name : line);
}

/**
 * Checks whether the number is a container's `tag`, or the version of a module, provider or chart.
 * Such a version belongs to the package, even if the package is named after Talos or Kubernetes.
 */
function isPackageVersion({ label, parents }: VersionContext): boolean {
  const isPackage = /^\s*tag:/.test(label) || /^\s*(module|provider|resource "helm_release") +"/.test(parents[0] ?? "");
  return isPackage || parents.some((line) => line.includes("required_providers"));
}

interface Assignment {
  readonly name: string;
  /** Where the name starts in its line. */
  readonly start: number;
}

/** `DEBUG=1 ` before a shell command. It is only matched to be skipped, because its assignment ends at the space. */
const commandVariable = String.raw`\b[A-Z_]+="?\$?(?:\w+|\{\w+\})"? +(?!or\b)`;
/** A whole name, which may be quoted. `${name:=` doesn't count, because it only gives an expression its default. */
const assignedName = String.raw`(?<![\w.-]|\$\{)(?<name>[\w.-]+)["']?`;
/** `=`, `:=` or `?=` after an optional type, but not `==`, `=>` or `=~`. */
const equalsSign = String.raw`(?:: *\w+)? *[:?]?=(?![=>~])`;
/** The colon after a key in YAML or JSON. */
const keyColon = String.raw`:(?=[\s"'])`;
const assignment = `${assignedName}(?:${equalsSign}|${keyColon})`;
const token = new RegExp(`${commandVariable}|${assignment}|[()[\\]{},;]`, "g");

/** Lists the assignments that are unfinished at the end of the text, innermost first: `c`, `a` for `a = f(b=1, c=`. */
function listOpenAssignments(text: string): readonly Assignment[] {
  const byDepth: Assignment[][] = [[]];
  for (const { 0: found, groups: { name } = {}, index } of text.matchAll(token)) {
    if (name !== undefined) byDepth.at(-1)?.push({ name, start: index });
    else if ("([{".includes(found)) byDepth.push([]);
    else if (")]}".includes(found) && byDepth.length > 1) byDepth.pop();
    else if (",;".includes(found)) byDepth.at(-1)?.splice(0);
  }
  return byDepth.flat().reverse();
}

/** Checks whether a name says whose version it holds, such as `cilium_version`. */
function isVersionName(name: string): boolean {
  return /version/i.test(name) && subjectOf(name) !== undefined;
}

function isProductName(name: string): boolean {
  const subject = subjectOf(name) ?? "";
  return subject === "talos" || kubernetesWord.test(subject);
}

/** Words in a name or an image that don't say which product it is about. */
const fillerWords = new Set([
  ...["v", "ver", "version", "release", "tag", "default", "value", "image", "name", "linux", "os"],
  ...["target", "desired", "initial", "update", "upgrade", "to"],
  ...["string", "object", "optional", "var", "variable", "const", "local", "export", "env", "readonly"],
  ...["secureboot", "metal", "nocloud", "schematic", "id", "factory", "dev"],
]);
const schematicId = /^[0-9a-f]{64}$/;

/** `${…}`, `{{…}}` or `$(…)` */
const interpolation = /\$\{[^}]{0,200}\}|\{\{[^}]{0,200}\}\}|\$\([^)]{0,200}\)/g;
const camelCaseBoundary = /([a-z])([A-Z])/g;

/** Returns the last word that isn't filler: `ccm` for `talos_ccm_version`. */
function subjectOf(text: string): string | undefined {
  const spaced = text.replace(interpolation, "").replace(camelCaseBoundary, "$1 $2");
  const words = spaced.toLowerCase().match(/[a-z\d]+/g) ?? [];
  return words.findLast((word) => !fillerWords.has(word) && !schematicId.test(word));
}
