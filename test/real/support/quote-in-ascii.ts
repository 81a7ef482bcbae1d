/** Writes a YAML string with an escape for every character, which all readers understand alike. */
export function quoteInAscii(text: string): string {
  const escapes = [...text].map((character) => `\\U${character.codePointAt(0)?.toString(16).padStart(8, "0")}`);
  return `"${escapes.join("")}"`;
}
