import { describe, expect, test } from "vitest";
import { renderTemplate } from "../../../../src/desired/templates/jinja/index.ts";
import { plainSettings, renderText } from "./render-text.ts";

function library(texts: Readonly<Record<string, string>>) {
  const reads: string[] = [];
  const files = {
    read: async (path: string) => {
      reads.push(path);
      await new Promise((resolve) => setImmediate(resolve));
      return texts[path];
    },
  };
  return { files, reads };
}

const options = { environment: {}, settings: plainSettings };

describe("renderTemplate() includes", () => {
  test("renderTemplate() reads each included file once", async () => {
    const { files, reads } = library({
      "t/main.j2": "{% for n in ['a', 'b', 'a'] %}{% include n ~ '.j2' %}{% include 'a.j2' %}{% endfor %}",
      "t/a.j2": "A",
      "t/b.j2": "B{% include 'sub/c.j2' %}",
      "t/sub/c.j2": "C{% include '../a.j2' %}",
    });
    const { text } = await renderTemplate("t/main.j2", { ...options, files });
    expect(text).toBe("AABCAAAA");
    expect(reads.toSorted()).toEqual(["t/a.j2", "t/b.j2", "t/main.j2", "t/sub/c.j2"]);
  });

  test("renderTemplate() doesn't read an include in a skipped branch", async () => {
    const { files, reads } = library({ "t/main.j2": "{% if false %}{% include '../x.j2' %}{% endif %}ok" });
    expect((await renderTemplate("t/main.j2", { ...options, files })).text).toBe("ok");
    expect(reads).toEqual(["t/main.j2"]);
  });

  test.each([
    { include: "../shared/x.j2", main: "t/main.j2" },
    { include: "../shared/x.j2", main: "shar/main.j2" },
    { include: "../x.j2", main: "main.j2" },
    { include: "/shared/x.j2", main: "main.j2" },
    { include: ".env", main: "main.j2" },
    { include: ".git/config", main: "t/main.j2" },
    { include: "..\\\\shared\\\\x.j2", main: "t/main.j2" },
  ])("renderTemplate() refuses $include in $main", async ({ include, main }) => {
    const { files, reads } = library({
      [main]: `{% include '${include}' ignore missing %}`,
      "shared/x.j2": "X",
      ".env": "TOKEN=x",
    });
    const rendering = renderTemplate(main, { ...options, files });
    await expect(rendering).rejects.toMatchObject({ code: "template_unsupported" });
    expect(reads).toEqual([main]);
  });

  test("renderTemplate() finds no template when includes are switched off", async () => {
    const setup = { others: { "x.j2": "X" }, settings: { ...plainSettings, include: false } };
    expect((await renderText("{% include 'x.j2' ignore missing %}.", setup)).text).toBe(".");
    await expect(renderText("{% include 'x.j2' %}", setup)).rejects.toMatchObject({ code: "file_missing" });
  });

  test("renderTemplate() refuses a missing template", async () => {
    const { files } = library({});
    await expect(renderTemplate("no.j2", { ...options, files })).rejects.toMatchObject({
      code: "file_missing",
      location: { file: "no.j2" },
    });
  });
});
