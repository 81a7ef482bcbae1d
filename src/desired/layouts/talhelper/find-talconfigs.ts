import type { Texts } from "../../recipes/trace.ts";

const talconfigName = /(^|\/)talconfig\.ya?ml$/;

/** Finds talconfig files by their default name or, because they can have any name, by their keys. */
export function findTalconfigs(texts: Texts): readonly string[] {
  const keys = [/^clusterName:/m, /^endpoint:/m, /^nodes:/m, /\bhostname:/, /\bcontrolPlane:/];
  const isTalconfig = ([file, text]: readonly [string, string]) =>
    talconfigName.test(file) ||
    (/\.ya?ml$/.test(file) && !/sample|example|template/i.test(file) && keys.every((key) => key.test(text)));
  return [...texts].filter(isTalconfig).map(([file]) => file);
}
