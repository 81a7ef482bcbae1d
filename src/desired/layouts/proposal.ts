import { Document, isPair, visit } from "yaml";
import type { Role } from "../../talos/role.ts";
import type { Detection, HealthCheck, VersionSources } from "../cluster/cluster.ts";
import { usableName } from "../cluster/settings-schema.ts";
import type { ProposedSecrets } from "./propose-secrets.ts";

/** The settings that `init` proposes for one cluster. Undefined and empty entries aren't written. */
export interface Proposal {
  readonly name: string;
  /** The folder with the cluster's configs. It ends in `/`, or is empty for the root. */
  readonly folder: string;
  /** Notes for the comment at the top of the settings file, such as where the settings come from. */
  readonly remarks: readonly string[];
  readonly versions?: VersionSources;
  readonly config: { readonly todo?: readonly string[]; readonly [setting: string]: unknown };
  readonly nodes: readonly ProposedNode[];
  readonly secrets?: ProposedSecrets;
  readonly operations?: object;
  readonly bootstrap?: object;
  readonly checks?: readonly HealthCheck[];
  /** What an offline diff assumes in place of answers to open questions. Not written to the settings file. */
  readonly offline?: OfflineAssumptions;
}

export interface OfflineAssumptions extends Detection {
  /** Overrides entries of the proposal's `config`. */
  readonly config: Proposal["config"];
}

export interface ProposedNode {
  readonly name: string;
  readonly role: Role | undefined;
  readonly address: string | undefined;
  readonly schematic?: string;
  readonly variables?: Readonly<Record<string, string>>;
}

const akeylessRemark =
  "For ak:// secrets, set AKEYLESS_ACCESS_ID and AKEYLESS_ACCESS_KEY. The login of the akeyless CLI isn't used.";

/** Formats the proposals as a settings file, with their remarks as a comment at the top. */
export function formatSettings(proposals: readonly Proposal[]): string {
  const clusters = proposals.map((proposal) => [proposal.name, clusterSettings(proposal)] as const);
  const document = new Document({ clusters: new Map(clusters) }, { aliasDuplicateObjects: false });
  visit(document, {
    Collection(_, collection, ancestors) {
      // Write each node, store and version on one line: `m01: { role: worker }`.
      const [_clusters, _clusterName, section, ...below] = ancestors.filter(isPair).map(({ key }) => String(key));
      collection.flow = /^(nodes|secrets|versions)$/.test(section ?? "") && below.length > 0;
    },
  });

  const header = [
    "Written by talos-chatops init. Review it before you commit it.",
    ...proposals.flatMap(({ remarks }) => remarks),
    ...(proposals.some(({ secrets }) => secrets?.akeyless) ? [akeylessRemark] : []),
  ];
  document.commentBefore = header.map((line) => ` ${line}`).join("\n");
  return document.toString({ lineWidth: 0, nullStr: "" });
}

function clusterSettings({ name, versions, config, nodes, secrets, operations, checks, bootstrap }: Proposal): object {
  const settings: Record<string, unknown> = {
    environment: `talos-${name}`,
    ...withoutEmpty({ versions, config: withoutEmpty(config) }),
  };
  if (nodes.length > 0) settings["nodes"] = new Map(nodes.map(nodeEntry));
  return { ...settings, ...withoutEmpty({ secrets, operations, checks, bootstrap }) };
}

function nodeEntry({ name, ...node }: ProposedNode): readonly [name: string, settings: object] {
  const key = usableName(name);
  const settings = withoutEmpty(node);
  return key === name ? [key, settings] : [key, { ...settings, fileName: name }];
}

/** Keeps `true` and non-empty strings, lists and maps. Numbers and `false` have no keys, so they are dropped. */
function withoutEmpty(settings: object): object {
  return Object.fromEntries(
    Object.entries(settings).filter(([, value]) => value === true || Object.keys(value ?? {}).length > 0),
  );
}
