import { ownerPlaceholder } from "../src/shared/publisher.ts";

/** `github.com/apps/talos-chatops-acme` is the page of a user's GitHub App, and not a repository. */
const repositoryOwner =
  /(?<=github(?:usercontent)?\.com[/:]|github:|uses: |--repo |repo (?:clone|fork) )(?!apps\/)[\w-]+(?=\/talos-chatops\b)/g;
const imageOwner = /(?<=ghcr\.io\/)[\w-]+(?=\/(?:charts\/)?talos-chatops\b)/g;
const placeholder =
  /\bOWNER(?=\/)|(?:<[\w -]+>|\b(?:your|YOUR|my)[\w-]*)(?=\/talos-chatops\b)|\b(?:CHANGE|REPLACE)_?ME\b|@0{40}/g;

/** Puts the publisher into every reference to the repository, the image and the chart. */
export function namePublisher(text: string, publisher: string): string {
  const [owner = ""] = publisher.split("/");
  // Registries need lower case. The placeholder stays invalid, so that it can't pull a stranger's image.
  return text
    .replace(repositoryOwner, owner)
    .replace(imageOwner, owner === ownerPlaceholder ? owner : owner.toLowerCase());
}

/** Finds the placeholders that `namePublisher` wouldn't replace. */
export function findPlaceholders(path: string, text: string): readonly string[] {
  // A commit can't contain its own id, so `setup` pins the examples.
  const isPin = (found: string) => found.startsWith("@") && path.startsWith("examples/workflows/");
  return namePublisher(text, "named")
    .split("\n")
    .flatMap((line, index) =>
      (line.match(placeholder) ?? [])
        .filter((found) => !isPin(found))
        .map((found) => `${path}:${index + 1}: remove the placeholder ${found}`),
    );
}
