import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  UnansweredError,
  apply,
  createExecute,
  notInstalled
} from "./chunk-YHEVELLC.mjs";
import {
  bootTimeCall,
  readNodeLog,
  require_node_http2,
  require_node_zlib,
  versionCall
} from "./chunk-RBCOPQIS.mjs";
import "./chunk-3A5EYTHE.mjs";
import {
  Code,
  Code2,
  ConnectError,
  ContainerDriver,
  ContainerdNamespace,
  MachineService,
  RebootRequest_Mode,
  ResetRequest_WipeMode,
  SequenceEventSchema,
  SequenceEvent_Action,
  ServiceStateEventSchema,
  UpgradeRequest_RebootMode,
  createClient,
  fileDesc,
  file_common_common,
  file_google_protobuf_duration,
  file_google_protobuf_empty,
  file_google_protobuf_timestamp,
  fromBinary,
  serviceDesc
} from "./chunk-L5TPSRCI.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-YL2PQB22.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-RRMS3QLB.mjs";
import "./chunk-XH5YQUDX.mjs";
import {
  require_promises
} from "./chunk-UYJFSMS7.mjs";
import "./chunk-XBFSCTQ6.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/talos/connection/stream-data.ts
var import_node_http2 = __toESM(require_node_http2(), 1);
async function* streamData(sessions, path, options) {
  const { signal, timeoutMs } = options;
  const stream = await openStream(sessions, path, options);
  const checkStatus = watchStatus(stream);
  const cancel = () => stream.close(import_node_http2.constants.NGHTTP2_CANCEL);
  const late = setTimeout(() => stream.destroy(new ConnectError("timed out", Code.DeadlineExceeded)), timeoutMs);
  signal?.addEventListener("abort", cancel, { once: true });
  try {
    const read = createDataReader();
    for await (const piece of stream) {
      sessions.notifyResponseByteRead(stream);
      const data = read(piece);
      if (data.length > 0) yield data;
    }
    checkStatus();
  } catch (error) {
    throw asConnectError(error);
  } finally {
    clearTimeout(late);
    signal?.removeEventListener("abort", cancel);
    cancel();
  }
}
async function openStream(sessions, path, options) {
  const { headers, timeoutMs } = options;
  const fixed = { "content-type": "application/grpc", te: "trailers", "grpc-timeout": `${timeoutMs}m` };
  const stream = await sessions.request("POST", path, { ...Object.fromEntries(new Headers(headers)), ...fixed }, {});
  stream.on("error", () => void 0);
  stream.end(Buffer.alloc(5));
  return stream;
}
function watchStatus(stream) {
  let trailers = {};
  let isGrpc = false;
  stream.on("response", (headers) => {
    isGrpc = headers["content-type"]?.startsWith("application/grpc") === true;
    trailers = { ...headers, ...trailers };
  });
  stream.on("trailers", (received) => {
    trailers = { ...trailers, ...received };
  });
  return () => {
    const status = trailers["grpc-status"];
    if (status === void 0) throw new ConnectError(isGrpc ? "no status" : "HTTP 1", Code.Unknown);
    if (status !== "0") throw statusError(String(status), String(trailers["grpc-message"] ?? ""));
  };
}
function statusError(status, message) {
  const code = Number(status) in Code ? Number(status) : Code.Unknown;
  return new ConnectError(decode(message), code, { "grpc-status": status });
}
function decode(message) {
  try {
    return decodeURIComponent(message);
  } catch {
    return message;
  }
}
function asConnectError(error) {
  if (error instanceof ConnectError || error instanceof RangeError) return error;
  return new ConnectError("the connection was lost", Code.Unavailable, void 0, void 0, error);
}
var dataField = 2;
var maxMessageBytes = 32 * 1024 * 1024;
function createDataReader() {
  let part = "frame";
  let headUsed = 0;
  let messageLeft = 0;
  let field = 0;
  let value = 0;
  let shift = 0;
  let contentLeft = 0;
  const begin = (next) => {
    part = next === "tag" && messageLeft === 0 ? "frame" : next;
    [value, shift, headUsed] = [0, 0, 0];
  };
  const readHead = (byte) => {
    if (headUsed === 0 && byte !== 0) throw new RangeError("a compressed message");
    value = headUsed === 0 ? 0 : value * 256 + byte;
    headUsed += 1;
    if (headUsed < 5) return;
    if (value > maxMessageBytes) throw new RangeError("a message that is too long");
    messageLeft = value;
    begin("tag");
  };
  const readNumber = (byte) => {
    if (messageLeft === 0 || shift > 28) throw new RangeError("a malformed message");
    messageLeft -= 1;
    value += (byte & 127) * 2 ** shift;
    shift += 7;
    if (byte < 128) endNumber();
  };
  const endNumber = () => {
    if (part === "varint") return begin("tag");
    if (part === "tag") {
      const wireType = value & 7;
      field = value >>> 3;
      if (wireType !== 2 && wireType !== 0) throw new RangeError("an unsupported wire type");
      return begin(wireType === 2 ? "length" : "varint");
    }
    if (value > messageLeft) throw new RangeError("a field longer than its message");
    contentLeft = value;
    begin(field === dataField ? "data" : "other");
    if (contentLeft === 0) begin("tag");
  };
  const readContent = (piece, from, to) => {
    const length = Math.min(contentLeft, piece.length - from);
    const isData = part === "data";
    if (isData) piece.copyWithin(to, from, from + length);
    contentLeft -= length;
    messageLeft -= length;
    if (contentLeft === 0) begin("tag");
    return { length, data: isData ? length : 0 };
  };
  return (piece) => {
    let used = 0;
    for (let at = 0; at < piece.length; ) {
      if (part === "data" || part === "other") {
        const { length, data } = readContent(piece, at, used);
        used += data;
        at += length;
        continue;
      }
      const byte = piece[at] ?? 0;
      at += 1;
      if (part === "frame") readHead(byte);
      else readNumber(byte);
    }
    return piece.subarray(0, used);
  };
}

