/** Converts between request IDs and GitHub's own IDs. Each request has exactly one valid spelling. */

export interface RequestReference {
  readonly kind: "comment" | "label";
  /** GitHub's ID of the comment or the issue event. */
  readonly id: number;
}

/** Returns the request ID of a comment (`4711`) or a label event (`label-815`). */
export function formatRequestId({ kind, id }: RequestReference): string {
  return kind === "label" ? `label-${id}` : String(id);
}

/** Parses a request ID. Returns undefined if the text isn't one. */
export function parseRequestId(text: string): RequestReference | undefined {
  const [, prefix, digits] = /^(label-)?([1-9]\d{0,14})$/.exec(text) ?? [];
  return digits === undefined ? undefined : { kind: prefix ? "label" : "comment", id: Number(digits) };
}

/** Finds the request ID in the title of a workflow run, such as `request 4711: /talos reboot talos-m01`. */
export function requestIdInTitle(title: string): string | undefined {
  return /(?<![\w-])request ((?:label-)?\d+)(?![\w-])/.exec(title)?.[1];
}
