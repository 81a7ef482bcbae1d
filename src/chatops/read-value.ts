/** Validates one word as a version, image, duration, partition list or name. */

import { type ConsentName, consentReasons, isConsentName } from "../shared/consents.ts";
import { nearestName } from "../shared/nearest-name.ts";
import { parseDuration } from "../talos/fields/parse-scalar.ts";
import type { FlagValue } from "./command-spec.ts";
import { ParseError } from "./parsed-command.ts";
import type { Word } from "./split-words.ts";

export const valueReaders = {
  cluster: readCluster,
  hours: readHours,
  image: readImage,
  node: readNode,
  nodes: readSelector,
  partitions: readPartitions,
  plan: readPlan,
  risks: readRisks,
  roles: readRoles,
  seconds: readSeconds,
  selector: readLabelSelector,
  snapshot: readSnapshot,
  text: readText,
  version: readVersion,
  workers: readSelectors,
};

/**
 * Validates a flag's value, and converts it to the type of its field.
 *
 * @throws ParseError `value_invalid`
 */
export function readFlagValue(word: Word, value: FlagValue): unknown {
  if (value.kind === "switch") return value.sets;
  if (value.kind !== "choice") return valueReaders[value.kind](word);
  if (value.choices.includes(word.text)) return word.text;

  const nearest = nearestName(word.text, value.choices);
  throw new ParseError("value_invalid", `The value must be one of ${value.choices.join(", ")}`, word, { nearest });
}

const clusterPart = "[A-Za-z0-9](?:[A-Za-z0-9._-]{0,251}[A-Za-z0-9])?";
const clusterNamePattern = new RegExp(`^${clusterPart}$`);
const nodeNamePattern = new RegExp(`^(?:${clusterPart}/)?[A-Za-z0-9](?:[A-Za-z0-9._:-]{0,251}[A-Za-z0-9])?$`);
/** Matches a node name or a glob, with an optional cluster: `prod/talos-m*`. */
export const nodeSelector = new RegExp(`^(?:${clusterPart}/)?[A-Za-z0-9*?][A-Za-z0-9*?._:-]{0,252}$`);
const selectorHint = "Write names, globs such as talos-m*, all, controlplane or workers, or <cluster>/<node>.";
const groups = new Set(["all", "controlplane", "workers"]);

function readCluster(word: Word): string {
  if (clusterNamePattern.test(word.text)) return word.text;
  return throwInvalid(word, "This isn't a cluster name");
}

function readSelector(word: Word): string {
  if (nodeSelector.test(word.text)) return word.text;
  return throwInvalid(word, "This isn't a node selector", selectorHint);
}

function readSelectors(word: Word): readonly string[] {
  return [...new Set(word.text.split(","))].map((text) => readSelector({ ...word, text }));
}

function readNode(word: Word): string {
  const { text } = word;
  const isGroup = groups.has(text.slice(text.indexOf("/") + 1)) || /[*?,]/.test(text);
  if (isGroup) throwInvalid(word, "This command takes one node", "Use one command per node, with the node's name.");
  return nodeNamePattern.test(text) ? text : throwInvalid(word, "This isn't a node name");
}

const requirement = "[A-Za-z0-9][\\w./-]*(?:=[\\w.-]*)?";
/** Matches a Kubernetes label selector without operators other than `=`: `app=postgres,cnpg.io/cluster`. */
export const labelSelector = new RegExp(`^${requirement}(?:,${requirement})*$`);

/** Reads one pod label selector. The result is a list, because the flag can be repeated. */
function readLabelSelector(word: Word): readonly string[] {
  if (labelSelector.test(word.text)) return [word.text];
  return throwInvalid(
    word,
    "This isn't a label selector",
    "Write it as app=postgres, or as cnpg.io/cluster for any value.",
  );
}

/** Reads the approval ID of a plan. */
function readPlan(word: Word): string {
  if (/^[0-9a-f]{32}$/i.test(word.text)) return word.text.toLowerCase();
  return throwInvalid(
    word,
    "This isn't an approval ID",
    "Copy all 32 characters of the ID from the plan's job summary.",
  );
}

function readSnapshot(word: Word): string {
  if (/^[\w./][\w./:+-]{0,500}$/.test(word.text)) return word.text;
  return throwInvalid(
    word,
    "This isn't a snapshot",
    "Use a name from `etcd snapshots`, latest, or a path without spaces.",
  );
}

const versionPattern = /^v?(\d{1,4}\.\d{1,4}\.\d{1,4}(?:-[0-9A-Za-z]+(?:[.-][0-9A-Za-z]+)*)?)$/;

function readVersion(word: Word): string {
  const plain = versionPattern.exec(word.text)?.[1];
  return plain ? `v${plain}` : throwInvalid(word, "This isn't a version", "Write the full version, such as v1.13.9.");
}