// src/adapters/talos/reading/read-bootstrap.ts
async function readBootstrap(transport, options) {
  const last = await findEvent(transport, options, 1, ({ data }) => Boolean(data?.typeUrl));
  return isBootstrap(await findEvent(transport, options, -1, (event) => event.id === last.id || isBootstrap(event)));
}
async function findEvent(transport, options, tailEvents, matches) {
  const stop = new AbortController();
  const signal = AbortSignal.any([stop.signal, options.signal ?? stop.signal]);
  let found;
  try {
    for await (const event of createClient(MachineService, transport).events({ tailEvents }, { ...options, signal })) {
      if (found !== void 0 || !matches(event)) continue;
      found = event;
      stop.abort();
    }
  } catch (error) {
    if (found === void 0) throw error;
  }
  if (found === void 0) throw new TypeError("an incomplete list of events");
  return found;
}
function isBootstrap({ data }) {
  if (!data?.typeUrl.endsWith(`/${ServiceStateEventSchema.typeName}`)) return false;
  const { service, message } = fromBinary(ServiceStateEventSchema, data.value);
  return service === "etcd" && message === "Bootstrap requested";
}

// src/adapters/talos/writing/etcd.ts
function createEtcd(execute, workMs) {
  return {
    forfeitLeadership: async (node, waiting) => {
      if (node.role === "controlplane") await execute(node, forfeit, waiting);
    },
    removeMember: (via, memberId, waiting) => execute(via, remove(via, memberId), waiting),
    bootstrap: (node, { recover }, waiting) => execute(node, bootstrap(recover), waiting),
    uploadSnapshot: (node, read, waiting) => execute(node, { ...upload(read), limitMs: workMs }, waiting)
  };
}
var bootstrap = (recoverEtcd) => ({
  action: "bootstrap etcd",
  roles: ["os:admin"],
  once: true,
  refusals: [
    {
      ...{ code: Code.FailedPrecondition, text: /time is not in sync/, as: "node_busy" },
      message: "hasn't synchronized its clock yet",
      hint: "Check that it can reach its time servers."
    },
    { code: Code.FailedPrecondition, text: /not available yet/, as: "node_busy", message: "is still booting" },
    { code: Code.AlreadyExists, as: "operation_refused", message: "already has etcd data" }
  ],
  run: async (transport, options) => {
    await createClient(MachineService, transport).bootstrap({ recoverEtcd }, options);
  }
});
var etcdDataCall = {
  action: "check for etcd data",
  roles: ["os:reader", "os:operator"],
  run: async (transport, options) => {
    const client = createClient(MachineService, transport);
    const files = [];
    for await (const file of client.list({ root: "/var/lib/etcd" }, options)) files.push(file);
    if (files.length === 0 || files.some(({ error }) => error !== "")) throw new TypeError("an incomplete list");
    return files.some(({ relativeName }) => relativeName !== ".") || readBootstrap(transport, options);
  }
};
var upload = (read) => ({
  action: "upload the etcd snapshot",
  roles: ["os:admin"],
  refusals: [{ code: Code.FailedPrecondition, as: "node_busy", message: "is still booting" }],
  run: async (transport, options) => {
    await createClient(MachineService, transport).etcdRecover(toMessages(read()), options);
  }
});
var uploadMessageBytes = 1024 * 1024;
async function* toMessages(chunks) {
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += uploadMessageBytes)
      yield { bytes: chunk.subarray(at, at + uploadMessageBytes) };
  }
}
var forfeit = {
  action: "transfer etcd leadership",
  roles: ["os:admin"],
  refusals: [
    {
      ...{ code: Code.Unknown, as: "operation_refused" },
      message: "got no response from etcd, or found no member to take over",
      hint: "Check the members: talosctl etcd status."
    }
  ],
  run: async (transport, options) => {
    try {
      await createClient(MachineService, transport).etcdForfeitLeadership({}, options);
    } catch (error) {
      if (!(error instanceof ConnectError && /only one member/.test(error.rawMessage))) throw error;
    }
  }
};
var remove = (via, memberId) => ({
  action: "remove an etcd member",
  roles: ["os:admin"],
  refusals: [
    {
      ...{ code: Code.Unknown, as: "operation_refused" },
      message: "got no response from etcd, or too few members would remain",
      hint: "Check the members: talosctl etcd members."
    }
  ],
  run: async (transport, options) => {
    const request = { memberId: parseId(via, memberId) };
    try {
      await createClient(MachineService, transport).etcdRemoveMemberByID(request, options);
    } catch (error) {
      if (!(error instanceof ConnectError && error.code === Code.NotFound)) throw error;
    }
  }
});
function parseId({ name }, id) {
  if (/^[0-9a-f]{1,16}$/i.test(id)) return BigInt(`0x${id}`);
  throw new UserError(`Cannot remove an etcd member through ${name}: its ID isn't hexadecimal`, {
    code: "operation_refused"
  });
}
async function* streamSnapshot(node, { execute, limitMs, signal }) {
  const over = new AbortController();
  const waiting = { signal: AbortSignal.any([signal, over.signal]) };
  try {
    const { first, rest } = await execute(node, { ...firstPiece, limitMs }, waiting);
    if (first.done === true) return;
    yield first.value;
    for (; ; ) {
      const next = await rest.next().catch(() => {
        signal.throwIfAborted();
        throw interrupted(node);
      });
      if (next.done === true) return;
      yield next.value;
    }
  } finally {
    over.abort();
  }
}
var firstPiece = {
  action: "take an etcd snapshot",
  roles: ["os:etcd:backup", "os:operator"],
  run: async (_transport, options, sessions) => {
    const rest = streamData(sessions, "/machine.MachineService/EtcdSnapshot", options);
    return { first: await rest.next(), rest };
  }
};
var interrupted = ({ name }) => new UserError(`Cannot take an etcd snapshot on ${name}: the connection was lost`, {
  code: "unreachable",
  hint: "Try again."
});

