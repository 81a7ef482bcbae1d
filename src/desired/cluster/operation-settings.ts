import { parseDuration } from "../../talos/fields/parse-scalar.ts";
import type { BotSettings, NotificationTarget, OperationSettings, PermissionRule } from "./cluster.ts";
import {
  defaultSecretOf,
  defaultTestPodImage,
  durationPattern,
  type RawCluster,
  type RawSettings,
} from "./settings-schema.ts";

const secondsOr = (text: string | undefined, fallback: number) => durationSeconds(text ?? "") ?? fallback;

/** Applies the defaults of `operations`, and converts its durations to seconds. */
export function toOperations(raw: RawCluster["operations"]): OperationSettings {
  const rebootSeconds = secondsOr(raw?.rebootTimeout, 900);
  return {
    lockNamespace: raw?.lockNamespace ?? "talos-chatops",
    drain: raw?.drain,
    drainExclude: raw?.drainExclude,
    drainDelete: raw?.drainDelete,
    exclude: raw?.exclude,
    mayBeOff: raw?.mayBeOff,
    drainSeconds: secondsOr(raw?.drainTimeout, 600),
    rebootSeconds,
    restartSeconds: secondsOr(raw?.restartTimeout, Math.min(300, rebootSeconds)),
    rebootMode: raw?.rebootMode ?? "default",
    installSeconds: secondsOr(raw?.installTimeout, 900),
    stabilizationSeconds: secondsOr(raw?.stabilization, 30),
    autoRevert: raw?.autoRevert ?? true,
    // `testPod: false` disables the test pod.
    testPodImage: (raw?.testPod ?? defaultTestPodImage) || undefined,
    maxUnavailable: raw?.maxUnavailable,
    topologyKey: raw?.topologyKey,
  };
}

/** Applies the defaults of `notifications`. */
export function toNotifications(raw: RawCluster["notifications"]): readonly NotificationTarget[] | undefined {
  return raw?.map(({ type, secret = defaultSecretOf(type), service, also = [], silence = [] }) => {
    return { type, address: service === undefined ? { secret } : { service }, also, silence };
  });
}

/** Applies the defaults of `bot`. */
export function toBot({ appId, workflow }: NonNullable<RawSettings["bot"]>): BotSettings {
  return { appId, workflow: workflow ?? "talos-chatops.yaml" };
}

/**
 * Returns the permission rules, or the default ones.
 *
 * By default, destructive commands need the admin role. All others need write.
 */
export function toPermissions(raw: RawCluster["permissions"]): readonly PermissionRule[] {
  return raw ?? [{ commands: ["destroy"], role: "admin" }, { role: "write" }];
}

/** Converts a duration such as `90s` or `1h30m` to seconds. Returns undefined for text that the settings don't allow. */
export function durationSeconds(text: string): number | undefined {
  return durationPattern.test(text) ? parseDuration(text) : undefined;
}
