import { describe, expect, it } from "vitest";
import type { PageModel } from "../../../playground/page/page-model.ts";
import { renderParts, renderShell } from "../../../playground/page/render-page.ts";

const hostile = `"><img src=x onerror="alert(1)"><script>alert(2)</script>`;

const steps = [{ name: hostile, state: "running", detail: hostile }] as const;

const model: PageModel = {
  repository: hostile,
  url: "http://127.0.0.1:1/acme/home-ops",
  pull: {
    ...{ number: 1, title: hostile, body: hostile, author: hostile, branch: hostile, headSha: "a".repeat(40) },
    isMerged: false,
    labels: [hostile],
    comments: [
      {
        ...{ id: 7, author: hostile, isBot: false, isEdited: true, body: hostile, at: "12:00:00" },
        reactions: [{ emoji: hostile, by: [hostile] }],
      },
    ],
  },
  people: [{ login: hostile, role: hostile }],
  labels: [hostile],
  phone: { title: hostile, text: hostile },
  checks: [
    {
      ...{ id: 8, name: hostile, status: hostile, conclusion: null },
      ...{ title: hostile, summary: hostile },
    },
  ],
  runs: [
    {
      ...{ id: 9, title: hostile, status: hostile, conclusion: null },
      jobs: [
        {
          ...{ id: 10, name: hostile, status: "waiting", conclusion: null },
          waitsFor: { environment: hostile, reviewers: [hostile] },
        },
      ],
    },
  ],
  nodes: [{ name: hostile, role: hostile, version: hostile, state: hostile, isCordoned: false, steps }],
  stages: steps,
  guide: { title: hostile, text: hostile, button: hostile },
  accidents: [{ name: hostile, title: hostile }],
};

const assets = { style: "", script: "", nonce: "n" };

describe("the page", () => {
  it.each([
    ["renderShell()", () => renderShell(model, assets)],
    ["renderParts()", () => Object.values(renderParts(model)).join()],
  ])("%s escapes hostile names, titles and texts", (_, render) => {
    const html = render().replaceAll('<script nonce="n"></script>', "");
    expect(html).toContain("&lt;script&gt;");
    expect(html).not.toMatch(/<script|<img/);
  });

  it("renderParts() offers a review even if no comment links to the run", () => {
    expect(renderParts(model).conversation.match(/data-path="\/reviews"/g)).toHaveLength(2);
  });
});
