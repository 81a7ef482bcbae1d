import { createNameFinder } from "../diff/redaction/create-name-finder.ts";
import type { Redactor } from "../diff/redaction/create-redactor.ts";
import { placeholder } from "../diff/redaction/placeholders.ts";
import { redactData, type SafeText } from "../diff/redaction/redact-data.ts";
import type { ClusterObservation } from "./observation.ts";
import { listHostnames, listObservedObjects, listPods } from "./observed-names.ts";

/**
 * Returns a function that hides the names from the cluster, such as pod names, that contain a secret or are suspect.
 * The names of the nodes in the settings stay visible.
 */
export function createNameRedactor(observation: ClusterObservation, redactor: Redactor): <Data>(data: Data) => Data {
  // Checking the names of 5,000 pods takes 100 ms, and most plans have no text that could contain one.
  let hideNames: ((text: string) => string) | undefined;
  const redactText = (text: string) => {
    // A single word is a key, a state or a code, such as `node` or `node_not_ready`, even if a pod has the same name.
    if (/^[a-z_]+$/i.test(text)) return text;

    hideNames ??= createNameHider(observation, redactor);
    return hideNames(text);
  };
  return <Data>(data: Data) => redactData(data, (text) => redactText(text) as SafeText) as Data;
}

function createNameHider(observation: ClusterObservation, redactor: Redactor): (text: string) => string {
  // A hint selects a blocked pod by its labels.
  const labels = listPods(observation).flatMap((pod) => Object.entries(pod.labels).flat());
  const hostnames = [...listHostnames(observation), ...redactor.secretHostnames];
  const names = new Set([...hostnames, ...listObservedObjects(observation), ...labels]);
  const suspectNames = new Set(observation.suspectNames);
  const hide = (name: string) => (suspectNames.has(name) ? placeholder() : redactor.liveText(name));
  const secretNames = [...names].filter((name) => hide(name) !== name);
  if (secretNames.length === 0) return (text) => text;

  const nodeNames = new Set(observation.nodes.map(({ node }) => node.name));
  const findNames = createNameFinder([...secretNames, ...nodeNames]);
  return (text) => {
    const found = findNames(text).filter(({ value }) => !nodeNames.has(value));
    return found.reduceRight(
      (rest, { start, end, value }) => rest.slice(0, start) + hide(value) + rest.slice(end),
      text,
    );
  };
}