// src/adapters/talos/proto/machine/image_pb.ts
var file_machine_image = /* @__PURE__ */ fileDesc("ChNtYWNoaW5lL2ltYWdlLnByb3RvEgdtYWNoaW5lIkkKF0ltYWdlU2VydmljZUxpc3RSZXF1ZXN0Ei4KCmNvbnRhaW5lcmQYASABKAsyGi5jb21tb24uQ29udGFpbmVyZEluc3RhbmNlIuQBChhJbWFnZVNlcnZpY2VMaXN0UmVzcG9uc2USDAoEbmFtZRgBIAEoCRIOCgZkaWdlc3QYAiABKAkSDAoEc2l6ZRgDIAEoAxIuCgpjcmVhdGVkX2F0GAQgASgLMhouZ29vZ2xlLnByb3RvYnVmLlRpbWVzdGFtcBI9CgZsYWJlbHMYBSADKAsyLS5tYWNoaW5lLkltYWdlU2VydmljZUxpc3RSZXNwb25zZS5MYWJlbHNFbnRyeRotCgtMYWJlbHNFbnRyeRILCgNrZXkYASABKAkSDQoFdmFsdWUYAiABKAk6AjgBIlwKF0ltYWdlU2VydmljZVB1bGxSZXF1ZXN0Ei4KCmNvbnRhaW5lcmQYASABKAsyGi5jb21tb24uQ29udGFpbmVyZEluc3RhbmNlEhEKCWltYWdlX3JlZhgDIAEoCSKVAgodSW1hZ2VTZXJ2aWNlUHVsbExheWVyUHJvZ3Jlc3MSPQoGc3RhdHVzGAEgASgOMi0ubWFjaGluZS5JbWFnZVNlcnZpY2VQdWxsTGF5ZXJQcm9ncmVzcy5TdGF0dXMSKgoHZWxhcHNlZBgCIAEoCzIZLmdvb2dsZS5wcm90b2J1Zi5EdXJhdGlvbhIOCgZvZmZzZXQYAyABKAMSDQoFdG90YWwYBCABKAMiagoGU3RhdHVzEg8KC0RPV05MT0FESU5HEAASFQoRRE9XTkxPQURfQ09NUExFVEUQARIOCgpFWFRSQUNUSU5HEAISFAoQRVhUUkFDVF9DT01QTEVURRADEhIKDkFMUkVBRFlfRVhJU1RTEAQiZgoYSW1hZ2VTZXJ2aWNlUHVsbFByb2dyZXNzEhAKCGxheWVyX2lkGAEgASgJEjgKCHByb2dyZXNzGAIgASgLMiYubWFjaGluZS5JbWFnZVNlcnZpY2VQdWxsTGF5ZXJQcm9ncmVzcyJyChhJbWFnZVNlcnZpY2VQdWxsUmVzcG9uc2USDgoEbmFtZRgBIAEoCUgAEjoKDXB1bGxfcHJvZ3Jlc3MYAiABKAsyIS5tYWNoaW5lLkltYWdlU2VydmljZVB1bGxQcm9ncmVzc0gAQgoKCHJlc3BvbnNlIl4KGUltYWdlU2VydmljZVJlbW92ZVJlcXVlc3QSLgoKY29udGFpbmVyZBgBIAEoCzIaLmNvbW1vbi5Db250YWluZXJkSW5zdGFuY2USEQoJaW1hZ2VfcmVmGAIgASgJMvIBCgxJbWFnZVNlcnZpY2USTQoETGlzdBIgLm1hY2hpbmUuSW1hZ2VTZXJ2aWNlTGlzdFJlcXVlc3QaIS5tYWNoaW5lLkltYWdlU2VydmljZUxpc3RSZXNwb25zZTABEk0KBFB1bGwSIC5tYWNoaW5lLkltYWdlU2VydmljZVB1bGxSZXF1ZXN0GiEubWFjaGluZS5JbWFnZVNlcnZpY2VQdWxsUmVzcG9uc2UwARJECgZSZW1vdmUSIi5tYWNoaW5lLkltYWdlU2VydmljZVJlbW92ZVJlcXVlc3QaFi5nb29nbGUucHJvdG9idWYuRW1wdHliBnByb3RvMw", [file_common_common, file_google_protobuf_duration, file_google_protobuf_empty, file_google_protobuf_timestamp]);
var ImageServicePullLayerProgress_Status = {
  /**
   * @generated from enum value: DOWNLOADING = 0;
   */
  DOWNLOADING: 0,
  /**
   * @generated from enum value: DOWNLOAD_COMPLETE = 1;
   */
  DOWNLOAD_COMPLETE: 1,
  /**
   * @generated from enum value: EXTRACTING = 2;
   */
  EXTRACTING: 2,
  /**
   * @generated from enum value: EXTRACT_COMPLETE = 3;
   */
  EXTRACT_COMPLETE: 3,
  /**
   * @generated from enum value: ALREADY_EXISTS = 4;
   */
  ALREADY_EXISTS: 4
};
var ImageService = /* @__PURE__ */ serviceDesc(file_machine_image, 0);

