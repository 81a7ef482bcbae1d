import type { StaticComponent } from "./static-components.ts";

export interface ManifestVersions {
  /** Of the resource that the manifest is built from. */
  readonly version: number;
  /** The versions of the API server's config files, joined: `1112`. */
  readonly fileVersion: string;
}

/** The labels and annotations that Talos 1.13 writes into a static pod's manifest. */
export function staticPodMetadata(name: StaticComponent, image: string, { version, fileVersion }: ManifestVersions) {
  return {
    labels: {
      "app.kubernetes.io/component": "control-plane",
      "app.kubernetes.io/managed-by": "Talos",
      "app.kubernetes.io/name": name,
      "app.kubernetes.io/version": /:v(\d[^@/]*)/.exec(image)?.[1] ?? "",
      component: name,
      "k8s-app": name,
      tier: "control-plane",
    },
    annotations: {
      ...(name === "kube-apiserver" && { "talos.dev/config-file-version": fileVersion }),
      "talos.dev/config-version": String(version),
      "talos.dev/secrets-version": "1",
    },
  };
}
