/** Converts a talhelper folder to a topf layout, and computes the configs that the new files must produce. */

import { posix } from "node:path";
import { parseDocument } from "yaml";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { usableName } from "../../../desired/cluster/settings-schema.ts";
import { type Remarks, refusal } from "../../../desired/config/remarks.ts";
import { formatSettings } from "../../../desired/layouts/proposal.ts";
import { reformatted } from "../../../desired/layouts/talhelper/include-file.ts";
import { readNode } from "../../../desired/layouts/talhelper/read-node.ts";
import {
  readTalconfig,
  readTalhelperFile,
  type Talconfig,
  type TalhelperPaths,
  talconfigItemsAt,
} from "../../../desired/layouts/talhelper/talconfig.ts";
import type { TalhelperEnvironment } from "../../../desired/layouts/talhelper/variables.ts";
import { talosVersion } from "../../../desired/layouts/talhelper/versions.ts";
import { proposeTopfFile } from "../../../desired/layouts/topf/propose-topf.ts";
import { readSettings } from "../../../desired/settings/read-settings.ts";
import { hasFeature } from "../../../talos/releases.ts";
import { nodeAt } from "../../../talos/tree/config-node.ts";
import { validateConfig } from "../../../talos/validation/validate-config.ts";
import { type Conversion, isError, withWrites } from "../prove.ts";
import { checkSource } from "./check-reencoding.ts";
import { Comments } from "./comments.ts";
import { type ConvertedNode, convertNode, type Source } from "./convert-node.ts";
import { checkEncrypted, convertBundle } from "./secrets.ts";
import { dnsAddress, writeTopf } from "./write-topf.ts";

export interface TalhelperRequest extends TalhelperPaths {
  readonly settingsPath: string;
  readonly signal: AbortSignal;
  readAgeKeys(): Promise<string>;
  findIgnored(paths: readonly string[]): Promise<readonly string[]>;
}

/**
 * Converts a talhelper folder to a topf layout, in memory. Returns undefined if `remarks` has errors.
 *
 * If topf.yaml exists, there is nothing to write, and the caller verifies the existing files instead.
 */
export async function convertTalhelper(
  request: TalhelperRequest,
  files: RepositoryFiles,
  remarks: Remarks,
): Promise<Conversion | undefined> {
  const talconfig = await readSource(request, files, remarks);
  const secrets = await convertBundle(talconfig);

  const nodes: ConvertedNode[] = [];
  for (const entry of talconfigItemsAt(talconfig.root, "nodes"))
    await remarks.attempt(entry, async () =>
      nodes.push(await convertNode(await readNode(entry, talconfig), secrets.bundle, talconfig)),
    );

  // These checks must follow the nodes' conversion, which records in `talconfig` the variables that are used.
  checkInexact(talconfig);
  await checkEncrypted(talconfig, request.readAgeKeys);
  for (const file of await request.findIgnored([...talconfig.plainFiles]))
    remarks.addError(
      refusal(
        { origin: { file } },
        `Git ignores ${file}, so it may hold secrets that must not be copied`,
        "Encrypt it with SOPS, or add it to Git.",
      ),
    );
  if (!remarks.hasErrors) await checkNodes(nodes, talconfig);
  if (remarks.hasErrors) return undefined;

  const topf = posix.join(talconfig.folder, "topf.yaml");
  const isFirstMigration = (await files.read(topf)) === undefined;
  const layoutFiles = await writeTopf(nodes, secrets.file, talconfig);
  if (secrets.text !== undefined) layoutFiles.set(secrets.file, secrets.text);
  if (isFirstMigration) await refuseExisting(layoutFiles.keys(), files);

  const { settingsPath } = request;
  const settingsText = await buildSettingsText(settingsPath, layoutFiles, nodes, talconfig);
  const settingsFile = [settingsPath, settingsText] as const;
  const filesToSave = new Map(isFirstMigration ? [...layoutFiles, settingsFile] : []);
  // A repeated run saves nothing, but still needs settings that list the converted cluster.
  const convertedFiles = withWrites(files, new Map([...filesToSave, settingsFile]));
  const { clusters } = await readSettings(convertedFiles, { path: settingsPath });
  const cluster = clusters.find(({ config }) => config.topf === topf);
  if (cluster === undefined) throw new Error("the settings lack the converted cluster");

  const expected = new Map(nodes.map(({ host, config }) => [usableName(host), { config, explained: [] }]));
  return { writes: filesToSave, cluster, expected, nextSteps: nextSteps(topf, talconfig) };
}

async function readSource(request: TalhelperRequest, files: RepositoryFiles, remarks: Remarks): Promise<Source> {
  const { file, signal } = request;
  const referTo: TalhelperEnvironment["referTo"] = (name, place) => {
    const hint = "Set it wherever talos-chatops runs. If it isn't a secret, add it to talenv.yaml first.";
    remarks.warn("variable_unset", place, `No env file sets ${name}, so it is read from the environment`, hint);
    return `ref+env://${name}+`;
  };

  const talconfig = await readTalconfig(request, { files, signal, remarks, shell: { variables: new Map(), referTo } });
  if (talconfig.encryptedFiles.has(file))
    throw refusal({ origin: { file } }, `${file} isn't a plain YAML map`, "Keep secrets in talenv.sops.yaml.");
  checkSource(await readTalhelperFile(file, files), file, remarks);

  const version = talosVersion(talconfig);
  if (hasFeature(version.text, "kubernetes-documents"))
    throw refusal(
      version,
      "No talhelper release generates configs for Talos 1.14",
      "Set talosVersion to the version that you last generated the configs for. Raise it again after the migration.",
    );

  const comments = new Comments();
  for (const path of talconfig.plainFiles) comments.read(path, await readTalhelperFile(path, files));
  return { ...talconfig, comments };
}

