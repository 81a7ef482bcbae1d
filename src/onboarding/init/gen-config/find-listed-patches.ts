/** Many scripts read their nodes from a data file, in which each node lists the patches that only some nodes get. */
import { isInlineMap } from "../../../config/parse-data-file.ts";
import { dataListAt, dataTextAt, entriesAt, readData } from "../../../recipes/read-data.ts";
import type { InlineValue } from "../../../templates/jinja/index.ts";
import type { Evidence } from "./evidence.ts";
import { onlyValue } from "./find-node-patches.ts";

/** Lists the files under `patches` in a node's entry. It leaves out a name that fits no patch, or several. */
export function findListedPatches(node: string, { folder, texts, patches }: Evidence): readonly string[] {
  const entries = [...texts].flatMap(([file, text]) => {
    const mayList = file.startsWith(folder) && /\.ya?ml$/.test(file) && /^[ -]+patches:/m.test(text);
    return mayList ? entriesFor(node, readData(texts, file)) : [];
  });
  const names = entries.length === 1 ? dataListAt(entries[0], "patches") : [];

  return names.flatMap((name) => {
    const ending = `/${String(name).replace(/^@?(\.\/)?|\.ya?ml$/g, "")}`;
    return onlyValue(patches.filter((file) => `/${file}`.replace(/\.ya?ml$/, "").endsWith(ending))) ?? [];
  });
}

/** Finds the node in a top-level map or list: by its key, or by its name. */
function entriesFor(node: string, data: InlineValue): readonly InlineValue[] {
  const isNamed = (entry: InlineValue) => ["name", "hostname"].some((key) => dataTextAt(entry, key) === node);
  return entriesAt(data).flatMap(([key]) =>
    [...dataListAt(data, key, node), ...dataListAt(data, key).filter(isNamed)].filter(isInlineMap),
  );
}
