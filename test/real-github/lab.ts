/**
 * The lab is one long job on a machine of GitHub. It runs the simulated nodes, and next to them a self-hosted runner.
 * That job starts this file with the folder of the throw-away repository.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { readItems } from "../../playground/copy-example.ts";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { playgroundStore } from "../../playground/start-playground.ts";
import { startAkeyless } from "../../simulators/services/start-akeyless.ts";
import { startImageFactory } from "../../simulators/services/start-image-factory.ts";

/** The nodes start with the first one. */
export const versions = ["v1.11.5", "v1.11.6", "v1.11.7", "v1.11.8"] as const;

const secrets = join(import.meta.dirname, "../../examples/secrets");

if (process.argv[1] === import.meta.filename) await startNodes(process.argv[2] ?? ".", homedir());

/** Starts the secret store and the factory at the addresses in the settings, and the nodes. */
export async function startNodes(root: string, home: string) {
  const { main } = parse(await readFile(join(root, ".github/talos-chatops.yaml"), "utf8")).clusters;
  const portOf = (url: string) => Number(new URL(url).port);
  const { AKEYLESS_ACCESS_ID: accessId, AKEYLESS_ACCESS_KEY: accessKey } = playgroundStore;
  const items = await readItems(secrets);

  const services = await Promise.all([
    startAkeyless({ items, accessId, accessKey, port: portOf(main.secrets.akeyless.gateway) }),
    startImageFactory({ versions, schematics: "any", port: portOf(main.factory) }),
  ]);
  const { signal } = new AbortController();
  const { simulated: cluster } = await startExampleCluster({ root, secrets, speed: 100, signal });

  await mkdir(join(home, ".talos"), { recursive: true });
  await writeFile(join(home, ".talos/config"), cluster.talosconfig);
  return { cluster, stop: () => Promise.all([cluster.stop(), ...services.map(({ close }) => close())]) };
}

/** Returns the lab's workflow. It runs the nodes from the same commit as the action, `owner/talos-chatops@commit`. */
export function labWorkflow(action: string): string {
  const [repository, commit] = action.split("@");
  return `name: Lab
on: workflow_dispatch
permissions:
  contents: read
jobs:
  lab:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with: { path: cluster, persist-credentials: false }
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with: { repository: "${repository}", ref: "${commit}", path: project, persist-credentials: false }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - run: npm ci
        working-directory: project
      - name: Download the runner
        env:
          GH_TOKEN: \${{ github.token }}
        run: |
          gh release download --repo actions/runner --pattern 'actions-runner-linux-x64-*.tar.gz' --output runner.tar.gz
          mkdir runner && tar -xzf runner.tar.gz -C runner
      - name: Run the nodes and the runner
        env:
          TOKEN: \${{ secrets.RUNNER_TOKEN }}
        run: |
          node project/test/real-github/lab.ts cluster &
          timeout 120 sh -c 'until test -f ~/.talos/config; do sleep 1; done'
          # The inner runner must not inherit the variables of this job.
          alone() { env -i HOME="$HOME" PATH="$PATH" "$@"; }
          alone runner/config.sh --unattended --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" --token "$TOKEN" --labels talos
          alone runner/run.sh
`;
}
