import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  _minLength,
  _positive,
  _regex,
  int,
  object,
  optional,
  record,
  string
} from "./chunk-KSJLQQ6B.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/action/command/planned-operation.ts
var schema = object({
  /** The command's position in its event, from 1. */
  number: int().check(_positive()),
  /** In canonical form. */
  command: string().check(_minLength(1)),
  cluster: string().check(_minLength(1)),
  /** Empty if no review is needed. */
  environment: string(),
  /** The commit to apply. All zeros for `unlock`. */
  sha: string().check(_regex(/^[0-9a-f]{40,64}$/)),
  digest: string().check(_regex(/^[0-9a-f]{64}$/)),
  /** The merged pull request whose sync waits for a review. */
  pullRequest: optional(int()),
  /** Lets a refusal name what changed. Omitted if the output would be too long. */
  parts: optional(record(string(), string()))
});
var maxJsonLength = 6e4;
function encodeOperations(operations) {
  if (operations.length === 0) return "";
  const whole = JSON.stringify(operations);
  const json = whole.length <= maxJsonLength ? whole : JSON.stringify(operations.map(({ parts: _, ...rest }) => rest));
  return json.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
function parseOperation(text) {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    throw new UserError("The input operation isn't an operation from the plan phase", {
      code: "input_invalid",
      hint: "Pass one element of the output `operations`, as the reusable workflow does."
    });
  }
}

export {
  encodeOperations,
  parseOperation
};
