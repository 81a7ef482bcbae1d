/** Vitest's global setup: builds the bundles once for all tests, unless those of the last run are still current. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { build } from "esbuild";
import type { TestProject } from "vitest/node";
import { buildBundles, buildOptions } from "../../scripts/bundles.ts";
import { bundles, operateDriver } from "./bundles.ts";

/** The files that a build has read, and a hash of their content. */
interface Stamp {
  readonly files: readonly string[];
  readonly hash: string;
}

const stampFile = `${bundles}.json`;

/** What decides how the bundles are built. */
const recipe = [
  "package-lock.json",
  "scripts/bundles.ts",
  "scripts/licences.ts",
  "scripts/separate-libraries.ts",
  "test/support/build-bundles.ts",
  "tsconfig.json",
];

export async function setup(project: TestProject): Promise<void> {
  await buildIfChanged();
  project.onTestsRerun(buildIfChanged);
}

/** A build takes longer than most test files. A new source needs no check, because an older one has to import it. */
async function buildIfChanged(): Promise<void> {
  if (isCurrent()) return;

  rmSync(stampFile, { force: true });
  const startedAt = Date.now();
  const files = [...new Set([...recipe, ...(await buildAll())])].filter(existsSync);

  const wasEditedMeanwhile = files.some((file) => statSync(file).mtimeMs >= startedAt);
  if (!wasEditedMeanwhile) writeFileSync(stampFile, JSON.stringify({ files, hash: hashFiles(files) } satisfies Stamp));
}

function isCurrent(): boolean {
  if (!existsSync(stampFile) || !existsSync(bundles)) return false;

  const { files, hash }: Stamp = JSON.parse(readFileSync(stampFile, "utf8"));
  return files.every(existsSync) && hashFiles(files) === hash;
}

/** @returns the modules that esbuild has read. Those of a plugin aren't files. */
async function buildAll(): Promise<readonly string[]> {
  const programs = await buildBundles(bundles);
  const entryPoints = ["test/support/operate-driver.ts"];
  const driver = await build({ ...buildOptions, entryPoints, outdir: dirname(operateDriver) });
  return [...programs.flatMap(({ inputs }) => inputs), ...Object.keys(driver.metafile.inputs)];
}

function hashFiles(files: readonly string[]): string {
  const hash = createHash("sha256");
  for (const file of files) hash.update(readFileSync(file)).update("\0");
  return hash.digest("hex");
}
