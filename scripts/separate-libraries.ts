import type { Plugin, PluginBuild } from "esbuild";

/**
 * Large libraries that many runs never use. Node.js scans the whole of a file before it runs any of it, so each gets
 * a file of its own. Only their named exports work, and they must not share state with another package.
 */
const libraries = ["age-encryption", "s3mini", "socks", "unbash", "undici"];

/**
 * Replaces each of these libraries by a stand-in, which loads `<library>.cjs` when one of its exports is first used.
 * That also spares most jobs undici, which the Actions toolkit imports at once, but needs only for a proxy.
 *
 * @param imported gets the libraries that the bundle imports. The caller has to build their files.
 */
export function separateLibraries(imported: Set<string>): Plugin {
  return {
    name: "separate-libraries",
    setup(build) {
      const filter = new RegExp(`^(${libraries.join("|")})$`);
      build.onResolve({ filter }, async ({ path, resolveDir, pluginData }) => {
        if (pluginData === ownLookup) return undefined;
        // A package can bring another version of the library, which stays in the bundle.
        const isOurVersion = (await locate(build, path, resolveDir)) === (await locate(build, path, process.cwd()));
        return isOurVersion ? { path, namespace: "separate" } : undefined;
      });

      build.onLoad({ filter, namespace: "separate" }, async ({ path }) => {
        imported.add(path);
        return { contents: await writeStandIn(path) };
      });
      build.onResolve({ filter: /\.cjs$/, namespace: "separate" }, ({ path }) => ({ path, external: true }));
    },
  };
}

const ownLookup = "separate-libraries";

async function locate(build: PluginBuild, library: string, resolveDir: string): Promise<string> {
  const { path } = await build.resolve(library, { kind: "import-statement", resolveDir, pluginData: ownLookup });
  return path;
}

async function writeStandIn(library: string): Promise<string> {
  // Node.js adds these two names to a CommonJS package, the second only in some versions.
  const names = Object.keys(await import(library)).filter((name) => name !== "default" && name !== "module.exports");
  const getters = names.map((name) => `get ${name}() { return load().${name}; },`);
  return `let library;
    const load = () => (library ??= require("./${library}.cjs"));
    module.exports = {\n${getters.join("\n")}\n};`;
}
