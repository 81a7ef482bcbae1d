import type { V1LabelSelector, V1LabelSelectorRequirement } from "@kubernetes/client-node";
import type { LabelSelector } from "../../../health/observation.ts";
import { unexpectedResponse } from "../connection/api-failure.ts";

/** Fills in the defaults of a label selector. @throws ApiFailure for an unknown operator */
export function readSelector({ matchLabels = {}, matchExpressions = [] }: V1LabelSelector): LabelSelector {
  return { matchLabels, matchExpressions: matchExpressions.map(readRequirement) };
}

function readRequirement({ key, operator, values = [] }: V1LabelSelectorRequirement) {
  const known = (["In", "NotIn", "Exists", "DoesNotExist"] as const).find((candidate) => candidate === operator);
  if (known === undefined) throw unexpectedResponse();
  return { key, operator: known, values };
}
