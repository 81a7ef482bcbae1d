/**
 * Explains problems that are caused by blanks. A blank is a template's use of an undefined variable, which silently
 * renders as empty unless strict mode is enabled.
 *
 * A blank's `use` is `printed` for `{{ ENV.DISK }}`, `tested` for `{% if ENV.DISK %}`, and `optional` if the template
 * allows for a missing value. An optional blank gets no warning, and is only named as a possible cause of an error.
 */

import type { FileProblem } from "../../shared/errors.ts";
import { formatLocation, type Note, type SourceLocation, UserError } from "../../shared/errors.ts";
import { newVariableHint } from "../../shared/init-hints.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Blank } from "../templates/jinja/index.ts";
import type { RenderContext } from "./open-render-context.ts";

/** The code of the warning about an undefined variable. */
export const blankCode = "variable_undefined";

/**
 * Wraps a render context to record blanks, and returns functions that add the blanks to errors and notes.
 *
 * `explainNotes` also warns about blanks that explain no error, because the config may be valid but unintended.
 * A variable that only some nodes define, such as IS_NVIDIA, isn't reported when an `if` tests it for other nodes.
 */
export function watchBlanks(source: RenderContext, { nodes }: Pick<Cluster, "nodes">) {
  const isNodeFlag = ({ name, use }: Blank) => {
    const variable = name.replace(/^ENV\./, "");
    return use !== "printed" && nodes.some(({ variables }) => Object.hasOwn(variables, variable));
  };

  const blanksByLocation = new Map<string, Blank>();
  const render: RenderContext["render"] = async (file, values) => {
    const rendered = await source.render(file, values);
    for (const blank of rendered.blanks ?? [])
      blanksByLocation.set(`${formatLocation(blank.location)} ${blank.name}`, blank);
    return rendered;
  };

  // Files are rendered concurrently, so sorting keeps the order stable.
  const blanks = () =>
    [...blanksByLocation]
      .toSorted(([a], [b]) => a.localeCompare(b, "en", { numeric: true }))
      .map(([, blank]) => blank)
      .filter((blank) => !isNodeFlag(blank))
      .filter(isPrintedOrFirstTest);
  return {
    context: { ...source, render },
    hasPrintedBlank: () => blanks().some(({ use }) => use === "printed"),
    explainError: (error: UserError) => explainError(error, blanks()),
    explainNotes: (notes: readonly Note[]) => explainNotes(notes, blanks()),
  };
}

/** Keeps every printed blank, but only the first test of each variable. Templates often repeat a condition. */
function isPrintedOrFirstTest(blank: Blank, _: number, all: readonly Blank[]): boolean {
  return blank.use === "printed" || all.find(({ name, use }) => name === blank.name && use === blank.use) === blank;
}

function explainError(error: UserError, blanks: readonly Blank[]): UserError {
  const { code, location } = error;
  const [inSameFile] = blanks.filter((blank) => blank.use !== "optional" && blank.location.file === location?.file);
  if (inSameFile === undefined) return error;

  if (blanks.some((blank) => isAt(blank, location))) {
    const { message, hint } = explainProblem(error, blanks);
    return new UserError(message, { code, hint, location });
  }

  // An empty value can break the YAML of another line, and some errors have no line.
  const hint = `${error.hint ?? ""} Also check ${formatLocation(inSameFile.location)}: ${inSameFile.name} is undefined. ${newVariableHint}`;
  return new UserError(error.message, { code, hint: hint.trim(), location });
}

function explainNotes(notes: readonly Note[], blanks: readonly Blank[]): readonly Note[] {
  const isError = ({ severity }: Note) => severity === "error";
  // A printed blank explains only an error on its own line. A tested blank may explain an error anywhere.
  const isMentioned = (blank: Blank) =>
    notes.some((note) => isError(note) && (blank.use !== "printed" || isAt(blank, note.location)));
  const unmentioned = blanks.filter((blank) => blank.use !== "optional" && !isMentioned(blank));
  return [
    ...notes.map((note) => (isError(note) ? { ...note, ...explainProblem(note, blanks) } : note)),
    ...unmentioned.map(toWarning),
  ];
}

function explainProblem({ message, hint, location }: FileProblem, blanks: readonly Blank[]): FileProblem {
  const names = blanks.filter((blank) => isAt(blank, location)).map(({ name }) => name);
  const [first] = names;
  if (first === undefined) return explainByConditions({ message, hint }, blanks);

  const subject = names.length === 1 ? `${first} is` : `${names.join(" and ")} are`;
  return { message: `${message}. ${subject} undefined`, hint: hintFor(first) };
}

/**
 * Adds the undefined variables in conditions to a problem's hint, as a possible cause.
 *
 * An `if` omits whole lines, so the resulting error appears on another line or in another file.
 */
function explainByConditions({ message, hint }: FileProblem, blanks: readonly Blank[]): FileProblem {
  const tested = blanks.filter(({ use }) => use === "tested");
  const suspects = tested.length > 0 ? tested : blanks.filter(({ use }) => use === "optional");
  const [first] = suspects;
  if (first === undefined) return { message, hint };

  const names = suspects.map(({ name }) => name).join(" and ");
  const cause = `A possible cause is the undefined ${names} (${formatLocation(first.location)}).`;
  return { message, hint: [hint, cause, hintFor(first.name)].filter(Boolean).join(" ") };
}

function toWarning({ name, location, use }: Blank): Note {
  const effect = use === "printed" ? "the template prints nothing for it" : "an `if` treats it as empty";
  const message = `${name} is undefined, so ${effect}`;
  return { code: blankCode, severity: "warning", message, hint: hintFor(name), location };
}

function isAt(blank: Blank, location: SourceLocation | undefined): boolean {
  return blank.location.file === location?.file && blank.location.line === location.line;
}

function hintFor(name: string): string {
  const variable = /^ENV\.(\w+)$/.exec(name)?.[1];
  const target = variable ? `${variable} to config.variables` : "it to config.definitions";
  return `Add ${target} in the settings, or add \`| default('…')\` in the template. ${newVariableHint}`;
}
