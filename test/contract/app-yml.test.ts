import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { isScalar, parse, parseDocument, visit } from "yaml";
import { appManifest } from "../../src/cli/setup/app-pages.ts";
import { botApp, eventNeeds, permissionNeeds } from "../../src/shared/app-needs.ts";
import { botHandlers } from "../support/start-bot.ts";

const text = readFileSync("app.yml", "utf8");
const manifest = parse(text);

/** Each key or list item, with the comment above it. */
function commentsIn(key: string): readonly (readonly [unknown, string])[] {
  const found: [unknown, string][] = [];
  visit(parseDocument(text), {
    Scalar(index, node, path) {
      const isBelow = path.some((parent) => "key" in parent && isScalar(parent.key) && parent.key.value === key);
      if (!isBelow || index === "value" || node.value === key) return;
      const first = path.findLast((parent) => "commentBefore" in parent && typeof parent.commentBefore === "string");
      const comment = node.commentBefore ?? (first && "commentBefore" in first ? first.commentBefore : undefined) ?? "";
      found.push([node.value, comment.trim()]);
    },
  });
  return found;
}

describe("app.yml", () => {
  test("asks for the permissions that the bot needs, with the reasons", () => {
    expect(Object.entries(manifest.default_permissions)).toEqual(
      permissionNeeds.map(({ name, access }) => [name, access]),
    );
    expect(commentsIn("default_permissions")).toEqual(permissionNeeds.map(({ name, why }) => [name, why]));
  });

  test("subscribes to the events that the bot needs, with the reasons", () => {
    expect(manifest.default_events).toEqual(eventNeeds.map(({ name }) => name));
    expect(commentsIn("default_events")).toEqual(eventNeeds.map(({ name, why }) => [name, why]));
  });

  test("subscribes to exactly the events that have a handler", () => {
    const heard = new Set(botHandlers.map(([event]) => event.split(".")[0]));
    expect([...heard].toSorted()).toEqual(eventNeeds.map(({ name }) => name));
  });

  test("matches the manifest that setup sends", () => {
    const { hook_attributes, redirect_url, ...sent } = appManifest({
      kind: botApp,
      name: botApp.name,
      webhookUrl: "https://bot.example.com/",
      redirectUrl: "http://localhost/created",
    });
    expect(manifest).toEqual(sent);
  });
});
