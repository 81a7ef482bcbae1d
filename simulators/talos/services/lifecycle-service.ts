/** machine.LifecycleService, since Talos 1.13. It only runs the installer, while the system keeps running. */
import { Code, ConnectError, type HandlerContext, type ServiceImpl } from "@connectrpc/connect";
import type {
  LifecycleService,
  LifecycleServiceInstallRequest,
  LifecycleServiceUpgradeRequest,
} from "../../../src/adapters/talos/proto/machine/lifecycle_pb.ts";
import { finishInstaller, planInstaller } from "../lifecycle/installer.ts";
import { pause } from "../lifecycle/pause.ts";
import type { ImageContents } from "../state/disk.ts";
import type { Machine } from "../state/machine.ts";
import { isAtLeast } from "../version-profile.ts";
import { toInstance } from "./containerd-instance.ts";
import { recordWrite } from "./record-write.ts";

type Request = LifecycleServiceInstallRequest | LifecycleServiceUpgradeRequest;

export function createLifecycleService(machine: Machine): ServiceImpl<typeof LifecycleService> {
  return {
    install: async function* (request, context) {
      recordWrite(machine, "LifecycleService.Install", { image: request.source?.imageName ?? "" });
      requireIdle(machine);
      refuseInstall(machine, request);
      yield* runInContainer(machine, request, context, { upgrade: false });
    },
    upgrade: async function* (request, context) {
      recordWrite(machine, "LifecycleService.Upgrade", { image: request.source?.imageName ?? "" });
      requireIdle(machine);
      if (!machine.disk.installed) throw new ConnectError("machine is not installed", Code.FailedPrecondition);
      requireImage(request);
      requireAllowedInstance(machine, request);
      yield* runInContainer(machine, request, context, { upgrade: true });
    },
  };
}

function requireIdle({ installing }: Machine): void {
  if (installing)
    throw new ConnectError("another installation/upgrade is already in progress", Code.FailedPrecondition);
}

/** See `ValidateUpgradeContainerd` in Talos v1.15.0, internal/app/lifecycle/lifecycle.go. */
function requireAllowedInstance({ enforcesSelinux, profile }: Machine, { containerd }: Request): void {
  if (!enforcesSelinux || !isAtLeast(profile, "1.15") || toInstance(containerd) === "inmem") return;
  const message = "upgrade using the CRI containerd instance is not supported when SELinux is in enforcing mode";
  throw new ConnectError(message, Code.FailedPrecondition);
}

function refuseInstall(machine: Machine, request: LifecycleServiceInstallRequest): void {
  if (machine.disk.installed) throw new ConnectError("machine is already installed", Code.AlreadyExists);
  requireImage(request);
  const disk = request.destination?.disk ?? "";
  if (disk === "") throw new ConnectError("destination disk is required", Code.InvalidArgument);
  if (machine.disks.some(({ device }) => device === disk)) return;
  const reason = `lstat ${disk}: no such file or directory`;
  throw new ConnectError(`invalid disk path: ${reason}`, Code.InvalidArgument);
}

function requireImage({ source }: Request): void {
  if ((source?.imageName ?? "") === "")
    throw new ConnectError("installer image name is required", Code.InvalidArgument);
}

/**
 * Streams the output, then the exit code. The installer keeps running after a disconnect.
 * See Talos v1.15.0, internal/app/lifecycle/container.go.
 */
async function* runInContainer(
  machine: Machine,
  request: Request,
  { signal }: HandlerContext,
  options: { readonly upgrade: boolean },
) {
  const contents = installerIn(machine, request, options);
  const run = planInstaller(machine, contents);
  const { lines, exitCode } = run;
  const ended = Promise.withResolvers<void>();
  machine.installing = true;
  machine.hasRunInstaller = true;
  machine.later(machine.timing.installMs, () => {
    machine.installing = false;
    finishInstaller(machine, contents, run, { ...options, isLifecycleService: true });
    machine.changed();
    ended.resolve();
  });
  machine.changed();

  // A message has whatever was printed since the last one, so it can hold several lines.
  const messages = [lines.slice(0, 2), ...lines.slice(2).map((line) => [line])];
  const interruption = machine.faults.get("installer-interrupted")?.messages ?? messages.length;
  for (const message of messages.slice(0, interruption)) {
    const time = machine.clock.now().toISOString().slice(0, 19).replaceAll("-", "/").replace("T", " ");
    const value = message.map((line) => `${time} ${line}\n`).join("");
    yield { progress: { response: { case: "message" as const, value } } };
    if (machine.installing) await pause(machine, machine.timing.installMs / messages.length, signal);
  }
  if (machine.faults.has("installer-interrupted"))
    throw new ConnectError("error reading from server: EOF", Code.Unavailable);
  await ended.promise;
  yield { progress: { response: { case: "exitCode" as const, value: exitCode } } };
}

/** The image must already be in the given containerd instance. This call doesn't pull. */
function installerIn(
  machine: Machine,
  { containerd, source }: Request,
  { upgrade }: { upgrade: boolean },
): ImageContents {
  const name = source?.imageName ?? "";
  const found = machine.imageStore.find(toInstance(containerd), name);
  if (found?.image.kind === "installer") return found.image.contents;
  const failed = upgrade ? "upgrade failed" : "installation failed";
  const reason =
    found === undefined
      ? `installer image ${JSON.stringify(name)} not found in containerd store: image ${JSON.stringify(name)}: not found`
      : 'failed to start task: exec: "/bin/installer": stat /bin/installer: no such file or directory';
  throw new ConnectError(`${failed}: ${reason}`, Code.Internal);
}
