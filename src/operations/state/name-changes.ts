import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { shorten, shortList } from "../../shared/plain-text.ts";

type Changes = readonly Readonly<Record<"node" | "field", string>>[];
type Redacting = { readonly redactor: Redactor };

/** Formats a redacted list of fields and their nodes: `machine.certSANs on talos-m01, talos-m02`. */
export function nameChanges(changes: Changes, plan: Redacting): string {
  return `${nameFields(changes, plan)} on ${shortList([...new Set(changes.map(({ node }) => node))], 3)}`;
}

/** Formats a redacted list of the fields, without their nodes. */
export function nameFields(changes: readonly { readonly field: string }[], { redactor }: Redacting): string {
  const fields = [...new Set(changes.map(({ field }) => field))];
  const shown = fields.map((name) => shorten(redactor.liveText(name), 80).replaceAll("`", "'"));
  return shortList(shown, 3);
}
