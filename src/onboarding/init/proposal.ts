import { Document, isPair, visit } from "yaml";
import type { Role } from "../../cluster/cluster.ts";
import { usableName } from "../../cluster/settings-schema.ts";

/** The settings that `init` proposes for one cluster. Undefined and empty entries aren't written. */
export interface Proposal {
  readonly name: string;
  /** Where the settings come from, and what else you should know. */
  readonly remarks: readonly string[];
  readonly config: { readonly todo?: readonly string[]; readonly [setting: string]: unknown };
  readonly nodes: readonly ProposedNode[];
  readonly secrets?: object;
}

export interface ProposedNode {
  readonly name: string;
  readonly role: Role | undefined;
  readonly address: string | undefined;
  readonly schematic?: string | undefined;
  readonly variables?: Readonly<Record<string, string>>;
}

export function formatSettings(proposals: readonly Proposal[]): string {
  const clusters = proposals.map(({ name, config, nodes, secrets }) => {
    const entries = nodes.map(
      ({ name, ...node }) =>
        [usableName(name), { ...withoutEmpty(node), ...(usableName(name) !== name && { fileName: name }) }] as const,
    );
    const listed = entries.length > 0 && { nodes: new Map(entries) };
    return [
      name,
      { environment: `talos-${name}`, config: withoutEmpty(config), ...listed, ...withoutEmpty({ secrets }) },
    ] as const;
  });
  const document = new Document({ clusters: new Map(clusters) }, { aliasDuplicateObjects: false });
  visit(document, {
    Collection(_, collection, ancestors) {
      const [, , section, ...below] = ancestors.filter(isPair).map(({ key }) => String(key));
      collection.flow = /^(nodes|secrets)$/.test(section ?? "") && below.length > 0;
    },
  });
  const header = [
    "Written by talos-chatops init. Review it before you commit it.",
    ...proposals.flatMap(({ remarks }) => remarks),
  ];
  document.commentBefore = header.map((line) => ` ${line}`).join("\n");
  return document.toString({ lineWidth: 0, nullStr: "" });
}

function withoutEmpty(settings: object): object {
  return Object.fromEntries(
    Object.entries(settings).filter(([, value]) => value === true || Object.keys(value ?? {}).length > 0),
  );
}
