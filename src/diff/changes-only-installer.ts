import { withBothForms } from "../talos/forms/spellings.ts";
import { formatPath } from "../talos/tree/config-node.ts";
import type { DocumentDiff } from "./node-diff.ts";

const { fields } = withBothForms({ fields: ["machine.install.image"] });

/** Checks whether a diff changes the installer image and nothing else. Nothing that runs depends on that image. */
export function changesOnlyInstaller(documents: readonly DocumentDiff[]): boolean {
  const paths = documents.flatMap(({ id: { kind }, changes }) =>
    changes.map(({ path }) => formatPath(kind === undefined ? path : [kind, ...path])),
  );
  return paths.length > 0 && paths.every((path) => fields.includes(path));
}
