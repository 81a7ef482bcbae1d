/** Teaches a redactor the configs of one pull request, in the same order as a live plan. */
import { markReferences, resolveSecrets } from "../../src/desired/secrets/resolve-secrets.ts";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { forecastReboot } from "../../src/diff/forecast-reboot.ts";
import { createProposalMarker } from "../../src/diff/limit-guesses.ts";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { encodeYaml } from "../../src/talos/tree/encode-yaml.ts";
import { type MachineConfig, parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { node, plan } from "./plans.ts";

/** Each config is its `machine` section. */
export interface RedactionInput {
  /** On the default branch. */
  readonly main?: object;
  /** In the pull request (default: `main`). */
  readonly head?: object;
  readonly live?: object;
  /** The value of each reference. */
  readonly values?: Readonly<Record<string, string>>;
  readonly hidesLiveOnlyText?: boolean;
  readonly mayBeRendered?: boolean;
}

/** Parses a config that has only this `machine` section. */
export function machineConfig(machine: object): MachineConfig {
  return parseMachineConfig(JSON.stringify({ machine }), { file: "config.yaml" });
}

/** Resolves the `ak://` and `ref+sops://` references of a config. */
export async function resolveWith(config: MachineConfig, values: RedactionInput["values"] = {}) {
  const read: SecretStore["read"] = async (all) =>
    all.map(({ text }) => ({ kind: "found", value: values[text] ?? "" }));
  const stores = ["ak", "ref+sops"].map((scheme) => ({ scheme, read }));

  const [result] = await resolveSecrets([config], { stores, signal: new AbortController().signal });
  if (result?.kind !== "resolved") throw result?.error;
  return result.config;
}

/** Returns the redactor, and what its plan shows. `before` and `after` are the two sides of the diff. */
export async function redactConfigs(input: RedactionInput) {
  const { main = {}, head = main, live = {}, values, hidesLiveOnlyText, mayBeRendered } = input;
  const proposed = createProposalMarker([machineConfig(main)])(machineConfig(head));
  const configs = { live: machineConfig(live), desired: await resolveWith(proposed, values) };

  const redactor = createRedactor({ hidesLiveOnlyText });
  if (mayBeRendered) redactor.expectRendered();
  redactor.addSource(markReferences(machineConfig(main), []), "trusted");
  redactor.addSource(markReferences(proposed, []), "proposed");
  redactor.learn(configs.live);
  redactor.learnProposed(configs.desired);

  const documents = compareConfigs(configs.desired, configs.live);
  const reboot = forecastReboot(documents, "v1.13.8");
  const [safe] = redactor.plan(plan([{ kind: "changed", node: node("a"), documents, reboot, notes: [] }])).nodes;
  if (safe?.kind !== "changed") throw new Error(`the node is ${safe?.kind}`);

  const [document] = safe.documents;
  const [before = "", after = ""] = [document?.live, document?.desired].map(
    (tree) => tree && encodeYaml(tree, { secret: (secret) => secret.reveal() }),
  );
  return { redactor, configs, safe, before, after };
}