/** Reports values that render correctly but can't be converted exactly: computed templates and reformatted text. */
function checkInexact({ remarks, computedTemplates: computed }: Talconfig): void {
  for (const place of computed)
    remarks.warn("template_replaced", place, "This template is replaced by its current result");
  for (const note of remarks.all.filter(({ code }) => code === reformatted))
    remarks.add({ ...note, severity: "error" });
}

async function refuseExisting(paths: Iterable<string>, files: RepositoryFiles): Promise<void> {
  for (const file of paths) {
    const exists = (await files.read(file)) !== undefined;
    if (exists) throw refusal({ origin: { file } }, `Cannot write ${file}: it already exists`, "Rename it.");
  }
}

/** Validates the nodes and their configs before the conversion, so that errors point to files that exist. */
async function checkNodes(nodes: readonly ConvertedNode[], talconfig: Talconfig): Promise<void> {
  const { root, remarks } = talconfig;
  if (nodes.length === 0) throw refusal(root, "There are no nodes", "List them under nodes.");
  for (const [, duplicate] of Map.groupBy(nodes, ({ host }) => usableName(host)).values())
    if (duplicate)
      remarks.addError(refusal(duplicate.declaration, `Two nodes are named ${duplicate.host}`, "Rename one of them."));

  for (const { config } of nodes) {
    const notes = await validateConfig(config, { talosVersion: talosVersion(talconfig).text });
    for (const note of notes.filter(isError)) remarks.add(note);
  }

  const worker = nodeAt(root, "worker");
  if (worker && nodes.every(({ role }) => role !== "worker"))
    remarks.warn("key_ignored", worker, "There are no workers, so their section isn't converted");
}

function shellVariables({ variables }: Talconfig): readonly string[] {
  return [...variables.byName].filter(([, { kind }]) => kind === "shell").map(([name]) => name);
}

/**
 * Returns the text of the settings file with the converted cluster.
 *
 * A cluster that uses this talconfig keeps its name and its other settings.
 */
async function buildSettingsText(
  path: string,
  writes: ReadonlyMap<string, string>,
  nodes: readonly ConvertedNode[],
  talconfig: Talconfig,
): Promise<string> {
  const { files, folder, bundleFile } = talconfig;
  const topf = posix.join(folder, "topf.yaml");
  const environment = shellVariables(talconfig);
  const proposal = proposeTopfFile(
    topf,
    new Map([...writes, [bundleFile, await readTalhelperFile(bundleFile, files)]]),
  );
  const secrets = environment.length > 0 ? { ...proposal.secrets, environment } : { ...proposal.secrets };

  // topf.yaml can't hold a DNS name as an address, so the settings list the nodes if one differs from its host name.
  const needsAddresses = nodes.some((node) => dnsAddress(node) !== undefined && dnsAddress(node) !== node.host);
  const listed = needsAddresses
    ? nodes.map((node) => ({ name: node.host, role: undefined, address: dnsAddress(node) }))
    : [];
  const newSettingsText = formatSettings([{ ...proposal, secrets, nodes: listed }]).replace(
    "talos-chatops init",
    "talos-chatops migrate",
  );

  const existing = await files.read(path);
  if (existing === undefined) return newSettingsText;
  const { clusters } = await readSettings(files, { path });
  if (clusters.some(({ config }) => config.topf === topf)) return existing;

  const name = clusters.find(({ config }) => config.talhelper === talconfig.file)?.name;
  const document = parseDocument(existing);
  if (name === undefined) {
    const isTaken = clusters.some((cluster) => cluster.name === proposal.name);
    const uniqueName = isTaken ? `${proposal.name}-${clusters.length + 1}` : proposal.name;
    document.setIn(["clusters", uniqueName], parseDocument(newSettingsText).getIn(["clusters", proposal.name]));
    document.setIn(["clusters", uniqueName, "environment"], `talos-${uniqueName}`);
  } else {
    document.setIn(["clusters", name, "config"], { topf });
    for (const [key, value] of Object.entries(secrets))
      if (!document.hasIn(["clusters", name, "secrets", key]))
        document.setIn(["clusters", name, "secrets", key], value);
  }
  return document.toString({ lineWidth: 0, nullStr: "" });
}

function nextSteps(topf: string, talconfig: Talconfig): readonly string[] {
  return [
    `When talos-chatops diff shows no changes, delete ${talconfig.file} and its patches. Keep the secrets bundle and encrypted env files.`,
    `To upgrade, raise talosVersion in ${topf}. Leave versionContract as it is.`,
    "If setup has written rules for Renovate, run git add and talos-chatops init to update them.",
  ];
}