// src/adapters/talos/proto/machine/lifecycle_pb.ts
var file_machine_lifecycle = /* @__PURE__ */ fileDesc("ChdtYWNoaW5lL2xpZmVjeWNsZS5wcm90bxIHbWFjaGluZSIsChZJbnN0YWxsQXJ0aWZhY3RzU291cmNlEhIKCmltYWdlX25hbWUYASABKAkiIgoSSW5zdGFsbERlc3RpbmF0aW9uEgwKBGRpc2sYASABKAkiswEKHkxpZmVjeWNsZVNlcnZpY2VJbnN0YWxsUmVxdWVzdBIuCgpjb250YWluZXJkGAEgASgLMhouY29tbW9uLkNvbnRhaW5lcmRJbnN0YW5jZRIvCgZzb3VyY2UYAiABKAsyHy5tYWNoaW5lLkluc3RhbGxBcnRpZmFjdHNTb3VyY2USMAoLZGVzdGluYXRpb24YAyABKAsyGy5tYWNoaW5lLkluc3RhbGxEZXN0aW5hdGlvbiJVCh9MaWZlY3ljbGVTZXJ2aWNlSW5zdGFsbFByb2dyZXNzEhEKB21lc3NhZ2UYASABKAlIABITCglleGl0X2NvZGUYAiABKAVIAEIKCghyZXNwb25zZSJdCh9MaWZlY3ljbGVTZXJ2aWNlSW5zdGFsbFJlc3BvbnNlEjoKCHByb2dyZXNzGAEgASgLMigubWFjaGluZS5MaWZlY3ljbGVTZXJ2aWNlSW5zdGFsbFByb2dyZXNzIoEBCh5MaWZlY3ljbGVTZXJ2aWNlVXBncmFkZVJlcXVlc3QSLgoKY29udGFpbmVyZBgBIAEoCzIaLmNvbW1vbi5Db250YWluZXJkSW5zdGFuY2USLwoGc291cmNlGAIgASgLMh8ubWFjaGluZS5JbnN0YWxsQXJ0aWZhY3RzU291cmNlIl0KH0xpZmVjeWNsZVNlcnZpY2VVcGdyYWRlUmVzcG9uc2USOgoIcHJvZ3Jlc3MYASABKAsyKC5tYWNoaW5lLkxpZmVjeWNsZVNlcnZpY2VJbnN0YWxsUHJvZ3Jlc3My0gEKEExpZmVjeWNsZVNlcnZpY2USXgoHSW5zdGFsbBInLm1hY2hpbmUuTGlmZWN5Y2xlU2VydmljZUluc3RhbGxSZXF1ZXN0GigubWFjaGluZS5MaWZlY3ljbGVTZXJ2aWNlSW5zdGFsbFJlc3BvbnNlMAESXgoHVXBncmFkZRInLm1hY2hpbmUuTGlmZWN5Y2xlU2VydmljZVVwZ3JhZGVSZXF1ZXN0GigubWFjaGluZS5MaWZlY3ljbGVTZXJ2aWNlVXBncmFkZVJlc3BvbnNlMAFiBnByb3RvMw", [file_common_common]);
var LifecycleService = /* @__PURE__ */ serviceDesc(file_machine_lifecycle, 0);

