/**
 * The `cause` of a failed call: the node's own error message, after any output of its installer. The text can quote
 * secrets, so it is in a private field, which is never printed with the error.
 */
export class NodeOutput {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  lines(): readonly string[] {
    return this.#text.split("\n");
  }
}
