import { hash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type ServiceAnswer, startHttpService } from "../../simulators/services/start-http-service.ts";
import { downloadImage } from "../../src/adapters/image-factory/download-image.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { findBootImages } from "../../src/plan/find-boot-images.ts";
import { atEnd } from "../support/at-end.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const { signal } = new AbortController();
const image = "0123456789";
const sha256 = hash("sha256", image);
const etag = '"build-1"';

/** Like the public factory, it redirects to a store that supports ranges. */
async function startFactory({ checksum = { status: 402 } as ServiceAnswer, hasRanges = true, drops = 0 } = {}) {
  let count = 0;
  const factory = await startHttpService(({ path, headers: { range } }) => {
    if (path === "/schematics") return { status: 201, body: { id: sha256 } };
    if (path.endsWith(".sha256")) return checksum;
    if (path !== "/store") return { status: 302, headers: { location: "/store" } };
    if (count++ < drops)
      return { status: 200, headers: { etag, "content-length": "10", connection: "close" }, body: "0123" };
    if (range === undefined || !hasRanges) return { status: 200, headers: { etag }, body: image };
    const first = Number(/\d+/.exec(range));
    if (first >= image.length) return { status: 416 };
    return { status: 206, headers: { etag, "content-range": `bytes ${first}-9/10` }, body: image.slice(first) };
  });
  atEnd(factory.close);
  return factory;
}

test("download-image submits the node's schematic, and saves the verified ISO", async () => {
  const { url, requests } = await startFactory({ checksum: { status: 200, body: `${sha256}  metal-amd64.iso\n` } });
  const { root } = await exampleRepository("talos-v1.13");
  await editFile(join(root, ".github/talos-chatops.yaml"), (text) => `${text}    factory: ${url}\n`);
  const run = async (...args: string[]) => JSON.parse((await runCli([...args, "--json"], { directory: root })).stdout);
  const { schematic } = await run("schematic", "gpu-1");
  const result = await run("download-image", "gpu-1", "--version", "1.13.2");
  expect(result).toMatchObject({ url: `${url}/image/${schematic}/v1.13.2/metal-amd64.iso`, sha256, verified: true });
  expect(requests[0]).toMatchObject({ path: "/schematics", text: expect.stringContaining("customization") });
  expect(await readFile(result.path, "utf8")).toBe(image);
  expect(await run("download-image")).toMatchObject({ error: { code: "input_invalid" } });
});

test.each([
  { installer: "metal-installer-secureboot", schematic: "customization: {}", file: "metal-amd64-secureboot.iso" },
  { installer: "nocloud-installer", schematic: "customization: {}", file: "nocloud-amd64.iso" },
  { installer: "installer", schematic: "overlay: { name: rpi_generic, image: sbc }", file: "metal-arm64.raw.xz" },
])("findBootImages() chooses $file", async ({ installer, schematic, file }) => {
  const nodes = { a: { address: "10.0.0.1", role: "worker" }, b: { address: "10.0.0.2", role: "worker" } };
  const files = memoryFiles({
    ".github/talos-chatops.yaml": JSON.stringify({
      clusters: { main: { config: { base: "base.yaml", schematic: "s.yaml" }, nodes } },
    }),
    "base.yaml": `version: v1alpha1\nmachine: { install: { image: "factory.talos.dev/${installer}/${sha256}:v1.13.9" } }`,
    "s.yaml": schematic,
  });
  const [cluster = expect.unreachable()] = (await readSettings(files)).clusters;
  const factory = {
    submit: async () => sha256,
    readSchematic: async () => "",
    architecturesOf: async () => [],
    hasImage: async () => true,
  };
  expect(await findBootImages(cluster, files, { name: "download-image" }, { factory, signal })).toMatchObject([
    { url: `https://factory.talos.dev/image/${sha256}/v1.13.9/${file}`, nodes: ["a", "b"] },
  ]);
});

test.each([
  { what: "resumes a partial file", part: "abcd", saved: etag, content: "abcd456789" },
  { what: "starts again if the image was rebuilt", part: "abcd", saved: '"build-0"' },
  { what: "starts again without an ETag", part: "abcd", saved: "" },
  { what: "starts again if the server has no ranges", part: "abcd", saved: etag, hasRanges: false },
  { what: "starts again if the partial file is too long", part: "abcdefghijk", saved: etag },
  { what: "survives a lost connection", part: "", saved: "", drops: 1 },
])("downloadImage() $what", async ({ part, saved, content = image, ...server }) => {
  const { url } = await startFactory(server);
  const folder = await temporaryFolder({ "a.iso.part": part, "a.iso.etag": saved });
  const path = join(folder, "a.iso");
  expect(await downloadImage({ url: `${url}/a.iso`, path, signal })).toMatchObject({ verified: false });
  expect([await readdir(folder), await readFile(path, "utf8")]).toEqual([["a.iso"], content]);
});

test.each([
  { what: "the factory's checksum differs", checksum: { status: 200, body: "0".repeat(64) }, left: [] },
  { what: "the factory's checksum is unreadable", checksum: { status: 200, body: "<html>" }, left: [] },
  { what: "your checksum differs", expected: "0".repeat(64), left: [] },
  { what: "every connection is lost", drops: 99, left: ["a.iso.etag", "a.iso.part"] },
])("downloadImage() saves no image if $what", async ({ expected, left, ...server }) => {
  const { url } = await startFactory(server);
  const folder = await temporaryFolder();
  const download = downloadImage({ url: `${url}/a.iso`, path: join(folder, "a.iso"), sha256: expected, signal });
  await expect(download).rejects.toMatchObject({ code: "factory_failed" });
  expect(await readdir(folder)).toEqual(left);
});