// src/adapters/talos/writing/image-progress.ts
function createPullMeter(onProgress) {
  const layers = /* @__PURE__ */ new Map();
  let reported = -1;
  const report = (percent) => {
    if (percent <= reported) return;
    reported = percent;
    onProgress?.(percent);
  };
  return {
    update({ layerId, progress }) {
      if (progress === void 0) return;
      const { status, offset, total } = progress;
      layers.set(layerId, { done: status === ImageServicePullLayerProgress_Status.DOWNLOADING ? min(offset, total) : total, total });
      report(percentOf([...layers.values()]));
    },
    finish: () => report(100)
  };
}
function percentOf(layers) {
  const total = layers.reduce((sum, layer) => sum + layer.total, 0n);
  const done = layers.reduce((sum, layer) => sum + layer.done, 0n);
  return total <= 0n ? 0 : Math.min(99, Math.max(0, Number(done * 100n / total)));
}
var min = (left, right) => left < right ? left : right;
var maxLength = 2e3;
function createLineSplitter(onLine) {
  let pending = "";
  const report = (line) => {
    const trimmed = line.trimEnd();
    if (trimmed !== "") onLine?.(trimmed);
  };
  return {
    add(text) {
      const lines = `${pending}${text}`.split("\n");
      pending = (lines.pop() ?? "").slice(0, maxLength);
      for (const line of lines) report(line.slice(0, maxLength));
    },
    end() {
      report(pending);
      pending = "";
    }
  };
}

// src/adapters/talos/writing/images.ts
var stores = {
  cri: { driver: ContainerDriver.CRI, namespace: ContainerdNamespace.NS_CRI },
  system: { driver: ContainerDriver.CRI, namespace: ContainerdNamespace.NS_SYSTEM }
};
function createImages({ execute, workMs }) {
  const isModern = async (node, signal) => {
    const { version } = await execute(node, { ...versionCall, roles: ["os:reader", "os:operator"] }, { signal });
    return hasLifecycleService(version);
  };
  return {
    // A pull is safe to retry.
    pullImage: async (node, image, { signal, onProgress, store = "system" }) => {
      const legacy = { ...legacyPull(image, store), limitMs: workMs };
      execute.requireRole(node, legacy);
      if (!await isModern(node, signal)) return execute(node, legacy, { signal });
      const modern = { ...modernPull(image, store, onProgress), limitMs: workMs };
      try {
        return await execute(node, modern, { signal });
      } catch (error) {
        if (isUnsupported(error)) return execute(node, legacy, { signal });
        throw error;
      }
    },
    installImage: async (node, image, { signal, onMessage }) => {
      const operation = { ...install(node, image, onMessage), limitMs: workMs };
      execute.requireRole(node, operation);
      if (!await isModern(node, signal)) throw needsLaterTalos(node);
      await execute(node, operation, { signal });
    }
  };
}
function hasLifecycleService(version) {
  const [, major, minor] = /^v?(\d+)\.(\d+)\./.exec(version) ?? [];
  if (major === void 0 || minor === void 0) return true;
  return Number(major) > 1 || Number(minor) >= 13;
}
var isUnsupported = (error) => error instanceof UserError && error.code === "operation_unsupported";
var needsLaterTalos = ({ name }) => new UserError(`Cannot install an image on ${name} while it runs: this requires Talos 1.13`, {
  code: "operation_unsupported"
});
var pullRefusals = [
  {
    ...{ code: Code.NotFound, as: "operation_refused" },
    message: "didn't find it in the registry",
    hint: "Check the image name. An extension may not exist for that version."
  },
  ...[Code.Unknown, Code.Internal].map(
    (code) => ({
      ...{ code, as: "operation_refused" },
      message: "failed to download it",
      hint: "Check the image name, and that the node can reach the registry."
    })
  )
];
var modernPull = (image, store, onProgress) => ({
  action: "pull the image",
  roles: ["os:operator"],
  refusals: pullRefusals,
  run: async (transport, options) => {
    const meter = createPullMeter(onProgress);
    const answers = createClient(ImageService, transport).pull({ containerd: stores[store], imageRef: image }, options);
    let pinned;
    for await (const { response } of answers) {
      if (response.case === "name") pinned = response.value;
      if (response.case === "pullProgress") meter.update(response.value);
    }
    if (pinned === void 0) throw missingResult("pull the image");
    meter.finish();
    return /^[\w.:/-]+@sha256:[0-9a-f]{64}$/.test(pinned) ? pinned : image;
  }
});
var legacyPull = (image, store) => ({
  action: "pull the image",
  roles: ["os:operator"],
  refusals: pullRefusals,
  run: async (transport, options) => {
    const { namespace } = stores[store];
    await createClient(MachineService, transport).imagePull({ namespace, reference: image }, options);
    return image;
  }
});
var installRefusals = [
  {
    ...{ code: Code.FailedPrecondition, text: /in progress/i, as: "node_busy" },
    message: "is busy with another installation",
    hint: "Wait until it is done."
  },
  notInstalled,
  {
    ...{ code: Code.Internal, text: /not found/i, as: "operation_refused" },
    message: "no longer has the image",
    hint: "Pull it again."
  }
];
var install = (node, image, onMessage) => ({
  action: "install the image",
  roles: ["os:admin"],
  once: true,
  refusals: installRefusals,
  run: async (transport, options) => {
    const lines = createLineSplitter(onMessage);
    const request = { containerd: stores.system, source: { imageName: image } };
    let exitCode;
    for await (const { progress } of createClient(LifecycleService, transport).upgrade(request, options)) {
      if (progress?.response.case === "message") lines.add(progress.response.value);
      if (progress?.response.case === "exitCode") exitCode = progress.response.value;
    }
    lines.end();
    if (exitCode === void 0) throw missingResult("install the image");
    if (exitCode !== 0) throw installerFailed(node, exitCode);
  }
});
var missingResult = (action) => new UserError(`Cannot ${action}: the node's response ended without a result`, {
  code: "node_failed",
  hint: "Check the node before you try again. It may have been shutting down."
});
var exitCodes = {
  1: ["node_failed", "unspecified error"],
  2: ["operation_refused", "invalid input"],
  3: ["operation_refused", "unsupported machine"],
  4: ["operation_refused", "incompatible with the running version or the node's state"],
  5: ["node_failed", "missing dependency"],
  6: ["node_failed", "disk read or write failed"],
  7: ["node_failed", "writing the system or its boot entry failed"]
};
function installerFailed({ name }, exitCode) {
  const [code, meaning] = exitCodes[exitCode] ?? ["node_failed", "unknown error"];
  return new UserError(`Cannot install the image on ${name}: the installer exited with ${exitCode} (${meaning})`, {
    code,
    hint: `The running system is unchanged. ${readNodeLog}`
  });
}

