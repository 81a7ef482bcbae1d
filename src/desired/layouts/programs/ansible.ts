import { posix } from "node:path";
import { type FindInputs, filesWith, referencedBy } from "./program.ts";

const yaml = /\.ya?ml$/;
const taskLine = /^ *- +(name|hosts|ansible\.builtin\.\w+):/m;
const ansibleFile = /(^|\/)(ansible|playbooks?|roles|tasks)\/|(^|\/)(site|playbook)[^/]*$/;
const inventoryPath = /(^|\/)((group|host)_vars|inventor(y|ies))(\/|\.)|(^|\/)hosts\.(ini|ya?ml)$/;

/** Finds Ansible's inputs: the roles that call Talos tools, their playbooks and referenced files, and the inventory. */
export const findAnsibleInputs: FindInputs = (texts) => {
  const isPlay = (file: string, text = "") =>
    taskLine.test(text) && (ansibleFile.test(file) || /^[ -]+hosts:|ansible\./m.test(text));
  const files = filesWith(texts, yaml, /talosctl|talhelper|\btalos_(gen|config|machine)/).filter((file) =>
    isPlay(file, texts.get(file)),
  );
  if (files.length === 0) return undefined;

  const roleFolders = files.flatMap((file) => /^(.*\/)?roles\/[^/]+\//.exec(file)?.[0] ?? []);
  const roleNames = roleFolders.map((role) => posix.basename(role));
  const usesRole = (file: string) =>
    texts
      .get(file)
      ?.match(/[\w.-]+/g)
      ?.some((word) => roleNames.includes(word));
  const plays = [...files, ...filesWith(texts, yaml, /^[ -]+hosts:/m).filter(usesRole)];

  const isReferenced = referencedBy(plays, texts);
  return (path) =>
    plays.includes(path) ||
    roleFolders.some((role) => path.startsWith(role)) ||
    inventoryPath.test(path) ||
    isReferenced(path);
};
