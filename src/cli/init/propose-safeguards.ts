/** Imports existing safeguards: the reboot mode and tuppr's health checks. */

import { parseExpression } from "../../desired/cluster/check-expression.ts";
import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { durationSeconds } from "../../desired/cluster/operation-settings.ts";
import { checkSchema } from "../../desired/cluster/settings-schema.ts";
import type { Proposal } from "../../desired/layouts/proposal.ts";
import { dataListAt, dataTextAt, entriesAt } from "../../desired/recipes/read-data.ts";
import { isRecipeFile, withoutComments } from "../../desired/recipes/read-recipes.ts";
import type { Texts } from "../../desired/recipes/trace.ts";
import type { InlineValue } from "../../desired/templates/jinja/index.ts";
import { timeoutSeconds } from "../../health/gates/run-checks.ts";
import { parseWithMergeKeys } from "../../talos/tree/parse-documents.ts";
import { tupprObject } from "./find-upgraders.ts";
import { mergeChecks } from "./merge-checks.ts";

/** A TalosUpgrade or KubernetesUpgrade. `spec` is undefined if the file isn't plain YAML. */
interface Upgrade {
  readonly file: string;
  readonly kind?: string;
  readonly spec: InlineValue;
}

/** Adds the safeguards from the cluster's files to the proposal, with a remark for any that can't be imported. */
export function withSafeguards(proposal: Proposal, texts: Texts): Proposal {
  const upgrades = [...texts].flatMap(([file, text]) => readUpgrades(file, text));
  const powercycleFile = findPowercycle(texts, upgrades);
  const readable = upgrades.filter(({ spec }) => spec !== undefined);
  const merged = mergeChecks(readable.map((upgrade) => ({ ...upgrade, checks: toChecks(upgrade) })));

  const remarks = [...proposal.remarks];
  if (powercycleFile) remarks.push(`The reboot mode was imported from ${powercycleFile}.`);
  remarks.push(...merged.remarks);
  for (const upgrade of upgrades) remarks.push(...describeNotImported(upgrade).map((loss) => `Not imported: ${loss}`));

  return {
    ...proposal,
    remarks,
    operations: powercycleFile ? { rebootMode: "powercycle" } : undefined,
    checks: merged.checks,
  };
}

function readUpgrades(file: string, text: string): readonly Upgrade[] {
  if (!tupprObject.test(text)) return [];

  const objects = parsePlain(text);
  const upgrades = objects.filter((object) => /^(Talos|Kubernetes)Upgrade$/.test(object?.kind));
  if (upgrades.length === 0) return [{ file, spec: undefined }];
  return upgrades.map(({ kind, spec }) => ({ file, kind, spec: spec ?? {} }));
}

