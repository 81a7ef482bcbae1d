/** The gRPC services that a node has in its version and mode. */

import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import type { DescService } from "@bufbuild/protobuf";
import { Code, ConnectError, createContextValues } from "@connectrpc/connect";
import { connectNodeAdapter } from "@connectrpc/connect-node";
import { State } from "../../../src/adapters/talos/proto/cosi/resource/state_pb.ts";
import { ImageService } from "../../../src/adapters/talos/proto/machine/image_pb.ts";
import { LifecycleService } from "../../../src/adapters/talos/proto/machine/lifecycle_pb.ts";
import { MachineService } from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import { StorageService } from "../../../src/adapters/talos/proto/storage/storage_pb.ts";
import { TimeService } from "../../../src/adapters/talos/proto/time/time_pb.ts";
import { endWithError } from "../server/grpc-wire.ts";
import type { Machine } from "../state/machine.ts";
import { callerRolesKey } from "./call-context.ts";
import { answerHealthCheck, healthCheckPath } from "./cluster-service.ts";
import { frequentReads } from "./frequent-reads.ts";
import { createImageService } from "./image-service.ts";
import { createLifecycleService } from "./lifecycle-service.ts";
import { createMachineService, type NodeControls } from "./machine-service.ts";
import { createStateService } from "./state-service.ts";
import { createStorageService } from "./storage-service.ts";
import { createTimeService } from "./time-service.ts";

/** The limit that Talos' server and client share. */
const maxMessageBytes = 32 * 1024 * 1024;

export interface NodeServices {
  serve(request: Http2ServerRequest, response: Http2ServerResponse, roles: readonly string[]): void;
  /** Undefined if the node doesn't currently have the method. */
  isStreaming(path: string): boolean | undefined;
}

/** Before 1.13, maintenance mode serves only these. */
const oldMaintenanceMethods = new Set([
  "/cosi.resource.State/Get",
  "/cosi.resource.State/List",
  "/cosi.resource.State/Watch",
  "/machine.MachineService/ApplyConfiguration",
  "/storage.StorageService/Disks",
]);

/** Added in 1.13. */
const newPrefixes = [ImageService, LifecycleService].map(({ typeName }) => `/${typeName}/`);

/** Every node has these methods, but denies them to all roles. */
const writes = new Set(["Create", "Update", "Destroy"].map((name) => `/cosi.resource.State/${name}`));

export function createNodeServices(machine: Machine, controls: NodeControls): NodeServices {
  const machineService = createMachineService(machine, controls);
  const stateService = createStateService(machine);
  const reads = new Map([
    ...frequentReads(State, stateService, ["get", "list"]),
    ...frequentReads(MachineService, machineService, ["version", "hostname", "systemStat", "serviceList"]),
  ]);

  const callers = new WeakMap<object, readonly string[]>();
  const handler = connectNodeAdapter({
    connect: false,
    grpcWeb: false,
    acceptCompression: [],
    readMaxBytes: maxMessageBytes,
    writeMaxBytes: maxMessageBytes,
    contextValues: (request) => createContextValues().set(callerRolesKey, callers.get(request) ?? []),
    routes: (router) => {
      router.service(MachineService, machineService);
      router.service(State, stateService);
      router.service(StorageService, createStorageService(machine));
      router.service(ImageService, createImageService(machine));
      router.service(LifecycleService, createLifecycleService(machine));
      router.service(TimeService, createTimeService(machine));
    },
  });
  const streaming = new Map([
    ...methodKinds([MachineService, State, StorageService, ImageService, LifecycleService, TimeService]),
    [healthCheckPath, true],
  ]);
  return {
    serve: (request, response, roles) => {
      if (writes.has(request.url)) return endWithError(response, writeRefused());
      if (request.url === healthCheckPath) return answerHealthCheck(machine, response);

      const read = reads.get(request.url);
      if (read !== undefined) return read(request, response, createContextValues().set(callerRolesKey, roles));

      callers.set(request, roles);
      handler(request, response);
    },
    isStreaming: (path) => {
      const restricted = machine.inMaintenance && !machine.profile.ordinaryMaintenance;
      if (writes.has(path)) return false;
      if (!machine.profile.imageService && newPrefixes.some((prefix) => path.startsWith(prefix))) return undefined;
      return restricted && !oldMaintenanceMethods.has(path) ? undefined : streaming.get(path);
    },
  };
}

const writeRefused = () => new ConnectError("write access is not allowed", Code.PermissionDenied);

function methodKinds(services: readonly DescService[]): ReadonlyMap<string, boolean> {
  return new Map(
    services.flatMap((service) =>
      service.methods.map((method) => [
        `/${service.typeName}/${method.name}`,
        method.methodKind === "server_streaming" || method.methodKind === "bidi_streaming",
      ]),
    ),
  );
}
