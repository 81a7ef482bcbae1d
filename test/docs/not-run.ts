/** The documented commands that commands.test.ts doesn't execute, and why. */
export const notRun: readonly (readonly [lines: RegExp, reason: string])[] = [
  [
    /^npm (ci|test|run test:(journeys|real)|run check(:\w+)?)$/,
    ".ci/run runs them, and they can't run inside the tests",
  ],
  [/^npm (start|run playground)$/, "they run until you stop them; test/playground/ starts them"],
  [/^npm exec -- node test\/real\//, "it needs the real programs, and opens a shell"],
  [/^npm run (build|format|generate:\w+)$/, "they rewrite the checkout"],
  [/^npm run (fuzz|explore|bench)\b/, "they take minutes; test/fuzz/ runs fewer cases"],
  [/^LAG_SEEDS=/, "it takes an hour; test/journeys/lagging-github.test.ts runs one seed"],
  [/^npm run test:talos\b/, "it needs a throw-away cluster; test/journeys/talos-suite.test.ts runs it"],
  [/^npm run test:(coverage|mutations)$/, "they run the tests again, for minutes or hours"],
  [/^node dist\/bot\/index\.mjs$/, "it runs until you stop it; test/release/package.test.ts starts it"],
  [/^node \.\.\/\S+ setup\b/, "they wait for a terminal or a browser; test/onboarding/setup/ plays both"],
  [/^(\w+=\S+ )?(docker|helm|kubectl) |^charts=/, "they need a registry or a real cluster"],
  [/^npm (login|init|pkg set|publish|trust|deprecate)\b/, "they create the package on npm, and need an account"],
  [/^(GITHUB_TOKEN=\S+ )?npm run test:github\b/, "it needs real GitHub; test/journeys/test-github.test.ts runs it"],
  [/^age(-keygen)? /, "npm ci doesn't install age"],
  [/ rescued\b/, "they need talosctl and the files of a real etcd"],
  [/^npm (run|sbom|exec -- node script\.ts)$/, "they describe npm, and name no real script"],
  [/,u-local /, "the simulated nodes have no user volumes"],
  [/^\/talos (upgrde all|approve)$/, "a deliberate typo, and a command's name in a sentence"],
];
