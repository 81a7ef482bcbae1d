/** Where our version stands: the file, and the text that the new version replaces. */
const places: readonly (readonly [path: RegExp, version: RegExp])[] = [
  [/^package(-lock)?\.json$/, /(?<="name": "talos-chatops",\s+"version": ")[\d.]+/g],
  [/^deploy\/charts\/.*\/(Chart|values)\.yaml$/, /(?<=^(version|appVersion| {2}tag): )[\d.]+/gm],
  [/\.(md|yaml)$/, /(?<=talos-chatops-bot:|talos-chatops@\w+ # v)\d+\.\d+\.\d+/g],
  [/^CHANGELOG\.md$/, /(?<=^## )\S+ \(unreleased\)/gm],
];

/** `setup` pins the commit of its own clone, so readers have to clone the release. */
const cloneCommand = /git clone (--branch \S+ )?(?=https:\/\/github\.com\/[\w-]+\/talos-chatops\b)/g;

/** A sentence that starts with the bold words "Not released yet". */
const notReleased = /\*\*Not released yet(\.\*\*|\*\*.*?\.(?=\s)) ?/gs;

/** Puts the version of a release into a file's text, and removes the note that there is no release. */
export function nameVersion(path: string, text: string, version: string): string {
  const named = places
    .filter(([file]) => file.test(path))
    .reduce((result, [, place]) => result.replace(place, version), text);
  if (!path.endsWith(".md")) return named;

  return named.replace(cloneCommand, `git clone --branch v${version} `).replace(notReleased, "");
}