const registry = "[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::\\d{1,5})?";
const pathSegment = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
const tag = "\\w[\\w.-]{0,127}";
const digest = "[a-z0-9]+:[0-9a-f]{32,128}";
/** Matches an image reference such as `ghcr.io/siderolabs/installer:v1.13.9`. */
const imagePattern = new RegExp(`^(?:${registry}/)?${pathSegment}(?:/${pathSegment})*(?::${tag})?(?:@${digest})?$`);

function readImage(word: Word): string {
  const { text } = word;
  const hint = "Write it as registry/path:tag or registry/path@sha256:….";
  if (text.length > 512 || !imagePattern.test(text)) throwInvalid(word, "This isn't an image reference", hint);

  const isPinned = /[:@]/.test(text.slice(text.lastIndexOf("/") + 1));
  return isPinned ? text : throwInvalid(word, "The image has neither a tag nor a digest", hint);
}

function readSeconds(word: Word): number {
  if (!/^(?:\d{1,6}[smh])+$/.test(word.text))
    throwInvalid(word, "This isn't a duration", "Write it as 90s, 5m or 1h30m.");
  const seconds = parseDuration(word.text) ?? 0;
  if (seconds >= 1 && seconds <= 24 * 3600) return seconds;
  return throwInvalid(word, "The duration must be between 1s and 24h");
}

/** The system partitions that `reset` may wipe. Boot partitions are excluded, because wiping them removes Talos. */
const systemPartitions = ["STATE", "EPHEMERAL", "META", "ETCD", "CRI", "KUBELET", "LOG"];
/** Matches the partition label of a user, raw or swap volume, such as `u-local`. */
const volumeLabel = /^[urs]-[A-Za-z0-9-]{1,34}$/;

function readPartitions(word: Word): readonly string[] {
  const labels = word.text.split(",").filter((label) => label !== "");
  if (labels.length === 0) throwInvalid(word, "The partition list is empty", "Write it as STATE,EPHEMERAL.");

  const wrong = labels.find((label) => !systemPartitions.includes(label) && !volumeLabel.test(label));
  if (wrong === undefined) return [...new Set(labels)];

  const message = `Partitions are ${systemPartitions.join(", ")}, and volumes such as u-<name>`;
  throw new ParseError("value_invalid", message, word, { nearest: nearestName(wrong, systemPartitions) });
}

/** Ten years, the lifetime of the Talos CA. See Talos v1.13.9, pkg/machinery/config/generate/secrets/secrets.go. */
const maxHours = 87_600;

function readHours(word: Word): number {
  const isValid = /^[1-9]\d*$/.test(word.text) && Number(word.text) <= maxHours;
  return isValid ? Number(word.text) : throwInvalid(word, `The hours must be a whole number from 1 to ${maxHours}`);
}

/**
 * The valid values of `--role`. We check them because Talos also issues certificates for misspelled roles.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go (`GenerateClientConfiguration`).
 */
const talosRoles = ["os:reader", "os:operator", "os:etcd:backup", "os:admin"];

function readRoles(word: Word): readonly string[] {
  const roles = [...new Set(word.text.split(","))];
  const wrong = roles.find((role) => !talosRoles.includes(role));
  if (wrong === undefined) return roles;

  const nearest = nearestName(wrong, talosRoles);
  throw new ParseError("value_invalid", "This isn't a Talos role", word, {
    nearest,
    hint: `Use ${talosRoles.join(", ")}.`,
  });
}

/** Reads the value of `--allow`. Sorts the names, so that their order doesn't change the plan's digest. */
function readRisks(word: Word): readonly ConsentName[] {
  const risks = [...new Set(word.text.split(","))].sort();
  const wrong = risks.find((risk) => !isConsentName(risk));
  if (wrong === undefined) return risks.filter(isConsentName);

  const validRisks = Object.keys(consentReasons);
  throw new ParseError("value_invalid", "This isn't a risk that you can allow", word, {
    nearest: nearestName(wrong, validRisks),
    hint: `Use ${validRisks.join(", ")}.`,
  });
}

const maxTextLength = 200;

/** Reads a short text without control characters. Other people see this text in terminals and browsers. */
function readText(word: Word): string {
  const { text } = word;
  if (text.trim() === "") throwInvalid(word, "The text is empty");
  if (text.length > maxTextLength) throwInvalid(word, `The text is longer than ${maxTextLength} characters`);
  if (/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/u.test(text)) throwInvalid(word, "The text contains control characters");
  return text;
}

function throwInvalid(word: Word, message: string, hint?: string): never {
  throw new ParseError("value_invalid", message, word, { hint });
}
