/**
 * Cuts out what a controller's error quotes from the config. The redactor can't know the secrets inside a manifest.
 *
 * The cuts follow only the form of the text, so they say nothing about a secret's value.
 */
import type { Mismatch } from "./mismatch.ts";

const omitted = "<omitted>";

const url = /(\w+:\/\/)(?:[^\s"'/]*@)?([^\s"'?#]*)[^\s"']*/g;
/** JSON, a Go value or a rejected value, up to the end of its line. */
const data = /(?:'?\{|map\[|(?<=\bvalue: ?)).*/gi;
const quoted = /"(?:[^"\\]|\\.)*(?:"|$)|`[^`]*(?:`|$)|(?<!\w)'[^']*(?:'|$)/gs;

/** Returns the mismatch with a detail that has names, but no objects, and no URL with a login or a query. */
export function withoutConfigData(mismatch: Mismatch): Mismatch {
  const withoutObjects = mismatch.detail.replace(url, "$1$2").replace(data, omitted);
  // Other controllers put the names of keys and flags in quotes. These can quote any part of a manifest.
  const readsManifests = mismatch.controller?.includes("Manifest");
  return { ...mismatch, detail: readsManifests ? withoutObjects.replace(quoted, omitted) : withoutObjects };
}
