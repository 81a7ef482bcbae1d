import { withBothForms } from "../talos/forms/spellings.ts";
import type { ConfigPath } from "../talos/tree/config-node.ts";
import { formatChangePath } from "./compare-configs.ts";

/** The fields that redacted and unredacted document diffs have in common. */
interface ChangedPaths {
  readonly id: { readonly kind?: string };
  readonly changes: readonly { readonly path: ConfigPath }[];
}

const { fields } = withBothForms({ fields: ["machine.install.image"] });

/** Checks whether a diff changes the installer image and nothing else. Nothing that runs depends on that image. */
export function changesOnlyInstaller(documents: readonly ChangedPaths[]): boolean {
  const paths = documents.flatMap(({ id, changes }) => changes.map(({ path }) => formatChangePath(id, path)));
  return paths.length > 0 && paths.every((path) => fields.includes(path));
}
