/** Finds grants: changes that give someone access to a node, the cluster or a secret. */

import type { Note } from "../../shared/errors.ts";
import { formatField } from "../../talos/references/check-references.ts";
import type { Origin } from "../../talos/tree/config-node.ts";
import { accessRules, imageAccessRules, installerHostRule } from "./access-rules.ts";
import type { ConfigPair } from "./config-rule.ts";
import type { DangerRule } from "./danger.ts";
import type { ImagePair } from "./image-pair.ts";
import { secretRules } from "./secret-rules.ts";

/** All rules for grants, starting with the rules that need consent. */
export const grantRules = [...secretRules, ...accessRules].toSorted(
  (a, b) => Number(a.consent === undefined) - Number(b.consent === undefined),
);

/** The code of the notes and findings that a plan shows first. */
export const grantCode = "grants_access";

export interface Grant {
  readonly rule: DangerRule;
  /** The host or reference that gets the access. */
  readonly subject?: string;
  /** Describes the rule, the subject and the place. Contains no text from the node. */
  readonly message: string;
  readonly origin?: Origin;
}

/** Finds each value of a new config, and each part of a new image, that grants access. */
export function findGrants(configs: ConfigPair | undefined, images?: ImagePair): readonly Grant[] {
  const inConfig = configs === undefined ? [] : findInConfig(configs);
  if (images === undefined) return inConfig;

  const inImage = imageAccessRules.flatMap((rule) => {
    const subject = rule.findInUpgrade(images);
    if (subject === undefined) return [];

    const isDuplicate = inConfig.some((grant) => grant.rule === rule && (!subject || grant.subject === subject));
    if (isDuplicate) return [];
    return { rule, subject, message: `${describeAccess(rule, subject)} in the new image` };
  });
  return [...inConfig, ...inImage];
}

function findInConfig(configs: ConfigPair): readonly Grant[] {
  return grantRules.flatMap((rule) =>
    rule.find(configs).map(({ subject, at, place, origin }) => {
      const field = at === undefined ? place : formatField(at, at.path);
      return { rule, subject, message: `${describeAccess(rule, subject)} in ${quote(field)}`, origin };
    }),
  );
}

/** Formats a rule's description, followed by the host or reference that gets the access. */
export function describeAccess({ change }: DangerRule, subject: string | undefined): string {
  return subject ? `${change}: ${quote(subject)}` : change;
}

const quote = (text: string) => `\`${text.replaceAll("`", "'")}\``;

/** Turns a grant into a note that doesn't mention `--allow`. */
export function explainGrant({ rule, message, origin }: Grant): Note {
  const subject = rule === installerHostRule ? ({ kind: "foreign-installer" } as const) : undefined;
  return { code: grantCode, severity: "warning", message, location: origin, subject };
}

/** Turns a grant into a note that names the consent it needs, if any. */
export function describeGrant(grant: Grant): Note {
  const { consent } = grant.rule;
  return {
    ...explainGrant(grant),
    hint: consent && `Requires \`--allow ${consent}\`, so automatic sync won't apply it.`,
  };
}
