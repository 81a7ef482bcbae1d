/** Pulls images on a node, and runs the installer. */

import { Code, createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeControl } from "../../../operations/ports/node-control.ts";
import { failedCall, UserError } from "../../../shared/errors.ts";
import { NodeOutput } from "../../../shared/node-output.ts";
import { hasFeature } from "../../../talos/releases.ts";
import { readNodeLog } from "../connection/call-failure.ts";
import { ContainerDriver, ContainerdNamespace } from "../proto/common/common_pb.ts";
import { ImageService } from "../proto/machine/image_pb.ts";
import { LifecycleService } from "../proto/machine/lifecycle_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import { securityCall, versionCall } from "../reading/node-calls.ts";
import type { ControlCall, Execute } from "./execute.ts";
import { explainNodeError, notInstalled, type TalosRefusal } from "./execute.ts";
import { createPullMeter } from "./image-progress.ts";

type Images = Pick<NodeControl, "pullImage" | "installImage">;

type Store = keyof typeof stores;

/**
 * The containerd image stores, named as in talosctl. An install must use the store that its image was pulled into.
 * See Talos v1.13.9, cmd/talosctl/cmd/talos/image.go.
 */
const stores = {
  cri: { driver: ContainerDriver.CRI, namespace: ContainerdNamespace.NS_CRI },
  system: { driver: ContainerDriver.CRI, namespace: ContainerdNamespace.NS_SYSTEM },
  inmem: { driver: ContainerDriver.CONTAINERD, namespace: ContainerdNamespace.NS_SYSTEM },
} as const;

/**
 * Creates the calls that pull and install images. Before Talos 1.13, a pull uses the older API and an install fails.
 */
export function createImages({ execute, workMs }: { readonly execute: Execute; readonly workMs: number }): Images {
  const hasInstallApi = async (node: Node, signal: AbortSignal) => {
    const { version } = await execute(node, { ...versionCall, roles: readerRoles }, { signal });
    return hasFeature(version, "install-api");
  };

  // With SELinux enforcing, an installer can only run in Talos' own containerd, which keeps its images in memory.
  // See `ValidateUpgradeContainerd` in Talos v1.15.0, internal/app/lifecycle/lifecycle.go.
  const installerStore = async (node: Node, signal: AbortSignal): Promise<Store> => {
    const { selinuxState } = await execute(node, { ...securityCall, roles: readerRoles }, { signal });
    return selinuxState === "enabled, enforcing" ? "inmem" : "system";
  };

  return {
    // A pull is safe to retry.
    pullImage: async (node, image, { signal, onProgress, store = "installer" }) => {
      const legacy = { ...legacyPull(image, store === "cri" ? "cri" : "system"), limitMs: workMs };
      execute.requireRole(node, legacy);
      if (!(await hasInstallApi(node, signal))) return execute(node, legacy, { signal });

      const instance = store === "installer" ? await installerStore(node, signal) : store;
      const modern = { ...modernPull(image, instance, onProgress), limitMs: workMs };
      try {
        return await execute(node, modern, { signal });
      } catch (error) {
        if (isUnsupported(error)) return execute(node, legacy, { signal });
        throw error;
      }
    },
    installImage: async (node, image, { signal }) => {
      execute.requireRole(node, installAccess);
      if (!(await hasInstallApi(node, signal))) throw needsLaterTalos(node);
      await execute(node, { ...install(node, image, await installerStore(node, signal)), limitMs: workMs }, { signal });
    },
  };
}

const readerRoles = ["os:reader", "os:operator"];

const isUnsupported = (error: unknown): boolean => error instanceof UserError && error.code === "operation_unsupported";

const needsLaterTalos = ({ name }: Node): UserError =>
  failedCall(`Cannot install an image on ${name} while it runs`, "this requires Talos 1.13", {
    code: "operation_unsupported",
  });

/**
 * The pull errors that a retry won't fix. They are matched by text, because only a missing image has its own status.
 * See Talos v1.14.0-rc.1, internal/app/images/images.go and internal/pkg/containers/image/pull.go.
 */
const permanentPullFailures = [
  {
    text: /\b(401 Unauthorized|403 Forbidden)|pull access denied/,
    message: "was denied access by the registry",
    hint: "Check the image name and the node's registry credentials.",
  },
  {
    text: /failed to parse image reference|\b400 Bad Request/,
    message: "reported that the image reference is invalid",
    hint: "Check the image name. An extension may not exist for that version.",
  },
  {
    text: /verification denied by matched rule|x509: /,
    message: "doesn't trust the image or its registry",
    hint: "Check the node's image verification rules and the registry's certificate.",
  },
  { text: /no space left on device/, message: "has no disk space left", hint: "Free up space on the node." },
];

const missingImage = {
  errorCode: "operation_refused",
  message: "didn't find the image in the registry",
  hint: "Check the image name. An extension may not exist for that version.",
} as const;

const failedDownload = {
  errorCode: "operation_refused",
  isOutage: true,
  message: "failed to download the image",
  hint: "Check that the registry is available, and that the node can reach it.",
} as const;

