/** Reads the numbered lists that `setup` and `uninstall` print, without their wording. */

/** Returns the steps of each list. A step is one line, with its details. */
export function listsIn(output: string): readonly (readonly string[])[] {
  const lists: string[][] = [];
  for (const [, number, text = ""] of output.matchAll(/^ {1,2}(\d+)\. (.*(?:\n {5}.*)*)/gm)) {
    if (number === "1") lists.push([]);
    lists.at(-1)?.push(text.replace(/\s+/g, " "));
  }
  return lists;
}

/** Leaves out the plain words of a text. Names, paths, numbers and addresses remain. */
export function namesIn(text: string): readonly string[] {
  const words = text.split(/\s+/).map((word) => word.replace(/^["(]|[,.:;")]+$/g, ""));
  return words.filter((word) => !/^([A-Za-z][a-z']*)?$/.test(word));
}

/** Lists the severities of `doctor`'s findings, each once. */
export function severitiesIn(output: string): readonly string[] {
  return [...new Set(output.match(/(?<=^ {2})(ok|warning|error|unknown)(?= )/gm))];
}
