import { mkdirSync, writeFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { basename, join, resolve } from "node:path";
import { type BuildOptions, build, type Plugin } from "esbuild";
import { collectLicences } from "./licences.ts";
import { separateLibraries } from "./separate-libraries.ts";

export interface Bundle {
  readonly name: string;
  readonly files: number;
  readonly bytes: number;
  /** The modules that it was built from, as esbuild names them. */
  readonly inputs: readonly string[];
}

/**
 * The files of each folder in dist/, and their sources. `index` and `post` are small, and load `main` only if needed.
 * Files share no code: a module that two of them import is copied, so its classes and state must not pass between them.
 * Some large libraries are the exception: see `separateLibraries`.
 */
const bundles = [
  {
    name: "action",
    entries: {
      index: "./src/action.ts",
      post: "./src/action/post.ts",
      main: "./src/action/main.ts",
      artifact: "@actions/artifact",
    },
  },
  { name: "bot", entries: { index: "./src/bot.ts", main: "./src/bot/main.ts" } },
  { name: "cli", entries: { index: "./src/cli.ts", main: "./src/cli/main.ts", artifact: "@actions/artifact" } },
] as const;

/** Bundles each program into `<outdir>/<name>/`. */
export async function buildBundles(outdir: string): Promise<readonly Bundle[]> {
  return Promise.all(bundles.map(({ name, entries }) => bundle(name, entries, outdir)));
}

type BundleName = (typeof bundles)[number]["name"];

const forbiddenInputs: Readonly<Record<BundleName, RegExp>> = {
  action: /node_modules\/probot\//,
  // The last three call what `onlyNodeLists` leaves out.
  bot: /src\/(adapters\/talos\/|desired\/(layouts\/render-node|layouts\/watched-paths|settings\/propose-clusters))/,
  cli: /node_modules\/probot\//,
};

async function bundle(name: BundleName, entries: Readonly<Record<string, string>>, outdir: string): Promise<Bundle> {
  const folder = join(outdir, name);
  const libraries = new Set<string>();
  const plugins = [...buildOptions.plugins, linkEntries(entries), separateLibraries(libraries)];
  if (name === "bot") plugins.push(onlyNodeLists);
  const options = { ...buildOptions, outdir: folder, write: false } as const;

  const program = await build({ ...options, plugins, entryPoints: { ...entries } });
  const entryPoints = [...libraries].sort().map((library) => ({ in: library, out: library }));
  const separate = await build({ ...options, ...libraryOptions, entryPoints });
  const inputs = Object.keys({ ...program.metafile.inputs, ...separate.metafile.inputs });
  checkInputs(name, inputs);

  const files = [...program.outputFiles, ...separate.outputFiles].map(({ path, text }) => ({
    path,
    text: toAscii(text),
  }));
  mkdirSync(folder, { recursive: true });
  for (const { path, text } of files) writeFileSync(path, text, { mode: text.startsWith("#!") ? 0o777 : 0o666 });
  writeFileSync(join(folder, "THIRD_PARTY_LICENSES.txt"), collectLicences(inputs));
  return { name, files: files.length, bytes: files.reduce((sum, { text }) => sum + text.length, 0), inputs };
}

/** CommonJS, because the stand-ins load these files with `require`. */
const libraryOptions = {
  format: "cjs",
  outExtension: { ".js": ".cjs" },
  banner: { js: '"use strict";' },
} satisfies BuildOptions;

/**
 * Escapes the characters that esbuild leaves in comments and regular expressions. A single one makes Node.js decode
 * the whole file, and keep it with two bytes for each character.
 */
function toAscii(code: string): string {
  return code.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Makes an `import()` of an entry's source load that entry's file, instead of a copy. */
function linkEntries(entries: Readonly<Record<string, string>>): Plugin {
  const locate = (path: string, folder: string) => (path.startsWith(".") ? resolve(folder, path) : path);
  const files = new Map(Object.entries(entries).map(([name, source]) => [locate(source, "."), `./${name}.mjs`]));
  const filter = new RegExp(
    Object.values(entries)
      .map((source) => basename(source))
      .join("|"),
  );

  return {
    name: "link-entries",
    setup({ onResolve }) {
      onResolve({ filter }, ({ path, kind, resolveDir }) => {
        const file = files.get(locate(path, resolveDir));
        if (kind !== "dynamic-import" || file === undefined) return undefined;
        return { path: file, external: true };
      });
    },
  };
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

/**
 * Leaves out two packages that libraries import, but that we never need:
 * - unzip-stream, for the downloads of `@actions/artifact`. A dependency of it has no licence: https://github.com/actions/toolkit/issues/2392
 * - supports-color, which `debug` uses if it happens to be installed. No audit would see it.
 */
const omittedPackages: Plugin = {
  name: "omitted-packages",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^(unzip-stream|supports-color)$/ }, ({ path }) => ({ path, namespace: "omitted" }));
    onLoad({ filter: /.*/, namespace: "omitted" }, () => ({ contents: "export default undefined;" }));
  },
};

/** The bot asks a layout only for its nodes. The code that detects and renders layouts would add 0.8 MB. */
const onlyNodeLists: Plugin = {
  name: "only-node-lists",
  setup({ onResolve }) {
    onResolve({ filter: /\.ts$/ }, ({ path, kind, importer }) => {
      const isMethod = kind === "dynamic-import" && /layouts[\\/][\w-]+[\\/]definition\.ts$/.test(importer);
      return isMethod && !path.endsWith("-nodes.ts") ? { path, namespace: "omitted" } : undefined;
    });
  },
};

export const buildOptions = {
  bundle: true,
  plugins: [requiredBuiltins, omittedPackages],
  format: "esm",
  platform: "node",
  // GitHub's runner has no newer version for actions.
  target: "node24",
  // Users can audit the code that they run, and stack traces need no source map.
  minify: false,
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
  outExtension: { ".js": ".mjs" },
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
function checkInputs(name: BundleName, inputs: readonly string[]): void {
  const forbidden = inputs.filter((input) => forbiddenInputs[name].test(input));
  if (forbidden.length > 0) throw new Error(`${name} must not contain ${forbidden.join(", ")}`);
}