/** Explains the errors of a pull. The first match wins, so the catch-all `failedDownload` comes last. */
export const pullRefusals: readonly TalosRefusal[] = [
  { ...missingImage, code: Code.NotFound },
  ...[Code.Unknown, Code.Internal].flatMap((code): TalosRefusal[] => [
    ...permanentPullFailures.map((failure): TalosRefusal => ({ ...failure, code, errorCode: "operation_refused" })),
    { ...failedDownload, code },
  ]),
];

/**
 * Explains the pull errors of an upgrade before Talos 1.13, which have the same status as other upgrade errors.
 * The node has already retried for up to 20 minutes. See Talos v1.12.0, internal/pkg/containers/image/image.go.
 */
export const upgradePullRefusals: readonly TalosRefusal[] = [
  { ...missingImage, text: /: not found/ },
  ...permanentPullFailures,
  { ...failedDownload, text: /./ },
].map(({ text, ...failure }) => ({
  ...failure,
  code: Code.Unknown,
  errorCode: "operation_refused",
  text: new RegExp(`failed to pull image.*(${text.source})`, "s"),
}));

/** Creates the pull call of Talos 1.13 and later. It returns the image pinned by digest, if the node reports one. */
const modernPull = (image: string, store: Store, onProgress?: (percent: number) => void): ControlCall<string> => ({
  action: "pull the image",
  roles: ["os:operator"],
  refusals: pullRefusals,
  isDownload: true,
  run: async (transport, options) => {
    const meter = createPullMeter(onProgress);
    const responses = createClient(ImageService, transport).pull(
      { containerd: stores[store], imageRef: image },
      options,
    );
    let pulledName: string | undefined;
    for await (const { response } of responses) {
      if (response.case === "name") pulledName = response.value;
      if (response.case === "pullProgress") meter.update(response.value);
    }

    if (pulledName === undefined) throw missingResult("pull the image");
    meter.finish();
    const hasDigest = /^[\w.:/-]+@sha256:[0-9a-f]{64}$/.test(pulledName);
    return hasDigest ? pulledName : image;
  },
});

const legacyPull = (image: string, store: Store): ControlCall<string> => ({
  action: "pull the image",
  roles: ["os:operator"],
  refusals: pullRefusals,
  isDownload: true,
  run: async (transport, options) => {
    const { namespace } = stores[store];
    await createClient(MachineService, transport).imagePull({ namespace, reference: image }, options);
    return image;
  },
});

const installRefusals: readonly TalosRefusal[] = [
  {
    code: Code.FailedPrecondition,
    text: /in progress/i,
    errorCode: "node_busy",
    message: "is busy with another installation",
    hint: "Wait until the node has finished, then try again.",
  },
  { ...notInstalled, text: /container mode|not installed/ },
  {
    code: Code.Internal,
    text: /not found/i,
    errorCode: "operation_refused",
    message: "no longer has the image",
    hint: "Pull it again.",
  },
];

const installAccess = { action: "install the image", roles: ["os:admin"] };

/** Creates the install call. Never retried, because the installer may keep running after a disconnect. */
const install = (node: Node, image: string, store: Store): ControlCall<void> => ({
  ...installAccess,
  once: true,
  run: async (transport, options) => {
    const request = { containerd: stores[store], source: { imageName: image } };
    let exitCode: number | undefined;
    let output = "";
    try {
      for await (const { progress } of createClient(LifecycleService, transport).upgrade(request, options)) {
        if (progress?.response.case === "message") output += progress.response.value;
        if (progress?.response.case === "exitCode") exitCode = progress.response.value;
      }
    } catch (error) {
      throw explainNodeError(error, { node, action: "install the image", refusals: installRefusals, output }) ?? error;
    }

    if (exitCode === undefined) throw missingResult("install the image");
    if (exitCode !== 0) throw installerFailed(node, exitCode, new NodeOutput(output));
  },
});

/** Creates the error for a stream that ended with status OK before it sent a result. */
const missingResult = (action: string): UserError =>
  failedCall(`Cannot ${action}`, "the node's response ended without a result", {
    code: "node_failed",
    hint: "Check the node before you try again. It may have been shutting down.",
  });

/**
 * The meaning of the installer's exit codes. Before 1.14, installers exit with 1 for every failure.
 * With 2 to 5, the installer hasn't written anything.
 * See Talos v1.15.0, pkg/machinery/constants/constants.go, and v1.13.14, cmd/installer/cmd/installer/root.go.
 */
const exitCodes: Readonly<Record<number, string>> = {
  2: "invalid input",
  3: "unsupported machine",
  4: "incompatible with the running version or the node's state",
  5: "missing dependency",
  6: "disk read or write failed",
  7: "writing the system or its boot entry failed",
};

function installerFailed(node: Node, exitCode: number, cause: NodeOutput): UserError {
  const meaning = exitCodes[exitCode];
  const reason = `the installer exited with ${exitCode}${meaning ? ` (${meaning})` : ""}`;
  const isRefusal = exitCode >= 2 && exitCode <= 5;
  const advice = isRefusal
    ? "The running system is unchanged. The next attempt first reboots the node, to find out which version it starts."
    : "The node keeps running, but its next boot may start the new version without a fallback. To try again, run `<command> --allow lose-fallback`.";

  return failedCall(`Cannot install the image on ${node.name}`, reason, {
    code: isRefusal ? "operation_refused" : "install_failed",
    cause,
    hint: `${advice} ${readNodeLog(node)}`,
  });
}
