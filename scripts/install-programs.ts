/**
 * The first step of `npm run test:real`: installs the programs that are missing in .cache/programs/, without root.
 * Only a missing browser needs root, because it comes with libraries and fonts for the whole machine.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findBrowser } from "../test/real/support/find-browser.ts";
import { folderOf, packages } from "../test/real/support/programs.ts";

interface Installer {
  readonly source: keyof typeof packages;
  /** A command that succeeds if the installer is there. */
  readonly probe: readonly string[];
  readonly need: string;
  install(folder: string): void;
}

const installers: readonly Installer[] = [
  condaInstaller("conda"),
  condaInstaller("runner"),
  {
    source: "debian",
    probe: ["apt-get", "--version"],
    need: "apt-get, to download containerd, busybox, Alertmanager and WireGuard. Use Debian or Ubuntu, for example in a virtual machine.",
    install: unpackFromDebian,
  },
  {
    source: "python",
    probe: ["python3", "-m", "pip", "--version"],
    need: "Python 3 with pip, for minijinja. Run: sudo apt-get install python3-pip",
    install: installFromPip,
  },
];

const namespaces = {
  probe: ["unshare", "--user", "--map-root-user", "--net", "--mount", "true"],
  need:
    "the right to create user namespaces, in which the kubelets run. " +
    "On Ubuntu, run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0. Start a container with --privileged.",
};

const browser = {
  probe: ["sh", "-c", '[ "$(id -u)" = 0 ] && grep -qx ID=debian /etc/os-release'],
  need: "Chromium or Google Chrome, on the PATH or named in CHROMIUM. On Debian, run: sudo apt-get install chromium",
};

const lacksBrowser = findBrowser() === undefined;
const pending = installers.filter(({ source }) => !isInstalled(source));
const unmet = [...pending, namespaces, ...(lacksBrowser ? [browser] : [])].filter(({ probe }) => !succeeds(probe));
const needs = new Set(unmet.map(({ need }) => `- ${need}`));
if (needs.size > 0) fail(`The tests with real programs need:\n${[...needs].join("\n")}`);

for (const { source, install } of pending) {
  console.log(`Installing ${packages[source].join(", ")}`);
  install(folderOf(source));
  writeFileSync(receiptOf(source), packages[source].join("\n"));
}
if (lacksBrowser) installBrowser();

/** The file that lists the packages of the last install that finished. */
function receiptOf(source: Installer["source"]): string {
  return join(folderOf(source), "installed.txt");
}

function isInstalled(source: Installer["source"]): boolean {
  const receipt = receiptOf(source);
  return existsSync(receipt) && readFileSync(receipt, "utf8") === packages[source].join("\n");
}

function condaInstaller(source: "conda" | "runner"): Installer {
  return {
    source,
    probe: ["micromamba", "--version"],
    need: "micromamba on the PATH. See https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html",
    install(folder) {
      const verb = existsSync(join(folder, "conda-meta")) ? "install" : "create";
      const options = ["--yes", "--quiet", "--prefix", folder, "--override-channels", "--channel", "conda-forge"];
      run(["micromamba", verb, ...options, ...packages[source]]);
    },
  };
}

/** Uses package lists of its own, because the machine's may be empty or old, and only root can update those. */
function unpackFromDebian(folder: string): void {
  const scratch = mkdtempSync(join(tmpdir(), "talos-chatops-apt-"));
  process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));
  mkdirSync(join(scratch, "lists/partial"), { recursive: true });
  const apt = ["apt-get", "-qq", "-o", `Dir::State::Lists=${scratch}/lists`, "-o", `Dir::Cache=${scratch}`];

  // The update also fails for a source that we don't need. The download shows whether it was enough.
  const update = spawnSync("apt-get", [...apt.slice(1), "update"], { encoding: "utf8" });
  run([...apt, "download", ...packages.debian], { cwd: scratch, context: update.stderr });

  mkdirSync(folder, { recursive: true });
  for (const file of readdirSync(scratch).filter((name) => name.endsWith(".deb"))) {
    run(["dpkg-deb", "--extract", join(scratch, file), folder]);
  }
}

function installFromPip(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  run(["python3", "-m", "pip", "install", "--quiet", "--only-binary=:all:", "--target", folder, ...packages.python]);
}

function installBrowser(): void {
  console.log("Installing chromium");
  const update = spawnSync("apt-get", ["-qq", "update"], { encoding: "utf8" });
  const install = ["apt-get", "-qq", "install", "--no-install-recommends", "chromium", "fonts-liberation"];
  run(["env", "DEBIAN_FRONTEND=noninteractive", ...install], { context: update.stderr });
}

function succeeds([program = "", ...args]: readonly string[]): boolean {
  return spawnSync(program, args).status === 0;
}

/** Runs a command. Only if it fails, this shows the `context` and the command's output, and exits. */
function run([program = "", ...args]: readonly string[], { cwd = ".", context = "" } = {}): void {
  const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, encoding: "utf8" });
  if (status === 0) return;

  const output = error?.message ?? stdout + stderr;
  fail(`${context}${output}\nCannot install the programs. This command failed: ${program} ${args.join(" ")}`);
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
