import { UserError } from "../../../shared/errors.ts";
import { type ConfigNode, type Origin, scalarAt } from "../../../talos/tree/config-node.ts";
import { refusal } from "../../config/remarks.ts";
import { renderGoTemplate } from "../../templates/go/render-go-template.ts";
import { type GoValue, Placeholder, Struct } from "../../templates/go/values.ts";
import { type TalhelperNode, withNodeValues } from "./read-node.ts";
import type { Talconfig } from "./talconfig.ts";
import { hasMark } from "./variables.ts";

/** Matches a template action that only prints a field, a string or an environment variable. */
const simpleAction = /\{\{-?\s*(\.[.\w]+|(env\s+)?"[^"]*"|`[^`]*`)\s*-?\}\}/g;
/** Matches an action that contains a mark: the token for an unresolved variable (see variables.ts). */
const actionWithMark = /\{\{(?:(?!\}\}).)*\uE000/;
/** Matches the name in `env "NAME"`. */
const envCallName = /(?<=\benv\s{1,9}")\w+(?=")/g;

/** Checks whether a text has a template action. 1Password's `{{ op://… }}` is a secret reference instead. */
export const hasAction = (text: string): boolean => /\{\{(?! *op:\/\/)/.test(text);

/**
 * Renders the Go template actions in a text, and returns the origin of each line.
 *
 * In talhelper, templates can read the whole config. Here, they can only read the fields in `templateData`.
 */
export function renderActions(source: string, { file, line = 1 }: Origin, node: TalhelperNode, talconfig: Talconfig) {
  const { variables } = talconfig;
  const originOfLine = (lineInSource = 1) => ({ file, line: line + lineInSource - 1 });
  const firstActionLine = source.slice(0, source.indexOf("{{")).split("\n").length;
  const place = { origin: originOfLine(firstActionLine) };
  const unsupported = (reason: string, origin = place.origin) =>
    refusal({ origin }, `Cannot render this template (${reason})`, "Write its result instead.");

  // A template that does more than print needs the actual values instead of marks.
  const needsValues = source.replace(simpleAction, "").includes("{{");
  const resolveIfNeeded = (text: string) =>
    needsValues ? variables.withPlainValues(withNodeValues(text, node, talconfig)) : text;
  const toValue = (text: string) =>
    hasMark(resolveIfNeeded(text)) ? new Placeholder(resolveIfNeeded(text)) : resolveIfNeeded(text);
  const text = resolveIfNeeded(source);
  if (needsValues && actionWithMark.test(text)) throw unsupported("it uses a secret in an expression");
  if (needsValues) talconfig.computedTemplates.push(place);

  const names = text.match(envCallName) ?? [];
  const environment = new Map(names.map((name) => [name, toValue(variables.markOne(name, place.origin))]));
  try {
    const rendered = renderGoTemplate(text, { file, data: templateData(node, talconfig, toValue), environment });
    return { text: rendered.text, origins: rendered.origins.map((origin) => origin && originOfLine(origin.line)) };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message } = error.cause instanceof Error ? error.cause : error;
    throw unsupported(message, originOfLine(error.location?.line));
  }
}

function templateData(node: TalhelperNode, { root }: Talconfig, toValue: (text: string) => GoValue): Struct {
  const at = (map: ConfigNode, key: string) => toValue(scalarAt(map, key)?.text ?? "");
  return new Struct({
    MachineConfig: new Struct({
      MachineType: node.role,
      MachineInstall: new Struct({ InstallImage: toValue(node.image), InstallDisk: at(node.fields, "installDisk") }),
      MachineNetwork: new Struct({ NetworkHostname: at(node.fields, "hostname") }),
    }),
    ClusterConfig: new Struct({
      ClusterName: at(root, "clusterName"),
      ControlPlane: new Struct({ Endpoint: at(root, "endpoint") }),
    }),
  });
}
