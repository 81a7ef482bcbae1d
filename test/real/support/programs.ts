import { delimiter, join, resolve } from "node:path";

/** The official packages of the programs that `npm run test:real` installs, by where they come from. */
export const packages = {
  conda: [
    "act=0.2.87",
    "age=1.3.1",
    "coredns=1.8.4",
    "docker-compose=5.5.1",
    "etcd=3.4.16",
    "go-sops=3.13.1",
    "helmfile=1.5.2",
    "kubernetes-client=1.34.3",
    "kubernetes-helm=4.2.0",
    "kubernetes-server=1.34.3",
    "minio-server=2025.01.20.14.49.07",
    "ntfy=2.21.0",
    "runc=1.4.1",
    "shellcheck=0.11.0",
    "talosctl=1.12.6",
    "zizmor=1.23.1",
  ],
  // GitHub's runner starts actions with its own Node.js, which is older than ours. Only act gets this one.
  runner: ["nodejs=24.16.0"],
  // The release of Debian or Ubuntu decides their versions: it withdraws a version as soon as it has a fix for it.
  debian: ["busybox-static", "containerd", "prometheus-alertmanager", "wireguard-go"],
  // The version whose output our templates promise.
  python: ["minijinja==2.24.0"],
} as const;

/** The folder into which one source's packages are installed. */
export const folderOf = (source: keyof typeof packages) => resolve(".cache/programs", source);

/** The variables with which a process finds these programs before the machine's own. */
export const programVariables = {
  // A Debian package can have programs in either folder.
  PATH: [
    join(folderOf("conda"), "bin"),
    join(folderOf("debian"), "usr/bin"),
    join(folderOf("debian"), "bin"),
    process.env["PATH"],
  ].join(delimiter),
  PYTHONPATH: folderOf("python"),
};
