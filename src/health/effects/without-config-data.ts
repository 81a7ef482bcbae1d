/**
 * Removes quoted config data from a controller's error, because the redactor can't know the secrets inside a manifest.
 *
 * Only the syntax of the text decides what is removed, so the result reveals nothing about a secret's value.
 */
import type { Mismatch } from "./mismatch.ts";

const omitted = "<omitted>";

/** Captures `https://` and `host/path` from `https://user:password@host/path?token=x`. */
const url = /(\w+:\/\/)(?:[^\s"'/]*@)?([^\s"'?#]*)[^\s"']*/g;
/** JSON (`{"a":…`), a Go map (`map[a:…`) or the text after `value:`, up to the end of its line. */
const dumpedValue = /(?:'?\{|map\[|(?<=\bvalue: ?)).*/gi;
/** Text in any kind of quotes, even if the closing quote was cut off. The apostrophe in `can't` doesn't start one. */
const quoted = /"(?:[^"\\]|\\.)*(?:"|$)|`[^`]*(?:`|$)|(?<!\w)'[^']*(?:'|$)/gs;

/** Removes objects, URL credentials and URL queries from a mismatch's detail. Names are kept. */
export function withoutConfigData(mismatch: Mismatch): Mismatch {
  const withoutObjects = mismatch.detail.replace(url, "$1$2").replace(dumpedValue, omitted);
  // Manifest controllers can quote any part of a manifest. Other controllers quote the names of keys and flags.
  const readsManifests = mismatch.controller?.includes("Manifest");
  return { ...mismatch, detail: readsManifests ? withoutObjects.replace(quoted, omitted) : withoutObjects };
}
