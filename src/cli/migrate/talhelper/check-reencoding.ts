/** Rejects text that talhelper's YAML library may alter, because talhelper re-encodes its YAML several times. */
import { visit } from "yaml";
import { type Remarks, refusal } from "../../../desired/config/remarks.ts";
import { scalarsOf } from "../../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../../talos/tree/machine-config.ts";
import { parseDocuments } from "../../../talos/tree/parse-documents.ts";

const indentedOrExtraEmptyLine = /^[ \t]|\n\n(?![^\n])/m;

/** Refuses the folded texts and unquoted keys in a file that talhelper may change. */
export function checkSource(source: string, file: string, remarks: Remarks): void {
  const { documents, lineCounter } = parseDocuments(source);
  for (const document of documents) {
    visit(document, {
      Scalar(position, { type, value, source: written, range }) {
        const place = { origin: { file, line: lineCounter.linePos(range?.[0] ?? 0).line } };
        if (type === "BLOCK_FOLDED" && indentedOrExtraEmptyLine.test(String(value)))
          remarks.addError(
            refusal(place, "talhelper adds empty lines to this folded text", "Start it with | instead of >."),
          );
        // For example, the key `0x10` parses as the number 16.
        if (position === "key" && typeof value !== "string" && String(value) !== written)
          remarks.addError(refusal(place, "talhelper may rewrite this key", "Put it in quotes."));
      },
    });
  }
}

/** Refuses the texts in a config that start with an empty line, which talhelper may drop. */
export function checkResult({ documents }: MachineConfig, remarks: Remarks): void {
  for (const node of documents.flatMap(({ root }) => scalarsOf(root)).filter(({ text }) => text.startsWith("\n")))
    remarks.addError(refusal(node, "talhelper may drop the empty line at the start of this text", "Remove that line."));
}
