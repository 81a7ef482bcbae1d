import { staticPods } from "../controllers/control-plane-controllers.ts";
import type { WrittenOutput } from "../controllers/outputs.ts";
import type { Machine } from "../state/machine.ts";
import { encodeProtoSpec, encodeYamlSpec } from "./encode-spec.ts";
import type { ResourceDescription } from "./resource-store.ts";
import { resourceTypes } from "./resource-types.ts";
import { type FilledType, filledTypes } from "./spec-shapes.ts";

const described = new WeakMap<WrittenOutput, ResourceDescription>();

/** Encodes what the controllers have written. A type without a shape has its spec only as YAML. */
export function describeOutputs(machine: Machine, type: string): readonly ResourceDescription[] {
  const namespace = resourceTypes(machine.profile).get(type.toLowerCase())?.namespace ?? "";
  const isHidden = ({ id }: WrittenOutput) => type === staticPods && machine.broken.isAbsent(id);

  const outputs = machine.controllers.outputs.list(type).filter((output) => !isHidden(output));
  return outputs.map((output) => {
    const description = described.get(output) ?? describeOutput(namespace, type, output);
    described.set(output, description);
    return description;
  });
}

function describeOutput(namespace: string, type: string, output: WrittenOutput): ResourceDescription {
  const { id, owner, version, created, updated, spec } = output;
  const types: Readonly<Record<string, FilledType>> = filledTypes;
  const protoSpec = encodeProtoSpec(type === staticPods ? { pod: spec } : spec, types[type]?.shape ?? {});
  return { namespace, type, id, owner, version, created, updated, protoSpec, yamlSpec: encodeYamlSpec(spec) };
}
