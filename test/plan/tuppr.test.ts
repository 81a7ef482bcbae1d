import { describe, expect, test } from "vitest";
import { diff, diffAll, edit, type Files } from "../support/diff-without-settings.ts";
import { smallTalhelper, talenv } from "../support/talhelper-repository.ts";

const talosPath = "kubernetes/apps/upgrades/os.yaml";
const kubernetesPath = "kubernetes/apps/upgrades/api.yaml";
const upgrade = (kind: string, version: string) => `apiVersion: tuppr.home-operations.com/v1alpha1
kind: ${kind}Upgrade
metadata:
  name: cluster
spec:
  ${kind.toLowerCase()}:
    version: ${version}
`;
const tuppr = { [talosPath]: upgrade("Talos", "v1.11.5"), [kubernetesPath]: upgrade("Kubernetes", "v1.34.1") };
const base: Files = { ...smallTalhelper(), ...tuppr };
const toTalos = (version: string, files = base) => edit(files, talosPath, "v1.11.5", version);

describe("a new version in one of tuppr's objects", () => {
  test("is named, and the configs are behind", async () => {
    const { headline, notes, comment, getsComment } = await diff(base, toTalos("v1.11.6"));

    expect(headline).toBe("Talos 1.11.5 → 1.11.6");
    expect(comment).toContain("tuppr's object specifies Talos 1.11.6");
    expect(notes).toContain("warning: The configs still specify Talos 1.11.5");
    expect(comment).toMatch(/set 1.11.6 in .*talenv.yaml/);
    expect(comment).toContain("releases/tag/v1.11.6");
    expect(getsComment).toBe(true);
  });

  test("is said once if the configs get it too", async () => {
    const { headline, notes, comment } = await diff(base, edit(toTalos("v1.11.6"), talenv, "v1.11.5", "v1.11.6"));

    expect(headline).toBe("Talos 1.11.5 → 1.11.6, 2 nodes reboot");
    expect(notes.filter((note) => note.startsWith("warning"))).toEqual([]);
    expect(comment.split("1.11.5 → 1.11.6")).toHaveLength(2);
    expect(comment).not.toContain("<details open>");
  });

  test("is an upgrade of Kubernetes", async () => {
    const { headline, notes } = await diff(base, edit(base, kubernetesPath, "v1.34.1", "v1.36.0"));

    expect(headline).toBe("Kubernetes 1.34.1 → 1.36.0");
    expect(notes).toContain("warning: Upgrading from Kubernetes v1.34.1 to v1.36.0 skips a minor version");
    expect(notes).toContainEqual(expect.stringMatching(/^warning: Talos 1.11.5 supports Kubernetes .* not 1.36.0/));
  });

  test.each(["v1.13.0", "v1.10.9"])("gets a warning for %s, but no red check", async (version) => {
    const { notes, conclusion } = await diff(base, toTalos(version));

    expect(notes.filter((note) => note.startsWith("warning") && !note.includes("The configs"))).not.toEqual([]);
    expect(conclusion).toBe("success");
  });

  test("is named in the cluster that the object belongs to", async () => {
    const inFolder = (folder: string) =>
      Object.entries(base).map(([path, text]) => [`${folder}/${path}`, text.replace("lab", folder)]);
    const both = Object.fromEntries([...inFolder("east"), ...inFolder("west")]);

    const plans = await diffAll(both, edit(both, `west/${talosPath}`, "v1.11.5", "v1.11.6"));

    expect(plans.map(({ headline }) => headline)).toEqual(["no changes", "Talos 1.11.5 → 1.11.6"]);
  });

  test("is compared with no cluster's configs if the object is as near to two", async () => {
    const inFolder = (folder: string) =>
      Object.entries(smallTalhelper()).map(([path, text]) => [`${folder}/${path}`, text.replace("lab", folder)]);
    const both = { ...Object.fromEntries([...inFolder("east"), ...inFolder("west")]), ...tuppr };

    const [east] = await diffAll(both, toTalos("v1.11.6", both));

    expect(east?.headline).toBe("Talos 1.11.5 → 1.11.6");
    expect(east?.notes.join()).not.toContain("The configs");
  });
});

describe("what decides whether Flux applies tuppr's object", () => {
  const list = "kubernetes/apps/upgrades/kustomization.yaml";
  const disabled = { ...base, [list]: "resources:\n  - api.yaml\n  # - os.yaml\n" };

  test("doesn't change what is said", async () => {
    expect((await diff(disabled, toTalos("v1.11.6", disabled))).headline).toBe("Talos 1.11.5 → 1.11.6");
  });

  test("is an input", async () => {
    expect((await diff(disabled, edit(disabled, list, "# ", ""))).headline).toBe("1 tuppr file not evaluated");
  });
});

test("a version that Flux fills in from another file is never 'no changes'", async () => {
  const settings = "kubernetes/settings.yaml";
  const variable = edit({ ...base, [settings]: "data:\n  API: v1.34.1\n" }, kubernetesPath, "v1.34.1", "$\u007bAPI}");

  expect(await diff(variable, edit(variable, settings, "v1.34.1", "v1.34.2"))).toMatchObject({ files: [settings] });
});

test("the nodes reboot even if tuppr's object has the version, because tuppr may not run", async () => {
  const upgraded = toTalos("v1.11.6");
  const { headline } = await diff(upgraded, edit(upgraded, talenv, "v1.11.5", "v1.11.6"));

  expect(headline).toBe("Talos 1.11.5 → 1.11.6, 2 nodes reboot");
});

test("a new object of tuppr with the configs' version is no news", async () => {
  expect((await diff(smallTalhelper(), base)).headline).toBe("2 files change");
});

test("a new object of tuppr names its version", async () => {
  const { comment, notes } = await diff(smallTalhelper(), toTalos("v1.11.6"));

  expect(comment).toContain("tuppr's object specifies Talos 1.11.6");
  expect(notes).toContain("warning: The configs still specify Talos 1.11.5");
});

test("another edit of tuppr's object is shown, and isn't an upgrade", async () => {
  const { headline, comment } = await diff(base, edit(base, talosPath, "spec:\n", "spec:\n  parallelism: 2\n"));

  expect(headline).toBe("1 file changes");
  expect(comment).toContain("+parallelism: 2");
});

test("warns if only the configs get a new version", async () => {
  const { notes } = await diff(base, edit(base, talenv, "v1.34.1", "v1.34.2"));

  expect(notes).toContain("warning: tuppr's object specifies Kubernetes 1.34.1, and the configs have 1.34.2");
});
