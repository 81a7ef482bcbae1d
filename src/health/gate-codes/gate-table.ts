/** Each gate code has one row, in the file of its subject. After a change, run `npm run generate:docs`. */

import { bootstrapCodes } from "./bootstrap-codes.ts";
import { checkCodes } from "./check-codes.ts";
import { configCodes } from "./config-codes.ts";
import { credentialCodes } from "./credential-codes.ts";
import { etcdCodes } from "./etcd-codes.ts";
import type { Area, GateRow } from "./gate-row.ts";
import { imageCodes } from "./image-codes.ts";
import { kubernetesCodes } from "./kubernetes-codes.ts";
import { machineCodes } from "./machine-codes.ts";
import { nodeCodes } from "./node-codes.ts";
import { storageCodes } from "./storage-codes.ts";
import { toolCodes } from "./tool-codes.ts";

/** The rows, by the name of their table in docs/reference/gates.md. */
export const gateSubjects = {
  etcd: etcdCodes,
  node: nodeCodes,
  machine: machineCodes,
  config: configCodes,
  kubernetes: kubernetesCodes,
  storage: storageCodes,
  image: imageCodes,
  tool: toolCodes,
  credential: credentialCodes,
  bootstrap: bootstrapCodes,
  check: checkCodes,
};

type Subjects = typeof gateSubjects;

/** Part of the result JSON. Don't rename a code. */
export type GateCode = { [Name in keyof Subjects]: keyof Subjects[Name] }[keyof Subjects];

/** The rows of all subjects, by code. */
export const gateTable: ReadonlyMap<string, GateRow> = new Map(
  Object.values(gateSubjects).flatMap((rows) => Object.entries<GateRow>(rows)),
);

/** Returns the findings that belong to an area of `health`. */
export function findingsIn<Finding extends { readonly code: GateCode }>(
  findings: readonly Finding[],
  area: Area,
): readonly Finding[] {
  return findings.filter(({ code }) => gateTable.get(code)?.areas.includes(area));
}
