import { memoize } from "../../shared/memoize.ts";

/** A reference to a value in a secret store, such as `ak://talos/MACHINE_TOKEN`. */
export interface SecretReference {
  readonly scheme: string;
  /** What follows `://`. */
  readonly path: string;
  /** Scheme and path, without the delimiters around them. */
  readonly text: string;
}

export interface FoundReference extends SecretReference {
  /** The range that the secret replaces. It includes 1Password's braces and the closing `+` of vals. */
  readonly index: number;
  readonly end: number;
  /** `b64dec` or `quote`, written after a `|`. */
  readonly filter?: string;
}

/** Schemes with a built-in store. */
export const builtInSchemes: readonly string[] = ["ak", "op", "env"];

/** Schemes of secret tools. They mean nothing else in a config, unlike `tcp://` or `proxmox://`. */
export const knownSchemes: readonly string[] = [
  ...builtInSchemes,
  ...["1password", "akeyless", "bitwarden", "bw", "bws", "conjur", "doppler", "gopass", "infisical", "keeper"],
  ...["bao", "onepassword", "onepasswordconnect", "openbao", "pass", "sops", "vault"],
  ...["akv", "awssecrets", "awssm", "awsssm", "azkv", "azurekeyvault", "gcpsecrets", "gcpsm", "gsm", "ssm"],
];

/**
 * Finds secret references in a scalar's text, from left to right.
 *
 * Matching is greedy, as in the secret tools themselves, so a trailing period is part of the reference.
 * @param schemes the schemes to find. `ref+…://` (the syntax of vals) and `{{ op://… }}` are always found.
 */
export function findReferences(
  { text, quoted }: { readonly text: string; readonly quoted: boolean },
  schemes: readonly string[],
): readonly FoundReference[] {
  if (!text.includes("://")) return [];

  const wholeOnePassword = quoted ? quotedOnePassword : plainOnePassword;
  if (schemes.includes("op") && wholeOnePassword.test(text)) {
    return [{ ...parseReference(text, schemes), index: 0, end: text.length }];
  }

  return [...text.matchAll(patternOf(schemes.join(" ")))].map(({ 0: written, groups, index }) => ({
    ...parseReference(groups?.["vals"] ?? groups?.["braced"] ?? groups?.["plain"] ?? written, schemes),
    filter: groups?.["filter"],
    index,
    end: index + written.length,
  }));
}

/** The schemes to look for if the cluster's stores are unknown. `file` is extra, because it is a URL scheme too. */
export const anyScheme = [...knownSchemes, "file"];

/** Checks whether the text is exactly one reference, with no secret embedded in it. */
export function isReference(text: string): boolean {
  const [first] = findReferences({ text, quoted: false }, anyScheme);
  const isWholeText = first?.index === 0 && first.end === text.length;
  // `?token=…` or `user:password@`. `?version=<hash>#` only identifies a SOPS ciphertext.
  const mayHoldCredentials = /\?(?!version=[\da-f]{8}#)|@/.test(text);
  const holdsItsValue = first?.scheme === "ref+echo";
  return isWholeText && !holdsItsValue && !mayHoldCredentials;
}

/** Matches a 1Password reference that is the whole value, and so may have spaces. Spaces in the field need quotes. */
const quotedOnePassword = /^op:\/\/[\w. -]*[\w.-](?:\/[\w. -]*[\w.-]){2,3}(?:\?[\w=&-]+)?$/;
const plainOnePassword = /^op:\/\/(?:[\w. -]+\/){2}[\w.-]+$/;

/** `{{ op://vault/item/field }}` */
const bracedOnePassword = /\{\{ *(?<braced>op:\/\/[\w./?=& -]*[\w.-]) *\}\}/.source;
/** `ref+vault://talos#/token`, with an optional closing `+`: https://github.com/helmfile/vals#expression-syntax */
const vals = /(?:secret)?(?<vals>ref\+[a-z0-9]+:\/\/[\w./#?=&%:@~-]+)\+?/.source;

/** What may follow `scheme://`. */
const paths: ReadonlyMap<string, RegExp> = new Map([
  ["ak", /[\w/.-]+/],
  ["op", /[\w/.-]+(?:\?[\w=&-]+)?/],
  ["env", /[A-Za-z_]\w*/],
  // file:///… is an ordinary URL.
  ["file", /(?!\/)[\w/.-]+/],
]);
/** What may follow any other scheme. */
const commandPath = /[\w/.#%+=~-]+/;

/**
 * Builds the pattern for references. `schemes` is one space-separated string, so that it can be the cache key.
 *
 * A scheme doesn't match as a suffix, so neither `break://x` nor `ref+ak://x` is read as `ak://x`.
 */
const patternOf = memoize((schemes) => {
  const plain = (schemes.match(/\S+/g) ?? []).map(
    (scheme) => `${RegExp.escape(scheme)}://${(paths.get(scheme) ?? commandPath).source}`,
  );
  const reference = `${vals}|${bracedOnePassword}|(?<![A-Za-z0-9]\\+?)(?<plain>${plain.join("|")})`;
  return new RegExp(`(?:${reference})(?:\\|(?<filter>b64dec|quote))?`, "g");
});

function parseReference(written: string, schemes: readonly string[]): SecretReference {
  const text = withoutVals(written, schemes);
  const scheme = text.slice(0, text.indexOf("://"));
  return { scheme, path: text.slice(scheme.length + 3), text };
}

/**
 * Rewrites vals' `ref+env://` for our built-in store, and `ref+op://` too unless it has a store of its own.
 * vals uses URLs, so `%20` is a space.
 */
function withoutVals(written: string, schemes: readonly string[]): string {
  const isOnePassword = !schemes.includes("ref+op") && /^ref\+op:\/\/[\w/.-]+$/.test(written.replaceAll("%20", "_"));
  if (isOnePassword) return written.slice("ref+".length).replaceAll("%20", " ");
  return written.startsWith("ref+env://") ? written.slice("ref+".length) : written;
}

/** Checks whether a secret reference takes its value from the repository, so that a pull request controls the value. */
export function resolvesFromGit(reference: string): boolean {
  return /^(ref\+)?(sops|echo|file):/.test(reference);
}
