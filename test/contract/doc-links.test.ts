import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../scripts/docs/error-codes.ts";
import { findHelp, symptoms } from "../../src/report/help-entries.ts";
import { docPages } from "../support/doc-pages.ts";
import { textsIn } from "../support/source-texts.ts";

/** The anchors that GitHub generates for headings. */
function anchorsOf(page: string): readonly string[] {
  return [...readFileSync(page, "utf8").matchAll(/^#{1,6} (.+)$/gm)].map(([, title = ""]) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}

const folderPages = globSync(["src/*/README.md", "test/README.md"]);

const links = [...docPages, ...folderPages].flatMap((page) =>
  [...readFileSync(page, "utf8").matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]*))?\)/g)].map(
    ([link, path = "", anchor]) => ({ page, link, target: path === "" ? page : join(dirname(page), path), anchor }),
  ),
);

describe("documentation", () => {
  test("the README's example reply is an excerpt of the generated gallery", () => {
    const [reply = ""] = readFileSync("README.md", "utf8").match(/^> ####.*(\n>.*)+/m) ?? [];
    const lines = reply.match(/(?<=^> ).+/gm) ?? expect.fail("the README has no example reply");
    expect(readFileSync("docs/messages.md", "utf8").split("\n")).toEqual(expect.arrayContaining([...lines]));
  });

  test.for(["docs/internals/architecture.md", ...folderPages])("%s names only files and folders that exist", (page) => {
    const paths = globSync(["*", "{deploy,docs,examples,scripts,simulators,playground,src,test}/**"]).map(
      (path) => `/${path}`,
    );
    const named = readFileSync(page, "utf8").match(/(?<=`)[\w/.-]+(\.ts(?=`)|(?=\/`))/g) ?? [];
    expect(named.filter((name) => !paths.some((path) => path.endsWith(`/${name}`)))).toEqual([]);
  });

  test.each(links)("$page: the target of $link exists", ({ target, anchor }) => {
    expect(existsSync(target)).toBe(true);
    expect(anchor === undefined ? [] : [anchor]).toSatisfy((wanted: string[]) =>
      wanted.every((name) => anchorsOf(target).includes(name)),
    );
  });
});

test.each([...Object.values(symptoms).flat(), ...Object.keys(errorCodes)])("the help for %s exists", (code) => {
  const [page = "", anchor = ""] = `docs/${findHelp(code).path}`.split("#");

  expect(errorCodes).toHaveProperty(code);
  expect(anchorsOf(page).includes(anchor) || readFileSync(page, "utf8").includes(`<a id="${anchor}">`)).toBe(true);
});

test("every page and section that a message refers to exists", () => {
  const references = globSync("src/**/*.ts")
    .flatMap(textsIn)
    .flatMap((text) => text.match(/(?<!\/)\bdocs\/\S+?\.md(#[\w-]+)?/g) ?? []);
  const isBroken = (reference: string) => {
    const [page = "", anchor] = reference.split("#");
    return !existsSync(page) || (anchor !== undefined && !anchorsOf(page).includes(anchor));
  };
  expect(references).not.toEqual([]);
  expect(references.filter(isBroken)).toEqual([]);
});
