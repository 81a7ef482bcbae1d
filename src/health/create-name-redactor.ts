import { createNameFinder } from "../diff/redaction/create-name-finder.ts";
import type { Redactor } from "../diff/redaction/create-redactor.ts";
import { redactData, type SafeText } from "../diff/redaction/redact-data.ts";
import { upgradersIn } from "./gates/gate-upgraders.ts";
import type { ClusterObservation } from "./observation.ts";

/**
 * Returns a function that hides the names from the cluster, such as pod names, that contain a secret.
 * The names of the nodes in the settings stay visible.
 */
export function createNameRedactor(observation: ClusterObservation, redactor: Redactor): <Data>(data: Data) => Data {
  const names = new Set([...liveNames(observation), ...redactor.secretHostnames]);
  const secretNames = [...names].filter((name) => redactor.liveText(name) !== name);
  if (secretNames.length === 0) return (data) => data;

  const nodeNames = new Set(observation.nodes.map(({ node }) => node.name));
  const findNames = createNameFinder([...secretNames, ...nodeNames]);
  const redactText = (text: string) => {
    // A single word is a key, a state or a code, such as `node` or `node_not_ready`, even if a pod has the same name.
    if (/^[a-z_]+$/i.test(text)) return text;

    const found = findNames(text).filter(({ value }) => !nodeNames.has(value));
    return found.reduceRight(
      (rest, { start, end, value }) => rest.slice(0, start) + redactor.liveText(value) + rest.slice(end),
      text,
    );
  };
  return <Data>(data: Data) => redactData(data, (text) => redactText(text) as SafeText) as Data;
}

function liveNames(observation: ClusterObservation): readonly string[] {
  const { nodes, kubernetes } = observation;
  const machines = nodes.flatMap(({ reading }) => (reading.kind === "read" ? [reading.facts] : []));
  const members = machines.flatMap(({ etcd }) => etcd?.members ?? []);
  const { pods = [], budgets = [], nodes: kubernetesNodes = [] } = kubernetes.kind === "read" ? kubernetes.facts : {};

  return [
    ...[...machines, ...members].map(({ hostname }) => hostname),
    ...machines.flatMap(({ kubernetesName }) => kubernetesName ?? []),
    ...kubernetesNodes.map(({ name }) => name),
    ...[...pods, ...budgets].flatMap(({ namespace, name }) => [namespace, name]),
    ...pods.flatMap(({ ownerName }) => ownerName ?? []),
    ...pods.flatMap(({ claims = [] }) => claims),
    ...upgradersIn(observation).flatMap(({ namespace = [], name, upgradingNodes }) =>
      [namespace, name, upgradingNodes].flat(),
    ),
    // A hint selects a blocked pod by its labels.
    ...pods.flatMap(({ labels }) => Object.entries(labels).flat()),
  ];
}
