import { mkdirSync, writeFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { join } from "node:path";
import { type BuildOptions, build, type Metafile, type Plugin } from "esbuild";
import { collectLicences } from "./licences.ts";

export interface BundleSize {
  readonly name: string;
  readonly files: number;
  readonly bytes: number;
}

const bundles = [
  { name: "action", entries: { index: "src/action.ts", post: "src/action/post.ts" } },
  { name: "bot", entries: { index: "src/bot.ts" } },
  { name: "cli", entries: { index: "src/cli.ts" } },
] as const;

/** Bundles each entry point into `<outdir>/<name>/`, with lazily loaded chunks. */
export async function buildBundles(outdir: string): Promise<readonly BundleSize[]> {
  return Promise.all(bundles.map(({ name, entries }) => bundle(name, entries, outdir)));
}

type BundleName = (typeof bundles)[number]["name"];

const forbiddenInputs: Readonly<Record<BundleName, RegExp>> = {
  action: /node_modules\/probot\//,
  bot: /src\/adapters\/talos\//,
  cli: /node_modules\/probot\//,
};

async function bundle(
  name: BundleName,
  entries: Readonly<Record<string, string>>,
  outdir: string,
): Promise<BundleSize> {
  const folder = join(outdir, name);
  const { metafile } = await build({ ...buildOptions, entryPoints: { ...entries }, outdir: folder });
  checkInputs(name, metafile);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "THIRD_PARTY_LICENSES.txt"), collectLicences(Object.keys(metafile.inputs)));
  const outputs = Object.values(metafile.outputs);
  return { name, files: outputs.length, bytes: outputs.reduce((sum, output) => sum + output.bytes, 0) };
}

/**
 * Importing a built-in module evaluates all its exports: node:http loads fetch, and node:crypto loads WebCrypto.
 * With `require`, they load on first use.
 */
const requiredBuiltins: Plugin = {
  name: "required-builtins",
  setup({ onResolve, onLoad }) {
    const names = new RegExp(`^(node:)?(${builtinModules.join("|")})$`);
    onResolve({ filter: names }, ({ path, kind }) => {
      const name = path.startsWith("node:") ? path : `node:${path}`;
      return kind === "require-call" ? { path: name, external: true } : { path: name, namespace: "required" };
    });
    onLoad({ filter: /.*/, namespace: "required" }, ({ path }) => ({
      contents: `module.exports = require("${path}");`,
    }));
  },
};

export const buildOptions = {
  bundle: true,
  plugins: [requiredBuiltins],
  splitting: true,
  format: "esm",
  platform: "node",
  // The oldest version that the CLI runs on.
  target: "node20.19",
  // Users can audit the code that they run, and stack traces need no source map.
  minify: false,
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
  outExtension: { ".js": ".mjs" },
  chunkNames: "chunks/[name]-[hash]",
  // yaml's browser build has the same code as ES modules, which allows tree shaking.
  alias: {
    yaml: "./node_modules/yaml/browser/index.js",
  },
  // CommonJS dependencies call require() for Node's own modules.
  banner: {
    js: 'import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);',
  },
} satisfies BuildOptions;

/** The import rules check the sources. This checks the bundle's actual contents. */
function checkInputs(name: BundleName, metafile: Metafile): void {
  const forbidden = Object.keys(metafile.inputs).filter((input) => forbiddenInputs[name].test(input));
  if (forbidden.length > 0) throw new Error(`${name} must not contain ${forbidden.join(", ")}`);
}
