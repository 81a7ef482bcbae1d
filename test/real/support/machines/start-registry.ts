import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, globSync, realpathSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { type HttpService, startHttpService } from "../../../../simulators/services/start-http-service.ts";
import { findProgram } from "./find-program.ts";

const manifestType = "application/vnd.oci.image.manifest.v1+json";

/**
 * Starts a registry in which every name is the same image: busybox, which sleeps until it is told to stop.
 *
 * It has every tag except `missing`.
 */
export function startRegistry(folder: string): Promise<HttpService> {
  const blobs = new Map<string, Buffer>();
  const store = (mediaType: string, bytes: Buffer) => {
    const digest = `sha256:${createHash("sha256").update(bytes).digest("hex")}`;
    blobs.set(digest, bytes);
    return { mediaType, digest, size: bytes.length };
  };
  const storeJson = (mediaType: string, value: object) => store(mediaType, Buffer.from(JSON.stringify(value)));

  const layer = store("application/vnd.oci.image.layer.v1.tar", packBusybox(folder));
  const config = storeJson("application/vnd.oci.image.config.v1+json", {
    os: "linux",
    architecture: process.arch === "x64" ? "amd64" : process.arch,
    config: { Env: ["PATH=/bin"], Cmd: ["sh", "-c", "trap exit TERM; sleep inf & wait"] },
    rootfs: { type: "layers", diff_ids: [layer.digest] },
  });
  const manifest = storeJson(manifestType, { schemaVersion: 2, mediaType: manifestType, config, layers: [layer] });

  return startHttpService(({ path }) => {
    const digest = /sha256:\w+$/.exec(path)?.[0] ?? manifest.digest;
    const body = blobs.get(digest);
    if (body === undefined || path.endsWith("/missing")) return { status: 404 };

    const headers = {
      "content-type": manifestType,
      "content-length": `${body.length}`,
      "docker-content-digest": digest,
    };
    return { status: 200, headers, body };
  });
}

function packBusybox(folder: string): Buffer {
  const bin = join(folder, "bin");
  cpSync(findProgram("busybox"), join(bin, "busybox"));
  const commands = execFileSync("busybox", ["--list"], { encoding: "utf8" }).trim().split("\n");
  for (const name of commands.filter((one) => one !== "busybox")) symlinkSync("busybox", join(bin, name));

  // The programs of Kubernetes need no library, but they name the host's loader.
  const loaders = globSync("{lib,lib64}/ld-linux*", { cwd: "/" });
  for (const loader of loaders) cpSync(realpathSync(`/${loader}`), join(folder, loader));

  return execFileSync("tar", ["-c", "-C", folder, "."], { maxBuffer: Number.POSITIVE_INFINITY });
}
