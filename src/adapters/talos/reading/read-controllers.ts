/** Finds failing Talos controllers in the controller log, because Talos has no resource for their state. */

import { stripVTControlCharacters } from "node:util";
import * as z from "zod/mini";
import type { ControllerFailure } from "../../../health/probes.ts";
import { parseJson } from "../../../shared/untrusted-json.ts";
import { type ApiCall, type CallTalosApi, getResource, ifPresent } from "./query-node.ts";
import { logCall, toMs } from "./read-components.ts";

/** The number of log lines to read, about twice what a boot writes. A failing controller logs at least every 90 s. */
const tailLines = 2000;

/** Lists the controllers that are stopped by a failure, or have failed since the active config was applied. */
export async function readControllers(callApi: CallTalosApi): Promise<readonly ControllerFailure[]> {
  // Read the config before the log. Otherwise a config applied in between would make current failures look old.
  const configuredAt = (await ifPresent(callApi(configTimeCall))) ?? 0; // if unknown, every failure counts
  const lines = await callApi(logCall({ name: "controller-runtime" }, tailLines));

  const byWork = Map.groupBy(lines.flatMap(parseLine), ({ controller, item }) => `${controller} ${item}`);
  return [...byWork.values()].flatMap((events) => summarize(events, configuredAt));
}

/** Reads when the active config was applied, in Unix milliseconds. Requires os:admin. */
const configTimeCall: ApiCall<number> = {
  action: "read the machine config",
  run: async (transport, options) => {
    const kind = { namespace: "config", type: "MachineConfigs.config.talos.dev", id: "v1alpha1" };
    return toMs((await getResource(transport, kind, options)).metadata?.updated);
  },
};

interface ControllerEvent {
  readonly controller: string;
  /** The resource, if the controller reconciles each one separately. One can fail while the others succeed. */
  readonly item: string;
  readonly at: number;
  /** Undefined if the controller has started, or is done with the resource. */
  readonly error?: string;
}

/**
 * Matches a line of COSI's runtime, such as `<time> ERROR controller failed {"controller": "…", "error": "…"}`.
 * A controller with a queue isn't restarted, and logs the result for each resource, such as `reconcile failed`.
 * See cosi-project/runtime v1.17.1, pkg/controller/runtime/internal/{rruntime/run,qruntime/qruntime}.go.
 */
const linePattern = /^(\S+) \w+ (?:controller|reconcile) (failed|starting|succeeded|skipped) (\{.*\})$/;
const fieldsSchema = z.object({
  controller: z.string().check(z.regex(/^[\w.]{1,100}$/)),
  error: z.optional(z.string()),
  namespace: z.optional(z.string()),
  type: z.optional(z.string()),
  id: z.optional(z.string()),
});

function parseLine(line: string): readonly ControllerEvent[] {
  const [, time = "", verb, json] = linePattern.exec(stripVTControlCharacters(line)) ?? [];
  // The log is a ring buffer, so a line can be cut.
  const fields = fieldsSchema.safeParse(parseJson(json)).data;
  if (fields === undefined) return [];

  const { controller, error = "", namespace, type, id } = fields;
  return [
    {
      controller,
      item: [namespace, type, id].join("/"),
      at: Date.parse(time),
      error: verb === "failed" ? error : undefined,
    },
  ];
}

function summarize(events: readonly ControllerEvent[], configuredAt: number): readonly ControllerFailure[] {
  const failures = events.filter(({ error }) => error !== undefined);
  const last = failures.at(-1);
  if (last === undefined) return [];

  const isStopped = last === events.at(-1);
  const failuresSinceConfig = failures.filter(({ at }) => at >= configuredAt);
  const hasTriedConfig = failuresSinceConfig.length > 0;
  if (!isStopped && !hasTriedConfig) return [];

  const errors = (hasTriedConfig ? failuresSinceConfig : [last]).map(({ error = "" }) => error);
  return [{ controller: last.controller, errors, failedAt: last.at, isStopped, hasTriedConfig }];
}
