import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// package.json
var package_default = {
  name: "talos-chatops",
  version: "0.1.0",
  description: "Operate Talos Linux clusters from pull requests: a GitHub Action, a ChatOps bot and a CLI",
  license: "MIT",
  repository: {
    type: "git",
    url: "git+https://github.com/OWNER/talos-chatops.git"
  },
  type: "module",
  engines: {
    node: "^20.19 || >=22.12"
  },
  files: [
    "dist/cli",
    "dist/bot",
    "examples/workflows"
  ],
  devDependencies: {
    "@actions/core": "3.0.1",
    "@actions/github": "9.1.1",
    "@biomejs/biome": "2.5.15",
    "@bufbuild/buf": "1.74.0",
    "@bufbuild/protobuf": "2.17.0",
    "@bufbuild/protoc-gen-es": "2.17.0",
    "@connectrpc/connect": "2.2.0",
    "@connectrpc/connect-node": "2.2.0",
    "@kubernetes/client-node": "2.0.1",
    "@marcbachmann/cel-js": "8.0.0",
    "@noble/ciphers": "2.4.0",
    "@noble/curves": "2.4.0",
    "@noble/hashes": "2.4.0",
    "@octokit/auth-app": "8.3.1",
    "@octokit/plugin-retry": "8.1.1",
    "@octokit/plugin-throttling": "11.0.5",
    "@octokit/rest": "22.0.1",
    "@octokit/webhooks-examples": "7.6.1",
    "@octokit/webhooks-methods": "6.0.0",
    "@octokit/webhooks-schemas": "7.6.1",
    "@talos-chatops/node": "file:scripts/node",
    "@types/node": "24.19.2",
    "@types/pngjs": "6.0.5",
    actionlint: "2.0.6",
    "age-encryption": "0.3.1",
    ajv: "8.20.0",
    "axe-core": "4.14.1",
    bottleneck: "2.19.5",
    commander: "15.1.0",
    "dependency-cruiser": "17.4.3",
    diff: "9.0.0",
    esbuild: "0.28.2",
    "fast-check": "4.10.2",
    gifenc: "1.0.3",
    "markdown-it": "15.0.3",
    "markdown-it-footnote": "4.0.0",
    "minijinja-js": "2.11.0",
    nock: "15.0.6",
    nunjucks: "3.2.4",
    "p-map": "7.1.1",
    parse5: "8.1.1",
    pino: "10.4.0",
    "playwright-core": "1.66.1",
    pngjs: "7.0.0",
    probot: "14.3.2",
    "prom-client": "15.1.3",
    s3mini: "1.0.2",
    "smol-toml": "1.9.1",
    "toad-cache": "3.7.4",
    typescript: "6.0.3",
    unbash: "6.0.6",
    vitest: "5.1.1",
    yaml: "2.9.1",
    zod: "4.6.7"
  },
  overrides: {
    "@octokit/openapi-types": "27.0.0",
    typescript: "$typescript"
  },
  scripts: {
    start: "node playground/start.ts",
    example: "node playground/plan-example.ts",
    playground: "node playground/stay.ts",
    bot: "node --max-semi-space-size=4 src/bot.ts",
    build: "node scripts/build.ts",
    test: "vitest run",
    fuzz: "node scripts/fuzz.ts",
    check: "npm run check:style && npm run check:words && npm run check:publisher && npm run check:types && npm run check:imports && npm run check:workflows && npm run check:proto && npm run check:dist",
    "check:style": "biome ci .",
    "check:words": "node scripts/check-words.ts",
    "check:publisher": "node scripts/publisher.ts",
    "check:types": "tsc -p . --incremental --tsBuildInfoFile .cache/tsc.tsbuildinfo",
    "check:imports": "depcruise src",
    "check:workflows": "node scripts/check-workflows.ts",
    "check:proto": "node scripts/check-proto.ts",
    "check:dist": "node scripts/check-dist.ts",
    format: "biome check --write .",
    "generate:publisher": "node scripts/publisher.ts --write",
    "generate:docs": "node scripts/generate-docs.ts",
    "generate:pictures": "TAKE_PICTURES=1 vitest run test/playground/demo/browser.test.ts -t keyboard",
    "generate:proto": "buf generate",
    bench: "node bench/run.ts",
    "count:files": "node scripts/count-files.ts"
  },
  bin: {
    "talos-chatops": "dist/cli/index.mjs",
    "talos-chatops-bot": "dist/bot/index.mjs"
  }
};

export {
  package_default
};
