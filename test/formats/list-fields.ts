import * as z from "zod/mini";
import { checkpointKeys } from "../../src/adapters/kubernetes/lock/checkpoint-store.ts";
import { abortSchema, leaseAnnotationKeys, personSchema } from "../../src/adapters/kubernetes/lock/lease.ts";
import { packedSchema, signatureSchema } from "../../src/adapters/kubernetes/lock/signed-journal.ts";
import { signedSchema } from "../../src/adapters/kubernetes/lock/signed-state.ts";
import { inactiveChangeSchema } from "../../src/diff/inactive-schema.ts";
import { installResultSchema, installSchema } from "../../src/diff/install-schema.ts";
import { cordonMarkSchema } from "../../src/health/cordon-mark-schema.ts";
import { badChangeSchema } from "../../src/operations/state/bad-change-schema.ts";
import { historyEntrySchema } from "../../src/operations/state/history-schema.ts";
import { holderSchema } from "../../src/operations/state/holder-schema.ts";
import { journalSchema } from "../../src/operations/state/journal-schema.ts";
import { handledSchema, lastAppliedSchema, soakSchema } from "../../src/operations/state/merge-schema.ts";
import { formatVersions } from "../../src/shared/stored-format.ts";

const schemas = {
  journal: journalSchema,
  packedJournal: packedSchema,
  journalEnvelope: signatureSchema,
  checkpointEnvelope: signedSchema,
  lastApplied: lastAppliedSchema,
  handled: handledSchema,
  soak: soakSchema,
  badChange: badChangeSchema,
  inactiveChange: inactiveChangeSchema,
  holder: holderSchema,
  person: personSchema,
  abort: abortSchema,
  history: historyEntrySchema,
  install: installSchema,
  installResult: installResultSchema,
  cordon: cordonMarkSchema,
};

/** Lists the format versions, the annotations, and every stored field with its type: `soak.push?.id: integer`. */
export function listStoredFields(): readonly string[] {
  return [
    ...Object.entries(formatVersions).map(([format, version]) => `format ${format}: ${version}`),
    ...[leaseAnnotationKeys, checkpointKeys].flatMap(Object.values).map((name) => `annotation ${name}`),
    ...Object.entries(schemas).flatMap(([name, schema]) =>
      listFields(name, z.toJSONSchema(schema, { io: "input", unrepresentable: "any" })),
    ),
  ].toSorted();
}

function listFields(path: string, schema: z.core.JSONSchema._JSONSchema): readonly string[] {
  if (typeof schema === "boolean") return [];

  const { properties, required, items, additionalProperties } = schema;
  const variants = schema.oneOf ?? schema.anyOf;
  if (variants) return variants.flatMap((variant, index) => listFields(`${path}(${index})`, variant));
  if (items) return [items].flat().flatMap((item) => listFields(`${path}[]`, item));
  if (properties) {
    return Object.entries(properties).flatMap(([name, field]) =>
      listFields(`${path}.${name}${required?.includes(name) ? "" : "?"}`, field),
    );
  }
  if (additionalProperties) return listFields(`${path}.*`, additionalProperties);
  return [`${path}: ${schema.enum?.join(" | ") ?? schema.const ?? schema.type ?? "name"}`];
}
