/** ApplyConfiguration for each Talos version: decode, validate, resolve the mode, then preview or store. */
import { Code, ConnectError } from "@connectrpc/connect";
import { isMap, type YAMLMap } from "yaml";
import { canonicalSpelling } from "../../../src/talos/fields/canonical-spelling.ts";
import { findField } from "../../../src/talos/fields/find-field.ts";
import { hasBackport } from "../version-profile.ts";
import { applyInMaintenance } from "./apply-in-maintenance.ts";
import type { ApplyMode, ApplyRequest, ApplyResult } from "./apply-request.ts";
import { diffConfigs } from "./config-diff.ts";
import { encodeConfig } from "./encode-config.ts";
import type { Machine } from "./machine.ts";
import { InvalidConfigError, type ParsedConfig, parseConfig, readConfig } from "./parse-config.ts";
import { validateConfig, validateKubernetes } from "./validate-config.ts";

interface Resolution {
  readonly mode: ApplyResult["mode"];
  readonly sentence: string;
  /** Why AUTO became REBOOT. */
  readonly reason: string;
}

const defaultTryTimeoutMs = 60_000;

/** Throws a real node's ConnectError. If it sets `machine.rebootPending`, the caller reboots the machine. */
export function applyConfiguration(machine: Machine, request: ApplyRequest): ApplyResult {
  const { profile } = machine;
  if (machine.rebootPending && profile.guardsApply && profile.rebootsOnApply) {
    throw new ConnectError(
      "configuration was already applied and node is rebooting, cannot apply more configuration changes until next reboot",
      Code.FailedPrecondition,
    );
  }
  if (machine.inMaintenance && !profile.ordinaryMaintenance) return applyInMaintenance(machine, request);
  // Up to Talos 1.14.0, even a dry run or a rejected config ends the timer of try mode.
  // See Talos v1.14.0 and v1.14.1, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
  const endsTry = request.mode !== "TRY";
  if (endsTry && !hasBackport(machine.version, { "1.14": 1 })) machine.cancelRevert();
  const submitted = readSubmitted(machine, request.data);
  const resolution = resolveMode(machine, request.mode, submitted);
  if (request.dryRun) return { mode: resolution.mode, details: describeDryRun(machine, submitted, resolution) };
  if (endsTry) machine.cancelRevert();
  return store(machine, request, resolution);
}

function readSubmitted(machine: Machine, data: Uint8Array): ParsedConfig {
  try {
    const submitted = parseConfig(data, machine.profile);
    if (submitted.root === undefined && !machine.inMaintenance) {
      throw new InvalidConfigError(
        "the applied machine configuration doesn't contain v1alpha1 config, did you mean to patch the machine config instead?",
      );
    }
    validateConfig(submitted, machine.profile);
    validateKubernetes(submitted, machine.version);
    return submitted;
  } catch (error) {
    if (error instanceof InvalidConfigError) throw new ConnectError(error.message, Code.InvalidArgument);
    throw error;
  }
}

function resolveMode(machine: Machine, mode: ApplyMode, submitted: ParsedConfig): Resolution {
  const withoutReboot = { sentence: "Applied configuration without a reboot", reason: "" };
  const withReboot = { mode: "REBOOT", sentence: "Applied configuration with a reboot" } as const;
  if (mode === "STAGED") {
    return { mode, sentence: "Staged configuration to be applied after the next reboot", reason: "" };
  }
  if (machine.inMaintenance) return { mode: mode === "TRY" ? "TRY" : "NO_REBOOT", ...withoutReboot };
  if (mode === "REBOOT") {
    if (machine.profile.rebootsOnApply) return { ...withReboot, reason: "" };
    throw new ConnectError(
      "the REBOOT mode is not supported, please use AUTO or NO_REBOOT modes instead",
      Code.Unimplemented,
    );
  }
  const obstacle = machine.profile.rebootsOnApply ? rebootReason(machine, submitted) : undefined;
  if (obstacle === undefined) return { mode: mode === "AUTO" ? "NO_REBOOT" : mode, ...withoutReboot };
  if (mode === "AUTO") return { ...withReboot, reason: `: ${obstacle}` };
  throw new ConnectError(obstacle, Code.InvalidArgument);
}

/** Why the change needs a reboot, with the diff of the fields that cause it. */
function rebootReason(machine: Machine, submitted: ParsedConfig): string | undefined {
  const current = activeConfig(machine);
  if (current.root === undefined || submitted.root === undefined) return "current config is not v1alpha1";
  const before = { root: current.root, documents: [current.root] };
  const neutral = takeOver(submitted.root, current.root);
  const after = { root: neutral, documents: [neutral] };
  if (encodeConfig(before) === encodeConfig(after)) return undefined;
  const diff = diffConfigs(before, after, machine.profile.maxDiffLines);
  return `this config change can't be applied in immediate mode\ndiff:\n${diff}`;
}

/** The submitted map, with the current value in every field that can change without a reboot. */
function takeOver(submitted: YAMLMap, current: YAMLMap, field = findField(undefined)): YAMLMap {
  const neutral = submitted.clone() as YAMLMap;
  for (const [key, child] of field?.kind === "object" ? field.fields : []) {
    const [to, from] = [neutral.get(key), current.get(key)];
    if (child.immediate) copyKey(neutral, current, key);
    else if (isMap(to) && isMap(from)) neutral.set(key, takeOver(to, from, child));
  }
  return neutral;
}

function copyKey(to: YAMLMap, from: YAMLMap, key: string): void {
  if (from.has(key)) to.set(key, from.get(key, true));
  else to.delete(key);
}

function describeDryRun(machine: Machine, submitted: ParsedConfig, { sentence }: Resolution): string {
  const diff = diffConfigs(activeConfig(machine), submitted, machine.profile.maxDiffLines);
  return `Dry run summary:\n${sentence} (skipped in dry-run).\nConfig diff:\n\n${diff === "" ? "No changes." : diff}`;
}

function store(machine: Machine, request: ApplyRequest, { mode, sentence, reason }: Resolution): ApplyResult {
  switch (mode) {
    case "NO_REBOOT":
      machine.setConfig(request.data);
      return { mode, details: sentence };
    case "STAGED":
      machine.stageConfig(request.data);
      return { mode, details: sentence };
    case "REBOOT":
      machine.rebootPending = true;
      machine.stageConfig(request.data);
      return { mode, details: sentence + reason };
    case "TRY": {
      const timeoutMs = request.tryTimeoutMs ?? defaultTryTimeoutMs;
      machine.tryConfig(request.data, timeoutMs);
      const timeout = canonicalSpelling(`${timeoutMs}ms`, { kind: "duration" });
      const note = `The config is applied in 'try' mode and will be automatically reverted back in ${timeout}`;
      return { mode, details: `${sentence}\n${note}` };
    }
    default:
      return mode satisfies never;
  }
}

function activeConfig(machine: Machine): ParsedConfig {
  return readConfig(machine.activeConfig ?? new Uint8Array());
}
