import { posix } from "node:path";
import { unescape as percentDecode } from "node:querystring";
import type { SecretReference } from "../../talos/references/find-references.ts";

/** Splits `ref+sops://FILE?version=HASH#/path/of/key` into its file, its version and its keys. */
export function parseSopsPlace({ path }: SecretReference) {
  const [address = "", pointer = ""] = path.split("#");
  return {
    file: posix.normalize(percentDecode(address.replace(/\?.*/, ""))),
    version: /[?&]version=(\w+)/.exec(address)?.[1],
    steps: pointer
      .replace(/^\//, "")
      .split("/")
      .map((step) => percentDecode(step)),
  };
}
