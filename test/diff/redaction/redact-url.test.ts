import { describe, expect, test } from "vitest";
import { KnownSecrets } from "../../../src/diff/redaction/known-secrets.ts";
import { redactUrl, urlSecrets } from "../../../src/diff/redaction/redact-url.ts";

const redact = (url: string) => redactUrl(url, new KnownSecrets(false));
const digest = "0a1b".repeat(10);

describe("redactUrl()", () => {
  test.each([
    ["https://me:pw@host", "https://<secret>@host"],
    ["https://me:p@w@host", "https://<secret>@host"],
    ["https://me:p/w@host/a", "https://<secret>@host/a"],
    ["https://me:12/w@host.example", "https://<secret>@host.example"],
    ["http://me:12/w@proxy:3128", "http://<secret>"],
    ["see http://me:12/w@sha01:3128.", "see http://<secret>@sha01:3128."],
    ["http://me:12/w@[fd00::1]", "http://<secret>"],
    ["see http://me:12/w@[fe80::1%25br-lan]", "see http://<secret>@[fe80::1%25br-lan]"],
    ["me:p/w@host:3128", "<secret>@host:3128"],
    ["see https://me:p/w@host", "see https://<secret>@host"],
    ["see https://me:12/w@host.example", "see https://<secret>@host.example"],
    ["see https://me:12/w@192.0.2.1.", "see https://<secret>@192.0.2.1."],
    ["https://host/token/plum.yaml", "https://host/token/<secret>"],
    ["https://me:p#w@host", "https://<secret>"],
    ["https://me:p?w@host", "https://<secret>"],
    ["https://me:pw@host/app@main", "https://<secret>@host/app@main"],
    ["https://a,https://me:pw@b", "https://a,https://<secret>@b"],
    ["https://host?ref=main&plum", "https://host?ref=<secret>&<secret>"],
    ["https://host?aHVudGVyMjI=", "https://host?<secret>"],
    ["https://host?uuid=&aHVudGVyMg==", "https://host?uuid=&<secret>"],
    ["https://host#plum", "https://host#<secret>"],
    ["https://host/hooks/plum", "https://host/hooks/<secret>"],
    ["https://host/my-hunter2", "https://host/<secret>"],
    ["https://host/aBcdEFgH", "https://host/<secret>"],
    ["https://host/talos001", "https://host/<secret>"],
    ["https://github.com/a/b/plum42", "https://github.com/a/b/<secret>"],
  ])("turns %s into %s", (url, redacted) => {
    expect(redact(url)).toBe(redacted);
  });

  test.each([
    "https://host:8443/app@main",
    "see https://host:8443/app@main or ask me@host.example",
    "https://[fd00::1]/app@main",
    "https://server01",
    "https://github.com/onedr0p/cluster01",
    "https://host/cluster01.yaml",
    "https://host:8443/a@v1.2",
    "app:v1@sha256:0a1b",
    "see oci://host:5000/app@sha256:0123",
    "https://host/plum",
    "https://hooks/plum",
    "https://host/amd64",
    "https://host/v1alpha1",
    "https://host/sha256",
    "https://host/myk8slab",
    "https://host/getNodeConfigFile",
    "https://host?uuid=&hostname=",
  ])("keeps %s", (url) => {
    expect(redact(url)).toBe(url);
  });

  test("shows a digest only if it is public", () => {
    const url = `https://host/${digest}`;
    const secrets = new KnownSecrets(false);
    secrets.addPublic(digest);

    expect(redactUrl(url, secrets)).toBe(url);
    expect(redact(url)).not.toContain(digest);
  });
});

describe("urlSecrets()", () => {
  test.each([
    ["https://me:p%21@host", ["me:p!", "p!"]],
    ["https://me:p/w@host", ["me:p/w", "p/w"]],
    ["https://plum@host", ["plum"]],
    ["https://host?a=100%", ["100%"]],
    ["https://host/talos001", []],
    ["https://host?a=talos001", ["talos001"]],
    ["see https://host#plum", []],
  ])("finds in %s: %j", (url, secrets) => {
    expect(new Set(urlSecrets(url))).toEqual(new Set(secrets));
  });
});
