/** The tables of `status` and `etcd status`. Each output format escapes the cells itself. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { EtcdMemberReport, NodeReport } from "../../health/cluster-report.ts";
import { bytesText, roleText } from "../../shared/plain-text.ts";
import { isLarge } from "../text/node-tables.ts";

/** How a value is highlighted. `notice` means that no immediate action is required. */
export type Tone = "good" | "notice" | "bad";

export interface Column<Row> {
  readonly title: string;
  readonly text: (row: Row) => string | undefined;
  readonly tone?: (row: Row) => Tone | undefined;
  readonly isCode?: boolean;
}

type Node = Safe<NodeReport>;

export const stateColumn: Column<Node> = {
  title: "State",
  text: describeStates,
  tone: (node) => stateWords[node.state].tone,
};

/** The columns after the node's name. */
export const nodeColumns: readonly Column<Node>[] = [
  { title: "Role", text: (node) => roleText(node.role) },
  stateColumn,
  { title: "Talos", text: (node) => change(node.version, node.desiredVersion), isCode: true },
  { title: "Schematic", text: schematicText, isCode: true },
  { title: "Kubernetes", text: (node) => node.kubernetesVersion, isCode: true },
  {
    title: "etcd",
    text: ({ etcd }) => (etcd === "none" ? "not a member" : etcd),
    tone: ({ etcd }) => (etcd === "none" || etcd === "split" || etcd === "unhealthy" ? "bad" : undefined),
  },
];

export const memberColumns: readonly Column<Safe<EtcdMemberReport>>[] = [
  { title: "Member", text: (member) => member.name || "not started", isCode: true },
  { title: "ID", text: (member) => member.id, isCode: true },
  { title: "State", text: memberState, tone: (member) => (member.healthy ? "good" : "bad") },
  { title: "Database", text: ({ databaseBytes }) => (databaseBytes === undefined ? "" : bytesText(databaseBytes)) },
  { title: "Index", text: (member) => member.raftIndex },
  { title: "Not applied", text: (member) => member.unapplied?.toString() },
  { title: "Behind", text: (member) => member.behind?.toString() },
  {
    title: "Alarms",
    text: ({ alarms }) => alarms.join(", "),
    tone: ({ alarms }) => (alarms.length > 0 ? "bad" : undefined),
  },
];

/** Drops the columns in which no row has a text. */
export function nonEmptyColumns<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): readonly Column<Row>[] {
  return columns.filter((column) => rows.some(column.text));
}

/** Moves the nodes of a large cluster that need attention to the top. */
export function problemsFirst(nodes: readonly Node[]): readonly Node[] {
  const rank = ({ state }: Node) => ["bad", "notice", "good"].indexOf(stateWords[state].tone);
  return isLarge(nodes) ? nodes.toSorted((a, b) => rank(a) - rank(b)) : nodes;
}

const stateWords: Readonly<Record<NodeReport["state"], { readonly words: string; readonly tone: Tone }>> = {
  booting: { words: "booting", tone: "bad" },
  "cordoned-by-other": { words: "cordoned by someone else", tone: "bad" },
  "cordoned-by-us": { words: "cordoned by an operation", tone: "bad" },
  "installed-not-rebooted": { words: "unfinished upgrade", tone: "bad" },
  invalid: { words: "invalid", tone: "bad" },
  maintenance: { words: "maintenance mode", tone: "bad" },
  "not-ready": { words: "not ready", tone: "bad" },
  ready: { words: "ready", tone: "good" },
  "running-old": { words: "different version", tone: "notice" },
  "running-target": { words: "ready", tone: "good" },
  "running-target-wrong-schematic": { words: "different schematic", tone: "notice" },
  unreachable: { words: "unreachable", tone: "bad" },
  degraded: { words: "degraded", tone: "bad" },
  "no-pod-network": { words: "no pod network", tone: "bad" },
  unverified: { words: "change not verified", tone: "bad" },
  "config-refused": { words: "config refused", tone: "bad" },
  "fails-probe": { words: "fails a probe", tone: "bad" },
  "keeps-bad-change": { words: "not rolled back", tone: "bad" },
  "version-skew": { words: "version skew", tone: "bad" },
};

function describeStates({ states }: Node): string {
  const words = (tone: Tone) =>
    states.filter((state) => stateWords[state].tone === tone).map((state) => stateWords[state].words);
  const bad = words("bad");
  return (bad.length > 0 ? bad : ["ready", ...words("notice")]).join(", ");
}

function schematicText({ schematicId, desiredSchematicId, version }: Node): string {
  const live = schematicId?.slice(0, 8) ?? (version === undefined ? undefined : "none");
  return change(live, schematicId === desiredSchematicId ? undefined : desiredSchematicId?.slice(0, 8));
}

function change(live: string | undefined, desired: string | undefined): string {
  if (live === undefined) return desired === undefined ? "" : `? → ${desired}`;
  return desired === undefined || desired === live ? live : `${live} → ${desired}`;
}

function memberState({ healthy, leader, learner, problem }: Safe<EtcdMemberReport>): string {
  const followerRole = learner ? "learner" : "member";
  const role = leader ? "leader" : followerRole;
  return healthy ? role : `${role}: ${problem ?? "not healthy"}`;
}