/** Parses YAML documents into plain data. Returns an empty list for a template or invalid YAML. */
function parsePlain(text: string) {
  const { documents } = parseWithMergeKeys(text);
  const isTemplate = /\{[{%]/.test(withoutComments(text));
  if (isTemplate || documents.some(({ errors }) => errors.length > 0)) return [];

  try {
    return documents.map((document) => document.toJS());
  } catch {
    // `toJS` throws for an invalid alias, which parsing doesn't detect.
    return [];
  }
}

/**
 * Finds a file that asks for a power cycle.
 *
 * Any mention in a recipe counts, such as the default of a variable. A needless power cycle only takes longer, but
 * kexec can hang a machine.
 */
function findPowercycle(texts: Texts, upgrades: readonly Upgrade[]): string | undefined {
  const recipe = [...texts].find(([file, text]) => isRecipeFile(file) && /\bpowercycle\b/.test(withoutComments(text)));
  return recipe?.[0] ?? upgrades.find(({ spec }) => dataTextAt(spec, "policy", "rebootMode") === "powercycle")?.file;
}

const tupprTimeoutSeconds = 600;

/**
 * Converts tuppr's health checks to ours, and preserves their behavior.
 *
 * See https://github.com/home-operations/tuppr/tree/main/internal/healthcheck
 */
function toChecks({ spec }: Upgrade): readonly HealthCheck[] {
  const checks = dataListAt(spec, "healthChecks").flatMap((entry) => parseCheck(entry) ?? []);

  // tuppr gives all checks the longest timeout, and never less than its default.
  const seconds = Math.max(...checks.map(({ timeout = "" }) => durationSeconds(timeout) ?? 0));

  return checks.map((check) => {
    // Another check's timeout must not shorten our longer default for a storage check.
    const minSeconds = check.timeout === undefined ? timeoutSeconds(check) : tupprTimeoutSeconds;
    const timeout = seconds > minSeconds ? `${seconds}s` : undefined;
    const selectsAll = check.name === undefined && check.labelSelector === undefined;
    const guards = isAboutBackups(check) ? "reboots" : undefined;
    return { ...check, expr: check.expr.trim(), timeout, allowEmpty: selectsAll || undefined, guards };
  });
}

/** The API groups of backup tools. Other tools, such as Longhorn and CloudNativePG, have `Backup` in the kind. */
const backupGroups = /^(volsync\.backube|velero\.io|k8up\.io|kopiur\.[\w.-]+)\//;

/** Recognizes a check for running backups. Such a check only needs to block reboots, which interrupt a backup. */
function isAboutBackups({ apiVersion, kind, onFailure }: HealthCheck): boolean {
  return onFailure !== "revert" && (backupGroups.test(apiVersion) || kind.includes("Backup"));
}

/** The field that makes tuppr skip a check after its hooks have run, such as a hook that sets Ceph's `noout`. */
const skipField = "skipAfterPreHooks";

/** Parses a tuppr check. Returns undefined if the check is invalid in our settings or has a Flux variable. */
function parseCheck(entry: InlineValue): HealthCheck | undefined {
  const fields = entriesAt(entry).filter(([field]) => field !== skipField);
  const { data: check } = checkSchema.safeParse(Object.fromEntries(fields));
  if (check === undefined) return undefined;

  const selectsTwice = check.name !== undefined && check.labelSelector !== undefined;
  const hasVariable = JSON.stringify(check).includes("${");
  const isValid = parseExpression(check.expr).kind === "expression";
  return isValid && !selectsTwice && !hasVariable ? check : undefined;
}

/** The tuppr fields that need no remark: imported, only for tuppr's own jobs, or always in effect here. */
const coveredFields = [
  ...["talos", "kubernetes", "talosctl", "healthChecks", "drain.enabled", "policy.rebootMode", "policy.debug"],
  ...["policy.placement", "policy.priorityClassName", "policy.waitForVolumeDetach"],
];

/** Our closest setting for each tuppr field that isn't imported. */
const counterparts = new Map([
  ["hooks", "jobs"],
  ["maintenance", "windows"],
  ["parallelism", "operations.maxUnavailable"],
  ["silences", "notifications"],
  ["policy.timeout", "operations.rebootTimeout"],
  ["policy.nodrain", "operations.drain"],
]);

/** Describes each part of a tuppr object that isn't imported. */
function describeNotImported({ file, spec }: Upgrade): readonly string[] {
  if (spec === undefined) return [`${file}, which isn't a plain tuppr object. Copy its health checks to checks.`];

  const checks = dataListAt(spec, "healthChecks").flatMap((entry, index) =>
    describeCheckNotImported(entry, `health check ${index + 1} in ${file}`),
  );
  const fields = entriesAt(spec)
    .flatMap(([key, value]) => {
      const isSection = key === "policy" || key === "drain";
      return isSection
        ? entriesAt(value).map(([name, inner]) => [`${key}.${name}`, inner] as const)
        : [[key, value] as const];
    })
    .filter(([field, value]) => value !== false && !coveredFields.includes(field))
    .map(([field]) => {
      const setting = counterparts.get(field);
      return `${field} in ${file}. ${setting ? `Set ${setting} instead.` : "There is no such setting."}`;
    });
  return [...checks, ...fields];
}

function describeCheckNotImported(entry: InlineValue, name: string): readonly string[] {
  if (parseCheck(entry) === undefined) return [`${name}. Rewrite it under checks.`];

  const isSkipped = entriesAt(entry).some(([field, value]) => field === skipField && value === true);
  if (!isSkipped) return [];
  return [
    `${skipField} of ${name}. The check also runs between nodes, so it must tolerate the changes that your jobs make.`,
  ];
}