// src/adapters/talos/writing/kubeconfig.ts
var import_node_util = __toESM(require_node_util(), 1);
var import_node_zlib = __toESM(require_node_zlib(), 1);
var maxBytes = 1024 * 1024;
var unpack = (0, import_node_util.promisify)(import_node_zlib.gunzip);
function fetchKubeconfig(node, { execute, signal }) {
  return execute(
    node,
    {
      action: "fetch the kubeconfig",
      roles: ["os:admin"],
      run: async (transport, options) => {
        const packed = [];
        let length = 0;
        for await (const { bytes } of createClient(MachineService, transport).kubeconfig({}, options)) {
          packed.push(bytes);
          length += bytes.length;
          if (length > maxBytes) throw unreadable(node);
        }
        return readKubeconfig(node, Buffer.concat(packed));
      }
    },
    { signal }
  );
}
async function readKubeconfig(node, packed) {
  try {
    const archive = await unpack(packed, { maxOutputLength: maxBytes });
    return new TextDecoder("utf-8", { fatal: true }).decode(readTarFile(archive, "kubeconfig"));
  } catch {
    throw unreadable(node);
  }
}
var unreadable = ({ name }) => new UserError(`Cannot fetch the kubeconfig from ${name}: the response isn't a kubeconfig archive`, {
  code: "node_failed"
});
var blockBytes = 512;
function readTarFile(archive, name) {
  const header = archive.subarray(0, blockBytes);
  if (header.length < blockBytes || readOctal(header, 148, 8) !== checksum(header))
    throw new RangeError("not a tar archive");
  const type = header[156];
  const isFile = type === 0 || type === "0".charCodeAt(0);
  if (!isFile || readText(header, 0, 100) !== name) throw new RangeError("unexpected file");
  const size = readOctal(header, 124, 12);
  const content = archive.subarray(blockBytes, blockBytes + size);
  if (content.length !== size) throw new RangeError("truncated file");
  return content;
}
function readText(header, start, length) {
  const field = Buffer.from(header.subarray(start, start + length)).toString("latin1");
  return field.split("\0", 1)[0] ?? "";
}
function readOctal(header, start, length) {
  const digits = readText(header, start, length).trim();
  return /^[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : Number.NaN;
}
function checksum(header) {
  return header.reduce((sum, byte, index) => sum + (index >= 148 && index < 156 ? 32 : byte), 0);
}

// src/adapters/talos/writing/start-sequence.ts
var import_promises = __toESM(require_promises(), 1);

// src/adapters/talos/writing/follow-events.ts
async function followEvents(node, { execute, limitMs, past = false, signal }) {
  const stream = await execute(
    node,
    {
      action: "follow the events",
      roles: ["os:reader", "os:operator"],
      limitMs,
      run: async (transport, options) => {
        const events = createClient(MachineService, transport).events({ tailEvents: past ? -1 : 0 }, options);
        const iterator = events[Symbol.asyncIterator]();
        await iterator.next();
        return iterator;
      }
    },
    { signal }
  );
  signal.addEventListener("abort", () => void stream.next().catch(() => void 0), { once: true });
  return readEvents(stream);
}
async function* readEvents(stream) {
  for (; ; ) {
    const event = await stream.next().catch(() => void 0);
    if (event === void 0 || event.done === true) return;
    const read = readEvent(event.value);
    if (read !== void 0) yield read;
  }
}
function readEvent({ data, actorId: actor }) {
  if (!data?.typeUrl.endsWith(`/${SequenceEventSchema.typeName}`)) return void 0;
  try {
    const { action, error, sequence: name } = fromBinary(SequenceEventSchema, data.value);
    if (error !== void 0) return { actor, name, state: error.code === Code2.LOCKED ? "locked" : "failed" };
    return { actor, name, state: action === SequenceEvent_Action.START ? "started" : "ended" };
  } catch {
    return void 0;
  }
}

// src/adapters/talos/writing/start-sequence.ts
var reconnectMs = 200;
async function startSequence(node, request, options) {
  const { execute, startMs, workMs, signal } = options;
  execute.requireRole(node, request);
  const isStale = expiresAfter(options.readyMs);
  const over = new AbortController();
  const following = { execute, limitMs: workMs, signal: AbortSignal.any([signal, over.signal]) };
  try {
    const [events, bootTime] = await Promise.all([followEvents(node, following), readBootTime(node, following)]);
    const sent = await sendRequest(node, request, { execute, signal, isStale });
    const late = setTimeout(() => over.abort(), startMs);
    const pending = { node, request, actor: sent.actor, bootTime, following };
    await untilStarted(events, pending).finally(() => clearTimeout(late));
    signal.throwIfAborted();
    if (over.signal.aborted) throw sent.failure ?? neverStarted(node, request, startMs);
  } finally {
    over.abort();
  }
}
async function sendRequest(node, request, { execute, signal, isStale }) {
  const run = (...connection) => {
    if (isStale()) throw tookTooLong(node, request);
    return request.run(...connection);
  };
  try {
    return { actor: await execute(node, { ...request, once: true, run }, { signal }) };
  } catch (error) {
    if (error instanceof UnansweredError) return { actor: "", failure: error };
    throw error;
  }
}
function expiresAfter(ms) {
  const [steady, wall] = [performance.now(), Date.now()];
  return () => Math.max(performance.now() - steady, Date.now() - wall) > ms;
}
var tookTooLong = (node, { action }) => new UserError(`Cannot ${action}: reaching ${node.name} took too long, so the request wasn't sent`, {
  code: "timeout",
  hint: "Run `continue`. It checks the cluster again first."
});
async function untilStarted(events, pending) {
  for await (const event of events) if (hasStarted(event, pending)) return;
  for (let again = await followAgain(pending); again !== void 0; again = await followAgain(pending)) {
    for await (const event of again) if (mayBeOurs(event, pending) && hasStarted(event, pending)) return;
  }
}
var mayBeOurs = (event, { actor }) => actor === "" || event.actor !== "";
async function followAgain(pending) {
  const { node, actor, bootTime, following } = pending;
  try {
    await (0, import_promises.setTimeout)(reconnectMs, void 0, { signal: following.signal });
    const events = await followEvents(node, { ...following, past: actor !== "" });
    const hasRebooted = Math.abs(await readBootTime(node, following) - bootTime) > clockStepSeconds;
    return hasRebooted ? void 0 : events;
  } catch (error) {
    if (following.signal.aborted || error instanceof UserError) return void 0;
    throw error;
  }
}
var clockStepSeconds = 2;
var readBootTime = (node, { execute, signal }) => execute(node, { ...bootTimeCall, roles: ["os:reader", "os:operator"] }, { signal });
function hasStarted(event, { node, request, actor }) {
  if (event.name !== request.sequence) return false;
  const isOurs = actor === "" || event.actor === actor;
  if (event.state === "locked" && (isOurs || event.actor === "")) {
    throw new UserError(`Cannot ${request.action}: ${node.name} is busy with another sequence`, {
      code: "node_busy",
      hint: "Wait until it is done. To see its progress, run talosctl dmesg."
    });
  }
  if (event.state === "failed" && isOurs) {
    throw new UserError(`Cannot ${request.action}: the sequence failed on ${node.name}`, {
      code: "operation_refused",
      hint: readNodeLog
    });
  }
  return isOurs && event.state !== "locked";
}
var neverStarted = (node, { action }, startMs) => new UserError(`Cannot ${action}: nothing started on ${node.name} within ${startMs / 1e3} s of the request`, {
  code: "timeout",
  hint: readNodeLog
});

// src/adapters/talos/writing/sequences.ts
function createSequences(options) {
  const start = (node, request, { signal }) => startSequence(node, request, { ...options, signal });
  const { workMs } = options;
  return {
    reboot: (node, mode, waiting) => start(node, rebootRequest(mode), waiting),
    shutdown: (node, { force }, waiting) => start(node, shutdownRequest(force), waiting),
    reset: async (node, request, waiting) => {
      refuseWholeDisk(node, request);
      return start(node, resetRequest(request), waiting);
    },
    rollback: (node, waiting) => start(node, rollbackRequest, waiting),
    upgradeAtOnce: (node, image, { stage, mode, signal }) => start(node, { ...upgradeRequest(image, stage, mode), limitMs: workMs }, { signal })
  };
}
var rebootRequest = (mode) => ({
  action: "start the reboot",
  sequence: "reboot",
  roles: ["os:operator"],
  refusals: [notInstalled],
  run: async (transport, options) => {
    const request = { mode: mode === "powercycle" ? RebootRequest_Mode.POWERCYCLE : RebootRequest_Mode.DEFAULT };
    const { messages } = await createClient(MachineService, transport).reboot(request, options);
    return messages[0]?.actorId ?? "";
  }
});
var shutdownRequest = (force) => ({
  action: "start the shutdown",
  sequence: "shutdown",
  roles: ["os:operator"],
  refusals: [notInstalled],
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).shutdown({ force }, options);
    return messages[0]?.actorId ?? "";
  }
});
var resetRequest = ({ partitions, graceful, reboot }) => ({
  action: "start the reset",
  sequence: "reset",
  roles: ["os:admin"],
  refusals: [
    notInstalled,
    {
      ...{ code: Code.Unknown, text: /volume|partition/i, as: "operation_refused" },
      message: "does not have one of the partitions",
      hint: "List its partitions: talosctl get volumestatus."
    }
  ],
  run: async (transport, options) => {
    const request = {
      graceful,
      reboot,
      mode: ResetRequest_WipeMode.SYSTEM_DISK,
      systemPartitionsToWipe: partitions.map((label) => ({ label, wipe: true }))
    };
    const { messages } = await createClient(MachineService, transport).reset(request, options);
    return messages[0]?.actorId ?? "";
  }
});
function refuseWholeDisk({ name }, { partitions }) {
  if (partitions.length > 0 && partitions.every((label) => /^[A-Z][A-Z0-9_-]*$/i.test(label))) return;
  throw new UserError(`Cannot reset ${name}: without valid partition labels, Talos would wipe the whole disk`, {
    code: "operation_refused",
    hint: "Name the partitions, such as STATE and EPHEMERAL."
  });
}
var rollbackRequest = {
  action: "start the rollback",
  sequence: "reboot",
  roles: ["os:admin"],
  refusals: [
    notInstalled,
    {
      ...{ code: Code.Unknown, text: /rollback|revert|boot ?loader|label|UKI/i, as: "operation_refused" },
      message: "has no previous boot entry"
    }
  ],
  // Talos returns no actor ID for a rollback.
  run: async (transport, options) => {
    await createClient(MachineService, transport).rollback({}, options);
    return "";
  }
};
var upgradeRequest = (image, stage, mode) => ({
  action: "start the upgrade",
  sequence: stage ? "stageUpgrade" : "upgrade",
  roles: ["os:admin"],
  refusals: [
    notInstalled,
    {
      ...{ code: Code.Unknown, text: /upgrade mutex/i, as: "node_busy" },
      message: "must wait for another control plane node that is upgrading",
      hint: "Wait until it is done."
    },
    {
      ...{ code: Code.Unknown, text: /installer image/i, as: "operation_refused" },
      message: "cannot pull the image, or it isn't an installer",
      hint: "Check the image name, and that the node can reach the registry."
    },
    {
      ...{ code: Code.Unknown, text: /etcd/i, as: "operation_refused" },
      message: "reports that etcd has only two members, or an unhealthy one",
      hint: "Check the members: talosctl etcd status."
    }
  ],
  run: async (transport, options) => {
    const rebootMode = mode === "powercycle" ? UpgradeRequest_RebootMode.POWERCYCLE : UpgradeRequest_RebootMode.DEFAULT;
    const request = { image, stage, rebootMode, preserve: false, force: false };
    const { messages } = await createClient(MachineService, transport).upgrade(request, options);
    return messages[0]?.actorId ?? "";
  }
});

// src/adapters/talos/open-control.ts
function openControl(call, roles, limits) {
  const { readyMs, startMs, workMs } = limits;
  const execute = createExecute(call, roles);
  return {
    ...createSequences({ execute, readyMs, startMs, workMs }),
    ...createImages({ execute, workMs }),
    ...createEtcd(execute, workMs),
    apply: (node, request, { signal }) => apply(node, request, { execute, signal }),
    snapshot: (node, { signal }) => streamSnapshot(node, { execute, limitMs: workMs, signal }),
    hasEtcdData: (node, waiting) => execute(node, etcdDataCall, waiting),
    issueTalosconfig: async (node, request, { signal }) => (await import("./issue-talosconfig-YMCYJG2A.mjs")).issueTalosconfig(node, request, { execute, signal }),
    kubeconfig: (node, { signal }) => fetchKubeconfig(node, { execute, signal })
  };
}
export {
  openControl
};
