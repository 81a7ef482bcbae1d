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

/** Collects the comments of the old files, and attaches them to the same values in the new files. */
export class Comments {
  private readonly comments: Comment[] = [];
  private readonly written = new Set<Comment>();

  read(file: string, source: string): void {
    const lines = source.split("\n");
    for (const part of splitComments(source)) {
      if (!part.isComment || part.text.includes("yaml-language-server")) continue;
      const line = lines.findIndex((text, index) => index + 1 >= part.line && !/^\s*(#|$|---)/.test(text)) + 1;
      this.comments.push({ text: part.text.slice(1), file, line, isTrailing: line === part.line });
    }
  }

  /**
   * Encodes documents as YAML, with their old comments.
   *
   * Comments of `sources` that belong to no written value go to the top.
   */
  encode(documents: readonly ConfigNode[], sources: readonly ConfigNode[] = []): string {
    const taken = new Set<Comment>();
    const texts = documents.map((root) => {
      const document: Document = parseDocument(encodeYaml(root, { secret: String }), { intAsBigInt: true });
      this.attach(document.contents, root, taken);
      return document.toString({ lineWidth: 0 });
    });
    return asLines(sources.flatMap(originsOf).flatMap((origin) => this.take(origin, taken))) + texts.join("---\n");
  }

  /** Returns the comments that `encode` hasn't written anywhere. */
  unwritten(): string {
    return asLines(this.comments.filter((comment) => !this.written.has(comment)));
  }

  private attach(target: unknown, source: ConfigNode, taken: Set<Comment>): void {
    for (const [index, [, child]] of [...childrenOf(source)].entries()) {
      const pair = isMap(target) ? target.items[index] : undefined;
      const value = isSeq(target) ? target.items[index] : pair?.value;
      const start = pair?.key ?? value;
      for (const { text, isTrailing } of this.take(startPositionOf(child), taken)) {
        if (isTrailing && isScalar(value)) value.comment = text;
        else if (isNode(start)) start.commentBefore = start.commentBefore ? `${start.commentBefore}\n${text}` : text;
      }
      this.attach(value, child, taken);
    }
  }

  private take(origin: Origin | undefined, taken: Set<Comment>): readonly Comment[] {
    const found = this.comments.filter(
      (comment) => comment.file === origin?.file && comment.line === origin.line && !taken.has(comment),
    );
    for (const comment of found) {
      taken.add(comment);
      this.written.add(comment);
    }
    return found;
  }
}

const asLines = (comments: readonly Comment[]) => comments.map(({ text }) => `#${text}\n`).join("");

function originsOf(node: ConfigNode): readonly (Origin | undefined)[] {
  return [startPositionOf(node), ...[...childrenOf(node)].flatMap(([, child]) => originsOf(child))];
}
