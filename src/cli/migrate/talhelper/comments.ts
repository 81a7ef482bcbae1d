import { type Document, isMap, isNode, isScalar, isSeq, parseDocument } from "yaml";
import { startPositionOf } from "../../../desired/config/remarks.ts";
import { splitComments } from "../../../desired/layouts/talhelper/split-comments.ts";
import { type ConfigNode, childrenOf, type Origin } from "../../../talos/tree/config-node.ts";
import { encodeYaml } from "../../../talos/tree/encode-yaml.ts";

interface Comment {
  /** The comment's text, without the `#`. */
  readonly text: string;
  readonly file: string;
  /** The line number of the value that the comment describes. */
  readonly line: number;
  readonly isTrailing: boolean;
}

/** Matches a comment line, an empty line or a document separator. */
const lineWithoutValue = /^\s*(#|$|---)/;

/** Collects the comments of the old files, and attaches them to the same values in the new files. */
export class Comments {
  private readonly comments: Comment[] = [];
  private readonly written = new Set<Comment>();

  /** Records each comment of a file for the value on its own line, or else for the next value below. */
  read(file: string, source: string): void {
    const lines = source.split("\n");
    for (const part of splitComments(source)) {
      if (!part.isComment || part.text.includes("yaml-language-server")) continue;
      const line = lines.findIndex((text, index) => index + 1 >= part.line && !lineWithoutValue.test(text)) + 1;
      this.comments.push({ text: part.text.slice(1), file, line, isTrailing: line === part.line });
    }
  }

  /**
   * Encodes documents as YAML, with their old comments.
   *
   * Comments of `sources` that belong to no written value go to the top.
   */
  encode(documents: readonly ConfigNode[], sources: readonly ConfigNode[] = []): string {
    const usedInFile = new Set<Comment>();
    const texts = documents.map((root) => {
      const document: Document = parseDocument(encodeYaml(root, { secret: String }), { intAsBigInt: true });
      this.attach(document.contents, root, usedInFile);
      return document.toString({ lineWidth: 0 });
    });
    const unattached = sources.flatMap(originsOf).flatMap((origin) => this.take(origin, usedInFile));
    return asLines(unattached) + texts.join("---\n");
  }

  /** Returns the comments that `encode` hasn't written anywhere. */
  unwritten(): string {
    return asLines(this.comments.filter((comment) => !this.written.has(comment)));
  }

  /** Walks both trees by index: `target` is `source` encoded and parsed again, so their children are in one order. */
  private attach(target: unknown, source: ConfigNode, usedInFile: Set<Comment>): void {
    for (const [index, [, child]] of [...childrenOf(source)].entries()) {
      const pair = isMap(target) ? target.items[index] : undefined;
      const value = isSeq(target) ? target.items[index] : pair?.value;
      const start = pair?.key ?? value;
      for (const { text, isTrailing } of this.take(startPositionOf(child), usedInFile)) {
        if (isTrailing && isScalar(value)) value.comment = text;
        else if (isNode(start)) start.commentBefore = start.commentBefore ? `${start.commentBefore}\n${text}` : text;
      }
      this.attach(value, child, usedInFile);
    }
  }

  /** Returns a line's comments and marks them as written. A comment can go to several files, but only once to each. */
  private take(origin: Origin | undefined, usedInFile: Set<Comment>): readonly Comment[] {
    const found = this.comments.filter(
      (comment) => comment.file === origin?.file && comment.line === origin.line && !usedInFile.has(comment),
    );
    for (const comment of found) {
      usedInFile.add(comment);
      this.written.add(comment);
    }
    return found;
  }
}

const asLines = (comments: readonly Comment[]) => comments.map(({ text }) => `#${text}\n`).join("");

function originsOf(node: ConfigNode): readonly (Origin | undefined)[] {
  return [startPositionOf(node), ...[...childrenOf(node)].flatMap(([, child]) => originsOf(child))];
}
