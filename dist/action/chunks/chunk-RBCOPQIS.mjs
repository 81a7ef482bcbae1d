import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_http
} from "./chunk-3A5EYTHE.mjs";
import {
  Code,
  ConnectError,
  MachineService,
  assertReadMaxBytes,
  assertWriteMaxBytes,
  create,
  createAsyncIterable,
  createClient,
  createContextValues,
  decodeBinaryHeader,
  fileDesc,
  file_google_protobuf_any,
  file_google_protobuf_timestamp,
  fromBinary,
  fromJsonString,
  messageDesc,
  pipe,
  pipeTo,
  serviceDesc,
  toBinary,
  toJsonString,
  transformCompressEnvelope,
  transformDecompressEnvelope,
  transformJoinEnvelopes,
  transformParseEnvelope,
  transformSerializeEnvelope,
  transformSplitEnvelope,
  validateReadWriteMaxBytes
} from "./chunk-L5TPSRCI.mjs";
import {
  require_node_https
} from "./chunk-OKPUAPBQ.mjs";
import {
  require_node_tls
} from "./chunk-YL2PQB22.mjs";
import {
  require_node_events
} from "./chunk-7X62TLF2.mjs";
import {
  require_node_net
} from "./chunk-RRMS3QLB.mjs";
import {
  isRejectedCertificate,
  isUnknownAuthority,
  untilAborted
} from "./chunk-XH5YQUDX.mjs";
import {
  memoize
} from "./chunk-XBFSCTQ6.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  boolean,
  object,
  optional,
  string
} from "./chunk-KSJLQQ6B.mjs";
import {
  parse
} from "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __commonJS,
  __require,
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// required:node:zlib
var require_node_zlib = __commonJS({
  "required:node:zlib"(exports, module) {
    module.exports = __require("node:zlib");
  }
});

// required:node:http2
var require_node_http2 = __commonJS({
  "required:node:http2"(exports, module) {
    module.exports = __require("node:http2");
  }
});

// src/adapters/talos/connection/channel.ts
var import_node_tls2 = __toESM(require_node_tls(), 1);

// node_modules/@connectrpc/connect/dist/esm/protocol/signals.js
function createLinkedAbortController(...signals) {
  const controller = new AbortController();
  const sa = signals.filter((s) => s !== void 0).concat(controller.signal);
  for (const signal of sa) {
    if (signal.aborted) {
      onAbort.apply(signal);
      break;
    }
    signal.addEventListener("abort", onAbort);
  }
  function onAbort() {
    if (!controller.signal.aborted) {
      controller.abort(getAbortSignalReason(this));
    }
    for (const signal of sa) {
      signal.removeEventListener("abort", onAbort);
    }
  }
  return controller;
}
function createDeadlineSignal(timeoutMs) {
  const controller = new AbortController();
  const listener = () => {
    controller.abort(new ConnectError("the operation timed out", Code.DeadlineExceeded));
  };
  let timeoutId;
  if (timeoutMs !== void 0) {
    if (timeoutMs <= 0)
      listener();
    else
      timeoutId = setTimeout(listener, timeoutMs);
  }
  return {
    signal: controller.signal,
    cleanup: () => clearTimeout(timeoutId)
  };
}
function getAbortSignalReason(signal) {
  if (!signal.aborted) {
    return void 0;
  }
  if (signal.reason !== void 0) {
    return signal.reason;
  }
  const e = new Error("This operation was aborted");
  e.name = "AbortError";
  return e;
}

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/headers.js
var headerContentType = "Content-Type";
var headerEncoding = "Grpc-Encoding";
var headerAcceptEncoding = "Grpc-Accept-Encoding";
var headerTimeout = "Grpc-Timeout";
var headerGrpcStatus = "Grpc-Status";
var headerGrpcMessage = "Grpc-Message";
var headerStatusDetailsBin = "Grpc-Status-Details-Bin";
var headerUserAgent = "User-Agent";

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/gen/status_pb.js
var file_status = /* @__PURE__ */ fileDesc("CgxzdGF0dXMucHJvdG8SCmdvb2dsZS5ycGMiTgoGU3RhdHVzEgwKBGNvZGUYASABKAUSDwoHbWVzc2FnZRgCIAEoCRIlCgdkZXRhaWxzGAMgAygLMhQuZ29vZ2xlLnByb3RvYnVmLkFueUJeCg5jb20uZ29vZ2xlLnJwY0ILU3RhdHVzUHJvdG9QAVo3Z29vZ2xlLmdvbGFuZy5vcmcvZ2VucHJvdG8vZ29vZ2xlYXBpcy9ycGMvc3RhdHVzO3N0YXR1c6ICA1JQQ2IGcHJvdG8z", [file_google_protobuf_any]);
var StatusSchema = /* @__PURE__ */ messageDesc(file_status, 0);

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/trailer-status.js
var grpcStatusOk = "0";
function findTrailerError(headerOrTrailer) {
  var _a;
  const statusBytes = headerOrTrailer.get(headerStatusDetailsBin);
  if (statusBytes != null) {
    const status = decodeBinaryHeader(statusBytes, StatusSchema);
    if (status.code == 0) {
      return void 0;
    }
    const error2 = new ConnectError(status.message, status.code, headerOrTrailer);
    error2.details = status.details.map((any) => ({
      type: any.typeUrl.substring(any.typeUrl.lastIndexOf("/") + 1),
      value: any.value
    }));
    error2.isWireError = true;
    return error2;
  }
  const grpcStatus = headerOrTrailer.get(headerGrpcStatus);
  if (grpcStatus != null) {
    if (grpcStatus === grpcStatusOk) {
      return void 0;
    }
    const code = parseInt(grpcStatus, 10);
    let error2;
    if (code in Code) {
      error2 = new ConnectError(decodeURIComponent((_a = headerOrTrailer.get(headerGrpcMessage)) !== null && _a !== void 0 ? _a : ""), code, headerOrTrailer);
    } else {
      error2 = new ConnectError(`invalid grpc-status: ${grpcStatus}`, Code.Internal, headerOrTrailer);
    }
    error2.isWireError = true;
    return error2;
  }
  return void 0;
}

// node_modules/@connectrpc/connect/dist/esm/protocol/create-method-url.js
function createMethodUrl(baseUrl, method) {
  return baseUrl.toString().replace(/\/?$/, `/${method.parent.typeName}/${method.name}`);
}

// node_modules/@connectrpc/connect/dist/esm/protocol/normalize.js
function normalize(desc, message) {
  return create(desc, message);
}
function normalizeIterable(desc, input) {
  function transform(result) {
    if (result.done === true) {
      return result;
    }
    return {
      done: result.done,
      value: normalize(desc, result.value)
    };
  }
  return {
    [Symbol.asyncIterator]() {
      const it = input[Symbol.asyncIterator]();
      const res = {
        next: () => it.next().then(transform)
      };
      if (it.throw !== void 0) {
        res.throw = (e) => it.throw(e).then(transform);
      }
      if (it.return !== void 0) {
        res.return = (v) => it.return(v).then(transform);
      }
      return res;
    }
  };
}

// node_modules/@connectrpc/connect/dist/esm/interceptor.js
function applyInterceptors(next, interceptors) {
  if (!interceptors) {
    return next;
  }
  for (const i of interceptors.concat().reverse()) {
    next = i(next);
  }
  return next;
}

// node_modules/@connectrpc/connect/dist/esm/protocol/serialization.js
function getJsonOptions(options) {
  var _a;
  const o = Object.assign({}, options);
  (_a = o.ignoreUnknownFields) !== null && _a !== void 0 ? _a : o.ignoreUnknownFields = true;
  return o;
}
function createMethodSerializationLookup(method, binaryOptions, jsonOptions, limitOptions) {
  const inputBinary = limitSerialization(createBinarySerialization(method.input, binaryOptions), limitOptions);
  const inputJson = limitSerialization(createJsonSerialization(method.input, jsonOptions), limitOptions);
  const outputBinary = limitSerialization(createBinarySerialization(method.output, binaryOptions), limitOptions);
  const outputJson = limitSerialization(createJsonSerialization(method.output, jsonOptions), limitOptions);
  return {
    getI(useBinaryFormat) {
      return useBinaryFormat ? inputBinary : inputJson;
    },
    getO(useBinaryFormat) {
      return useBinaryFormat ? outputBinary : outputJson;
    }
  };
}
function limitSerialization(serialization, limitOptions) {
  return {
    serialize(data) {
      const bytes = serialization.serialize(data);
      assertWriteMaxBytes(limitOptions.writeMaxBytes, bytes.byteLength);
      return bytes;
    },
    parse(data) {
      assertReadMaxBytes(limitOptions.readMaxBytes, data.byteLength, true);
      return serialization.parse(data);
    }
  };
}
function createBinarySerialization(desc, options) {
  return {
    parse(data) {
      try {
        return fromBinary(desc, data, options);
      } catch (e) {
        const m = e instanceof Error ? e.message : String(e);
        throw new ConnectError(`parse binary: ${m}`, Code.Internal);
      }
    },
    serialize(data) {
      try {
        return toBinary(desc, data, options);
      } catch (e) {
        const m = e instanceof Error ? e.message : String(e);
        throw new ConnectError(`serialize binary: ${m}`, Code.Internal);
      }
    }
  };
}
function createJsonSerialization(desc, options) {
  var _a, _b;
  const textEncoder = (_a = options === null || options === void 0 ? void 0 : options.textEncoder) !== null && _a !== void 0 ? _a : new TextEncoder();
  const textDecoder = (_b = options === null || options === void 0 ? void 0 : options.textDecoder) !== null && _b !== void 0 ? _b : new TextDecoder();
  const o = getJsonOptions(options);
  return {
    parse(data) {
      try {
        const json = textDecoder.decode(data);
        return fromJsonString(desc, json, o);
      } catch (e) {
        throw ConnectError.from(e, Code.InvalidArgument);
      }
    },
    serialize(data) {
      try {
        const json = toJsonString(desc, data, o);
        return textEncoder.encode(json);
      } catch (e) {
        throw ConnectError.from(e, Code.Internal);
      }
    }
  };
}

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/validate-trailer.js
function validateTrailer(trailer, header) {
  const err = findTrailerError(trailer);
  if (err) {
    header.forEach((value, key) => {
      err.metadata.append(key, value);
    });
    throw err;
  }
  if (!header.has(headerGrpcStatus) && !trailer.has(headerGrpcStatus)) {
    throw new ConnectError("protocol error: missing status", Code.Internal);
  }
}

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/http-status.js
function codeFromHttpStatus(httpStatus) {
  switch (httpStatus) {
    case 400:
      return Code.Internal;
    case 401:
      return Code.Unauthenticated;
    case 403:
      return Code.PermissionDenied;
    case 404:
      return Code.Unimplemented;
    case 429:
      return Code.Unavailable;
    case 502:
      return Code.Unavailable;
    case 503:
      return Code.Unavailable;
    case 504:
      return Code.Unavailable;
    default:
      return Code.Unknown;
  }
}

// node_modules/@connectrpc/connect/dist/esm/protocol/run-call.js
function runUnaryCall(opt) {
  const next = applyInterceptors(opt.next, opt.interceptors);
  const [signal, abort, done] = setupSignal(opt);
  const req = Object.assign(Object.assign({}, opt.req), { message: normalize(opt.req.method.input, opt.req.message), signal });
  return next(req).then((res) => {
    done();
    return res;
  }, abort);
}
function runStreamingCall(opt) {
  const next = applyInterceptors(opt.next, opt.interceptors);
  const [signal, abort, done] = setupSignal(opt);
  const req = Object.assign(Object.assign({}, opt.req), { message: normalizeIterable(opt.req.method.input, opt.req.message), signal });
  let doneCalled = false;
  signal.addEventListener("abort", function() {
    var _a, _b;
    const it = opt.req.message[Symbol.asyncIterator]();
    if (!doneCalled) {
      (_a = it.throw) === null || _a === void 0 ? void 0 : _a.call(it, this.reason).catch(() => {
      });
    }
    (_b = it.return) === null || _b === void 0 ? void 0 : _b.call(it).catch(() => {
    });
  });
  return next(req).then((res) => {
    return Object.assign(Object.assign({}, res), { message: {
      [Symbol.asyncIterator]() {
        const it = res.message[Symbol.asyncIterator]();
        return {
          next() {
            if (!doneCalled && signal.aborted) {
              return abort(getAbortSignalReason(signal));
            }
            return it.next().then((r) => {
              if (r.done == true) {
                doneCalled = true;
                done();
              }
              return r;
            }, abort);
          }
          // We deliberately omit throw/return.
        };
      }
    } });
  }, abort);
}
function setupSignal(opt) {
  const { signal, cleanup } = createDeadlineSignal(opt.timeoutMs);
  const controller = createLinkedAbortController(opt.signal, signal);
  return [
    controller.signal,
    function abort(reason) {
      const e = controller.signal.aborted ? ConnectError.from(getAbortSignalReason(controller.signal), Code.Canceled) : ConnectError.from(reason);
      controller.abort(e);
      cleanup();
      return Promise.reject(e);
    },
    function done() {
      cleanup();
      controller.abort();
    }
  ];
}

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/content-type.js
var contentTypeRegExp = /^application\/grpc(?:\+(?:(json)(?:; ?charset=utf-?8)?|proto))?$/i;
var contentTypeProto = "application/grpc+proto";
var contentTypeJson = "application/grpc+json";
function parseContentType(contentType) {
  const match = contentType === null || contentType === void 0 ? void 0 : contentType.match(contentTypeRegExp);
  if (!match) {
    return void 0;
  }
  const binary = !match[1];
  return { binary };
}

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/request-header.js
function requestHeader(useBinaryFormat, timeoutMs, userProvidedHeaders) {
  const result = new Headers(userProvidedHeaders !== null && userProvidedHeaders !== void 0 ? userProvidedHeaders : {});
  result.set(headerContentType, useBinaryFormat ? contentTypeProto : contentTypeJson);
  if (!result.has(headerUserAgent)) {
    result.set(headerUserAgent, "connect-es/2.2.0");
  }
  if (timeoutMs !== void 0) {
    result.set(headerTimeout, `${timeoutMs}m`);
  }
  result.set("Te", "trailers");
  return result;
}
function requestHeaderWithCompression(useBinaryFormat, timeoutMs, userProvidedHeaders, acceptCompression, sendCompression) {
  const result = requestHeader(useBinaryFormat, timeoutMs, userProvidedHeaders);
  if (sendCompression != null) {
    result.set(headerEncoding, sendCompression.name);
  }
  if (acceptCompression.length > 0) {
    result.set(headerAcceptEncoding, acceptCompression.map((c) => c.name).join(","));
  }
  return result;
}

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/validate-response.js
function validateResponse(status, headers) {
  if (status != 200) {
    throw new ConnectError(`HTTP ${status}`, codeFromHttpStatus(status), headers);
  }
  const mimeType = headers.get(headerContentType);
  const parsedType = parseContentType(mimeType);
  if (parsedType == void 0) {
    throw new ConnectError(`unsupported content type ${mimeType}`, Code.Unknown);
  }
  return {
    foundStatus: headers.has(headerGrpcStatus),
    headerError: findTrailerError(headers)
  };
}
function validateResponseWithCompression(acceptCompression, status, headers) {
  const { foundStatus, headerError } = validateResponse(status, headers);
  let compression;
  const encoding = headers.get(headerEncoding);
  if (encoding !== null && encoding.toLowerCase() !== "identity") {
    compression = acceptCompression.find((c) => c.name === encoding);
    if (!compression) {
      throw new ConnectError(`unsupported response encoding "${encoding}"`, Code.Internal, headers);
    }
  }
  return {
    foundStatus,
    compression,
    headerError
  };
}

// node_modules/@connectrpc/connect/dist/esm/protocol-grpc/transport.js
var __asyncValues = function(o) {
  if (!Symbol.asyncIterator) throw new TypeError("Symbol.asyncIterator is not defined.");
  var m = o[Symbol.asyncIterator], i;
  return m ? m.call(o) : (o = typeof __values === "function" ? __values(o) : o[Symbol.iterator](), i = {}, verb("next"), verb("throw"), verb("return"), i[Symbol.asyncIterator] = function() {
    return this;
  }, i);
  function verb(n) {
    i[n] = o[n] && function(v) {
      return new Promise(function(resolve, reject) {
        v = o[n](v), settle(resolve, reject, v.done, v.value);
      });
    };
  }
  function settle(resolve, reject, d, v) {
    Promise.resolve(v).then(function(v2) {
      resolve({ value: v2, done: d });
    }, reject);
  }
};
var __await = function(v) {
  return this instanceof __await ? (this.v = v, this) : new __await(v);
};
var __asyncDelegator = function(o) {
  var i, p;
  return i = {}, verb("next"), verb("throw", function(e) {
    throw e;
  }), verb("return"), i[Symbol.iterator] = function() {
    return this;
  }, i;
  function verb(n, f) {
    i[n] = o[n] ? function(v) {
      return (p = !p) ? { value: __await(o[n](v)), done: false } : f ? f(v) : v;
    } : f;
  }
};
var __asyncGenerator = function(thisArg, _arguments, generator) {
  if (!Symbol.asyncIterator) throw new TypeError("Symbol.asyncIterator is not defined.");
  var g = generator.apply(thisArg, _arguments || []), i, q = [];
  return i = Object.create((typeof AsyncIterator === "function" ? AsyncIterator : Object).prototype), verb("next"), verb("throw"), verb("return", awaitReturn), i[Symbol.asyncIterator] = function() {
    return this;
  }, i;
  function awaitReturn(f) {
    return function(v) {
      return Promise.resolve(v).then(f, reject);
    };
  }
  function verb(n, f) {
    if (g[n]) {
      i[n] = function(v) {
        return new Promise(function(a, b) {
          q.push([n, v, a, b]) > 1 || resume(n, v);
        });
      };
      if (f) i[n] = f(i[n]);
    }
  }
  function resume(n, v) {
    try {
      step(g[n](v));
    } catch (e) {
      settle(q[0][3], e);
    }
  }
  function step(r) {
    r.value instanceof __await ? Promise.resolve(r.value.v).then(fulfill, reject) : settle(q[0][2], r);
  }
  function fulfill(value) {
    resume("next", value);
  }
  function reject(value) {
    resume("throw", value);
  }
  function settle(f, v) {
    if (f(v), q.shift(), q.length) resume(q[0][0], q[0][1]);
  }
};
function createTransport(opt) {
  return {
    async unary(method, signal, timeoutMs, header, message, contextValues) {
      const serialization = createMethodSerializationLookup(method, opt.binaryOptions, opt.jsonOptions, opt);
      timeoutMs = timeoutMs === void 0 ? opt.defaultTimeoutMs : timeoutMs <= 0 ? void 0 : timeoutMs;
      return await runUnaryCall({
        interceptors: opt.interceptors,
        signal,
        timeoutMs,
        req: {
          stream: false,
          service: method.parent,
          method,
          requestMethod: "POST",
          url: createMethodUrl(opt.baseUrl, method),
          header: requestHeaderWithCompression(opt.useBinaryFormat, timeoutMs, header, opt.acceptCompression, opt.sendCompression),
          contextValues: contextValues !== null && contextValues !== void 0 ? contextValues : createContextValues(),
          message
        },
        next: async (req) => {
          const uRes = await opt.httpClient({
            url: req.url,
            method: "POST",
            header: req.header,
            signal: req.signal,
            body: pipe(createAsyncIterable([req.message]), transformSerializeEnvelope(serialization.getI(opt.useBinaryFormat)), transformCompressEnvelope(opt.sendCompression, opt.compressMinBytes), transformJoinEnvelopes(), {
              propagateDownStreamError: true
            })
          });
          const { compression, headerError } = validateResponseWithCompression(opt.acceptCompression, uRes.status, uRes.header);
          const message2 = await pipeTo(uRes.body, transformSplitEnvelope(opt.readMaxBytes), transformDecompressEnvelope(compression !== null && compression !== void 0 ? compression : null, opt.readMaxBytes), transformParseEnvelope(serialization.getO(opt.useBinaryFormat)), async (iterable) => {
            var _a, e_1, _b, _c;
            let message3;
            try {
              for (var _d = true, iterable_1 = __asyncValues(iterable), iterable_1_1; iterable_1_1 = await iterable_1.next(), _a = iterable_1_1.done, !_a; _d = true) {
                _c = iterable_1_1.value;
                _d = false;
                const chunk = _c;
                if (message3 !== void 0) {
                  throw new ConnectError("protocol error: received extra output message for unary method", Code.Unimplemented);
                }
                message3 = chunk;
              }
            } catch (e_1_1) {
              e_1 = { error: e_1_1 };
            } finally {
              try {
                if (!_d && !_a && (_b = iterable_1.return)) await _b.call(iterable_1);
              } finally {
                if (e_1) throw e_1.error;
              }
            }
            return message3;
          }, { propagateDownStreamError: false });
          validateTrailer(uRes.trailer, uRes.header);
          if (message2 === void 0) {
            if (headerError) {
              throw headerError;
            }
            throw new ConnectError("protocol error: missing output message for unary method", uRes.trailer.has(headerGrpcStatus) ? Code.Unimplemented : Code.Unknown);
          }
          if (headerError) {
            throw new ConnectError("protocol error: received output message for unary method with error status", Code.Unknown);
          }
          return {
            stream: false,
            service: method.parent,
            method,
            header: uRes.header,
            message: message2,
            trailer: uRes.trailer
          };
        }
      });
    },
    async stream(method, signal, timeoutMs, header, input, contextValues) {
      const serialization = createMethodSerializationLookup(method, opt.binaryOptions, opt.jsonOptions, opt);
      timeoutMs = timeoutMs === void 0 ? opt.defaultTimeoutMs : timeoutMs <= 0 ? void 0 : timeoutMs;
      return runStreamingCall({
        interceptors: opt.interceptors,
        signal,
        timeoutMs,
        req: {
          stream: true,
          service: method.parent,
          method,
          requestMethod: "POST",
          url: createMethodUrl(opt.baseUrl, method),
          header: requestHeaderWithCompression(opt.useBinaryFormat, timeoutMs, header, opt.acceptCompression, opt.sendCompression),
          contextValues: contextValues !== null && contextValues !== void 0 ? contextValues : createContextValues(),
          message: input
        },
        next: async (req) => {
          const uRes = await opt.httpClient({
            url: req.url,
            method: "POST",
            header: req.header,
            signal: req.signal,
            body: pipe(req.message, transformSerializeEnvelope(serialization.getI(opt.useBinaryFormat)), transformCompressEnvelope(opt.sendCompression, opt.compressMinBytes), transformJoinEnvelopes(), { propagateDownStreamError: true })
          });
          const { compression, foundStatus, headerError } = validateResponseWithCompression(opt.acceptCompression, uRes.status, uRes.header);
          if (headerError) {
            throw headerError;
          }
          const res = Object.assign(Object.assign({}, req), { header: uRes.header, trailer: uRes.trailer, message: pipe(uRes.body, transformSplitEnvelope(opt.readMaxBytes), transformDecompressEnvelope(compression !== null && compression !== void 0 ? compression : null, opt.readMaxBytes), transformParseEnvelope(serialization.getO(opt.useBinaryFormat)), function(iterable) {
            return __asyncGenerator(this, arguments, function* () {
              yield __await(yield* __asyncDelegator(__asyncValues(iterable)));
              if (!foundStatus) {
                validateTrailer(uRes.trailer, uRes.header);
              }
            });
          }, { propagateDownStreamError: true }) });
          return res;
        }
      });
    }
  };
}

// node_modules/@connectrpc/connect-node/dist/esm/compression.js
var zlib = __toESM(require_node_zlib(), 1);
var import_node_util = __toESM(require_node_util(), 1);

// node_modules/@connectrpc/connect-node/dist/esm/node-error.js
function connectErrorFromNodeReason(reason) {
  let code = Code.Internal;
  const chain = unwrapNodeErrorChain(reason).map(getNodeErrorProps);
  if (chain.some((p) => p.code == "ERR_STREAM_WRITE_AFTER_END")) {
    code = Code.Aborted;
  } else if (chain.some((p) => p.code == "ERR_STREAM_DESTROYED" || p.code == "ERR_HTTP2_INVALID_STREAM" || p.code == "ECONNRESET")) {
    code = Code.Aborted;
  } else if (chain.some((p) => p.code == "ETIMEDOUT" || p.code == "ENOTFOUND" || p.code == "EAI_AGAIN" || p.code == "ECONNREFUSED")) {
    code = Code.Unavailable;
  }
  const ce = ConnectError.from(reason, code);
  if (ce !== reason) {
    ce.cause = reason;
  }
  return ce;
}
function unwrapNodeErrorChain(reason) {
  const chain = [];
  for (; ; ) {
    if (!(reason instanceof Error)) {
      break;
    }
    if (chain.includes(reason)) {
      break;
    }
    chain.push(reason);
    if (!("cause" in reason)) {
      break;
    }
    reason = reason.cause;
  }
  return chain;
}
function getNodeErrorProps(reason) {
  const props = {};
  if (reason instanceof Error) {
    if ("code" in reason && typeof reason.code == "string") {
      props.code = reason.code;
    }
    if ("syscall" in reason && typeof reason.syscall == "string") {
      props.syscall = reason.syscall;
    }
  }
  return props;
}
function connectErrorFromH2ResetCode(rstCode) {
  switch (rstCode) {
    case H2Code.PROTOCOL_ERROR:
    case H2Code.INTERNAL_ERROR:
    case H2Code.FLOW_CONTROL_ERROR:
    case H2Code.SETTINGS_TIMEOUT:
    case H2Code.FRAME_SIZE_ERROR:
    case H2Code.COMPRESSION_ERROR:
    case H2Code.CONNECT_ERROR:
      return new ConnectError(`http/2 stream closed with error code ${H2Code[rstCode]} (0x${rstCode.toString(16)})`, Code.Internal);
    case H2Code.REFUSED_STREAM:
      return new ConnectError(`http/2 stream closed with error code ${H2Code[rstCode]} (0x${rstCode.toString(16)})`, Code.Unavailable);
    case H2Code.CANCEL:
      return new ConnectError(`http/2 stream closed with error code ${H2Code[rstCode]} (0x${rstCode.toString(16)})`, Code.Canceled);
    case H2Code.ENHANCE_YOUR_CALM:
      return new ConnectError(`http/2 stream closed with error code ${H2Code[rstCode]} (0x${rstCode.toString(16)})`, Code.ResourceExhausted);
    case H2Code.INADEQUATE_SECURITY:
      return new ConnectError(`http/2 stream closed with error code ${H2Code[rstCode]} (0x${rstCode.toString(16)})`, Code.PermissionDenied);
    case H2Code.HTTP_1_1_REQUIRED:
      return new ConnectError(`http/2 stream closed with error code ${H2Code[rstCode]} (0x${rstCode.toString(16)})`, Code.PermissionDenied);
    default:
      break;
  }
  return void 0;
}
var H2Code;
(function(H2Code2) {
  H2Code2[H2Code2["PROTOCOL_ERROR"] = 1] = "PROTOCOL_ERROR";
  H2Code2[H2Code2["INTERNAL_ERROR"] = 2] = "INTERNAL_ERROR";
  H2Code2[H2Code2["FLOW_CONTROL_ERROR"] = 3] = "FLOW_CONTROL_ERROR";
  H2Code2[H2Code2["SETTINGS_TIMEOUT"] = 4] = "SETTINGS_TIMEOUT";
  H2Code2[H2Code2["STREAM_CLOSED"] = 5] = "STREAM_CLOSED";
  H2Code2[H2Code2["FRAME_SIZE_ERROR"] = 6] = "FRAME_SIZE_ERROR";
  H2Code2[H2Code2["REFUSED_STREAM"] = 7] = "REFUSED_STREAM";
  H2Code2[H2Code2["CANCEL"] = 8] = "CANCEL";
  H2Code2[H2Code2["COMPRESSION_ERROR"] = 9] = "COMPRESSION_ERROR";
  H2Code2[H2Code2["CONNECT_ERROR"] = 10] = "CONNECT_ERROR";
  H2Code2[H2Code2["ENHANCE_YOUR_CALM"] = 11] = "ENHANCE_YOUR_CALM";
  H2Code2[H2Code2["INADEQUATE_SECURITY"] = 12] = "INADEQUATE_SECURITY";
  H2Code2[H2Code2["HTTP_1_1_REQUIRED"] = 13] = "HTTP_1_1_REQUIRED";
})(H2Code || (H2Code = {}));

// node_modules/@connectrpc/connect-node/dist/esm/compression.js
var gzip2 = (0, import_node_util.promisify)(zlib.gzip);
var gunzip2 = (0, import_node_util.promisify)(zlib.gunzip);
var brotliCompress2 = (0, import_node_util.promisify)(zlib.brotliCompress);
var brotliDecompress2 = (0, import_node_util.promisify)(zlib.brotliDecompress);
var compressionGzip = {
  name: "gzip",
  compress(bytes) {
    return asUint8ArrayArrayBuffer(gzip2(bytes, {}));
  },
  decompress(bytes, readMaxBytes) {
    if (bytes.length == 0) {
      return Promise.resolve(new Uint8Array(0));
    }
    return asUint8ArrayArrayBuffer(wrapZLibErrors(gunzip2(bytes, {
      maxOutputLength: readMaxBytes
    }), readMaxBytes));
  }
};
var compressionBrotli = {
  name: "br",
  compress(bytes) {
    return asUint8ArrayArrayBuffer(brotliCompress2(bytes, {}));
  },
  decompress(bytes, readMaxBytes) {
    if (bytes.length == 0) {
      return Promise.resolve(new Uint8Array(0));
    }
    return asUint8ArrayArrayBuffer(wrapZLibErrors(brotliDecompress2(bytes, {
      maxOutputLength: readMaxBytes
    }), readMaxBytes));
  }
};
function asUint8ArrayArrayBuffer(bytes) {
  return bytes.then((b) => {
    if (b.buffer instanceof ArrayBuffer) {
      return b;
    }
    return new Uint8Array(b);
  });
}
function wrapZLibErrors(promise, readMaxBytes) {
  return promise.catch((e) => {
    var _a;
    const props = getNodeErrorProps(e);
    let code = Code.Internal;
    let message = "decompression failed";
    switch (props.code) {
      case "ERR_BUFFER_TOO_LARGE":
        code = Code.ResourceExhausted;
        message = `message is larger than configured readMaxBytes ${readMaxBytes} after decompression`;
        break;
      case "Z_DATA_ERROR":
      case "ERR_PADDING_2":
        code = Code.InvalidArgument;
        break;
      default:
        if ((_a = props.code) === null || _a === void 0 ? void 0 : _a.startsWith("ERR__ERROR_FORMAT_")) {
          code = Code.InvalidArgument;
        }
        break;
    }
    return Promise.reject(new ConnectError(message, code, void 0, void 0, e));
  });
}

// node_modules/@connectrpc/connect-node/dist/esm/node-universal-client.js
var http = __toESM(require_node_http(), 1);
var https = __toESM(require_node_https(), 1);

// node_modules/@connectrpc/connect-node/dist/esm/node-universal-header.js
function nodeHeaderToWebHeader(nodeHeaders) {
  const header = new Headers();
  for (const [k, v] of Object.entries(nodeHeaders)) {
    if (k.startsWith(":")) {
      continue;
    }
    if (v === void 0) {
      continue;
    }
    if (typeof v == "string") {
      header.append(k, v);
    } else if (typeof v == "number") {
      header.append(k, String(v));
    } else {
      for (const e of v) {
        header.append(k, e);
      }
    }
  }
  return header;
}
function webHeaderToNodeHeaders(headersInit, defaultNodeHeaders) {
  if (headersInit === void 0 && defaultNodeHeaders === void 0) {
    return void 0;
  }
  const o = /* @__PURE__ */ Object.create(null);
  if (defaultNodeHeaders !== void 0) {
    if (Array.isArray(defaultNodeHeaders)) {
      for (let i = 0; i + 1 < defaultNodeHeaders.length; i += 2) {
        const key = defaultNodeHeaders[i];
        const value = defaultNodeHeaders[i + 1];
        if (Array.isArray(o[key])) {
          o[key].push(value);
        } else if (typeof o[key] == "string") {
          o[key] = [o[key], value];
        } else {
          o[key] = value;
        }
      }
    } else {
      for (const [key, value] of Object.entries(defaultNodeHeaders)) {
        if (Array.isArray(value)) {
          o[key] = value.concat();
        } else if (value !== void 0) {
          o[key] = value;
        }
      }
    }
  }
  if (headersInit !== void 0) {
    if (Array.isArray(headersInit)) {
      for (const [key, value] of headersInit) {
        appendWebHeader(o, key, value);
      }
    } else if ("forEach" in headersInit) {
      if (typeof headersInit.forEach == "function") {
        headersInit.forEach((value, key) => {
          appendWebHeader(o, key, value);
        });
      }
    } else {
      for (const [key, value] of Object.entries(headersInit)) {
        appendWebHeader(o, key, value);
      }
    }
  }
  return o;
}
function appendWebHeader(o, key, value) {
  key = key.toLowerCase();
  const existing = o[key];
  if (Array.isArray(existing)) {
    existing.push(value);
  } else if (existing === void 0) {
    o[key] = value;
  } else {
    o[key] = [existing.toString(), value];
  }
}

// node_modules/@connectrpc/connect-node/dist/esm/http2-session-manager.js
var http2 = __toESM(require_node_http2(), 1);
var Http2SessionManager = class {
  /**
   * The current state of the connection:
   *
   * - "closed"
   *   The connection is closed, or no connection has been opened yet.
   * - connecting
   *   Currently establishing a connection.
   *
   * - "open"
   *   A connection is open and has open streams. PING frames are sent every
   *   pingIntervalMs, unless a stream received data.
   *   If a PING frame is not responded to within pingTimeoutMs, the connection
   *   and all open streams close.
   *
   * - "idle"
   *   A connection is open, but it does not have any open streams.
   *   If pingIdleConnection is enabled, PING frames are used to keep the
   *   connection alive, similar to an "open" connection.
   *   If a connection is idle for longer than idleConnectionTimeoutMs, it closes.
   *   If a request is made on an idle connection that has not been used for
   *   longer than pingIntervalMs, the connection is verified.
   *
   * - "verifying"
   *   Verifying a connection after a long period of inactivity before issuing a
   *   request. A PING frame is sent, and if it times out within pingTimeoutMs, a
   *   new connection is opened.
   *
   * - "error"
   *   The connection is closed because of a transient error. A connection
   *   may have failed to reach the host, or the connection may have died,
   *   or it may have been aborted.
   */
  state() {
    if (this.s.t == "ready") {
      if (this.verifying !== void 0) {
        return "verifying";
      }
      return this.s.streamCount() > 0 ? "open" : "idle";
    }
    return this.s.t;
  }
  /**
   * Returns the error object if the connection is in the "error" state,
   * `undefined` otherwise.
   */
  error() {
    if (this.s.t == "error") {
      return this.s.reason;
    }
    return void 0;
  }
  constructor(url, pingOptions, http2SessionOptions) {
    var _a, _b, _c, _d;
    this.s = closed();
    this.shuttingDown = [];
    this.authority = new URL(url).origin;
    this.http2SessionOptions = http2SessionOptions;
    this.options = {
      pingIntervalMs: (_a = pingOptions === null || pingOptions === void 0 ? void 0 : pingOptions.pingIntervalMs) !== null && _a !== void 0 ? _a : Number.POSITIVE_INFINITY,
      pingTimeoutMs: (_b = pingOptions === null || pingOptions === void 0 ? void 0 : pingOptions.pingTimeoutMs) !== null && _b !== void 0 ? _b : 1e3 * 15,
      pingIdleConnection: (_c = pingOptions === null || pingOptions === void 0 ? void 0 : pingOptions.pingIdleConnection) !== null && _c !== void 0 ? _c : false,
      idleConnectionTimeoutMs: (_d = pingOptions === null || pingOptions === void 0 ? void 0 : pingOptions.idleConnectionTimeoutMs) !== null && _d !== void 0 ? _d : 1e3 * 60 * 15
    };
  }
  /**
   * Open a connection if none exists, verify an existing connection if
   * necessary.
   */
  async connect() {
    try {
      const ready2 = await this.gotoReady();
      return ready2.streamCount() > 0 ? "open" : "idle";
    } catch (e) {
      return "error";
    }
  }
  /**
   * Issue a request.
   *
   * This method automatically opens a connection if none exists, and verifies
   * an existing connection if necessary. It calls http2.ClientHttp2Session.request(),
   * and keeps track of all open http2.ClientHttp2Stream.
   *
   * Clients must call notifyResponseByteRead() whenever they successfully read
   * data from the http2.ClientHttp2Stream.
   */
  async request(method, path, headers, options) {
    for (; ; ) {
      const ready2 = await this.gotoReady();
      try {
        const stream = ready2.conn.request(Object.assign(Object.assign({}, headers), { ":method": method, ":path": path }), options);
        ready2.registerRequest(stream);
        return stream;
      } catch (e) {
        if (ready2.conn.closed || ready2.conn.destroyed) {
          continue;
        }
        throw e;
      }
    }
  }
  /**
   * Notify the manager of a successful read from a http2.ClientHttp2Stream.
   *
   * Clients must call this function whenever they successfully read data from
   * a http2.ClientHttp2Stream obtained from request(). This informs the
   * keep-alive logic that the connection is alive, and prevents it from sending
   * unnecessary PING frames.
   */
  notifyResponseByteRead(stream) {
    if (this.s.t == "ready") {
      this.s.responseByteRead(stream);
    }
    for (const s of this.shuttingDown) {
      s.responseByteRead(stream);
    }
  }
  /**
   * If there is an open connection, close it. This also closes any open streams.
   */
  abort(reason) {
    var _a, _b, _c;
    const err = reason !== null && reason !== void 0 ? reason : new ConnectError("connection aborted", Code.Canceled);
    (_b = (_a = this.s).abort) === null || _b === void 0 ? void 0 : _b.call(_a, err);
    for (const s of this.shuttingDown) {
      (_c = s.abort) === null || _c === void 0 ? void 0 : _c.call(s, err);
    }
    this.setState(closedOrError(err));
  }
  async gotoReady() {
    if (this.s.t == "ready") {
      if (this.s.isShuttingDown() || this.s.conn.closed || this.s.conn.destroyed) {
        this.setState(connect2(this.authority, this.http2SessionOptions));
      } else if (this.s.requiresVerify()) {
        await this.verify(this.s);
      }
    } else if (this.s.t == "closed" || this.s.t == "error") {
      this.setState(connect2(this.authority, this.http2SessionOptions));
    }
    while (this.s.t !== "ready") {
      if (this.s.t === "error") {
        throw this.s.reason;
      }
      if (this.s.t === "connecting") {
        await this.s.conn;
      }
    }
    return this.s;
  }
  setState(state) {
    var _a, _b;
    (_b = (_a = this.s).onExitState) === null || _b === void 0 ? void 0 : _b.call(_a);
    if (this.s.t == "ready" && this.s.isShuttingDown()) {
      const sd = this.s;
      this.shuttingDown.push(sd);
      sd.onClose = sd.onError = () => {
        const i = this.shuttingDown.indexOf(sd);
        if (i !== -1) {
          this.shuttingDown.splice(i, 1);
        }
      };
    }
    switch (state.t) {
      case "connecting":
        state.conn.then((value) => {
          this.setState(ready(value, this.options));
        }, (reason) => {
          this.setState(closedOrError(reason));
        });
        break;
      case "ready":
        state.onClose = () => this.setState(closed());
        state.onError = (err) => this.setState(closedOrError(err));
        break;
      case "closed":
        break;
      case "error":
        break;
    }
    this.s = state;
  }
  verify(stateReady) {
    if (this.verifying !== void 0) {
      return this.verifying;
    }
    this.verifying = stateReady.verify().then((success) => {
      if (success) {
        return;
      }
      this.setState(connect2(this.authority, this.http2SessionOptions));
    }, (reason) => {
      this.setState(closedOrError(reason));
    }).finally(() => {
      this.verifying = void 0;
    });
    return this.verifying;
  }
};
function closed() {
  return {
    t: "closed"
  };
}
function error(reason) {
  return {
    t: "error",
    reason
  };
}
function closedOrError(reason) {
  const isCancel = reason instanceof ConnectError && ConnectError.from(reason).code == Code.Canceled;
  return isCancel ? closed() : error(reason);
}
function connect2(authority, http2SessionOptions) {
  let resolve;
  let reject;
  const conn = new Promise((res, rej) => {
    resolve = res;
    reject = rej;
  });
  const newConn = http2.connect(authority, http2SessionOptions);
  newConn.on("connect", onConnect);
  newConn.on("error", onError);
  function onConnect() {
    resolve === null || resolve === void 0 ? void 0 : resolve(newConn);
    cleanup();
  }
  function onError(err) {
    reject === null || reject === void 0 ? void 0 : reject(connectErrorFromNodeReason(err));
    cleanup();
  }
  function cleanup() {
    newConn.off("connect", onConnect);
    newConn.off("error", onError);
  }
  return {
    t: "connecting",
    conn,
    abort(reason) {
      if (!newConn.destroyed) {
        newConn.destroy(void 0, http2.constants.NGHTTP2_CANCEL);
      }
      reject === null || reject === void 0 ? void 0 : reject(reason);
    },
    onExitState() {
      cleanup();
    }
  };
}
function ready(conn, options) {
  assertSessionOpen(conn);
  conn.unref();
  let lastAliveAt = Date.now();
  let streamCount = 0;
  let pingIntervalId;
  let pingTimeoutId;
  let receivedGoAway = false;
  let receivedGoAwayEnhanceYourCalmTooManyPings = false;
  let idleTimeoutId;
  resetIdleTimeout();
  const state = {
    t: "ready",
    conn,
    streamCount() {
      return streamCount;
    },
    requiresVerify() {
      const elapsedMs = Date.now() - lastAliveAt;
      return elapsedMs > options.pingIntervalMs;
    },
    isShuttingDown() {
      return receivedGoAway;
    },
    onClose: void 0,
    onError: void 0,
    registerRequest(stream) {
      streamCount++;
      if (streamCount == 1) {
        conn.ref();
        resetPingInterval();
        stopIdleTimeout();
      }
      stream.once("response", () => {
        lastAliveAt = Date.now();
        resetPingInterval();
      });
      stream.once("close", () => {
        streamCount--;
        if (streamCount == 0) {
          conn.unref();
          resetPingInterval();
          resetIdleTimeout();
        }
      });
    },
    responseByteRead(stream) {
      if (stream.session !== conn) {
        return;
      }
      if (conn.closed || conn.destroyed) {
        return;
      }
      if (streamCount <= 0) {
        return;
      }
      lastAliveAt = Date.now();
      resetPingInterval();
    },
    verify() {
      conn.ref();
      return new Promise((resolve) => {
        const onFailure = () => {
          resolve(false);
        };
        commonPing(() => {
          if (streamCount == 0)
            conn.unref();
          conn.off("error", onFailure);
          conn.off("close", onFailure);
          resolve(true);
        });
        conn.once("error", onFailure);
        conn.once("close", onFailure);
      });
    },
    abort(reason) {
      if (!conn.destroyed) {
        conn.once("error", () => {
        });
        conn.destroy(reason, http2.constants.NGHTTP2_CANCEL);
      }
    },
    onExitState() {
      if (state.isShuttingDown()) {
        return;
      }
      cleanup();
      this.onError = void 0;
      this.onClose = void 0;
    }
  };
  function resetPingInterval() {
    stopPingInterval();
    if (streamCount > 0 || options.pingIdleConnection) {
      pingIntervalId = safeSetTimeout(onPingInterval, options.pingIntervalMs);
    }
  }
  function stopPingInterval() {
    clearTimeout(pingIntervalId);
    clearTimeout(pingTimeoutId);
  }
  function onPingInterval() {
    commonPing(resetPingInterval);
  }
  function commonPing(onSuccess) {
    clearTimeout(pingTimeoutId);
    pingTimeoutId = safeSetTimeout(() => {
      conn.destroy(new ConnectError("PING timed out", Code.Unavailable), http2.constants.NGHTTP2_CANCEL);
    }, options.pingTimeoutMs);
    conn.ping((err, duration) => {
      clearTimeout(pingTimeoutId);
      if (err !== null) {
        return;
      }
      if (duration > options.pingTimeoutMs) {
        conn.destroy(new ConnectError("PING timed out", Code.Unavailable), http2.constants.NGHTTP2_CANCEL);
        return;
      }
      lastAliveAt = Date.now();
      onSuccess();
    });
  }
  function stopIdleTimeout() {
    clearTimeout(idleTimeoutId);
  }
  function resetIdleTimeout() {
    idleTimeoutId = safeSetTimeout(onIdleTimeout, options.idleConnectionTimeoutMs);
  }
  function onIdleTimeout() {
    conn.close();
    onClose();
  }
  function onGoaway(errorCode, lastStreamID, opaqueData) {
    if (errorCode === http2.constants.NGHTTP2_NO_ERROR && streamCount === 0) {
      conn.destroy(new ConnectError("received GOAWAY without any open streams", Code.Canceled), http2.constants.NGHTTP2_NO_ERROR);
      return;
    }
    receivedGoAway = true;
    const tooManyPingsAscii = Buffer.from("too_many_pings", "ascii");
    if (opaqueData === null || opaqueData === void 0 ? void 0 : opaqueData.equals(tooManyPingsAscii)) {
      options.pingIntervalMs = options.pingIntervalMs * 2;
      receivedGoAwayEnhanceYourCalmTooManyPings = true;
    }
  }
  function onClose() {
    var _a;
    cleanup();
    (_a = state.onClose) === null || _a === void 0 ? void 0 : _a.call(state);
  }
  function onError(err) {
    var _a, _b;
    cleanup();
    if (receivedGoAwayEnhanceYourCalmTooManyPings) {
      const ce = new ConnectError(`http/2 connection closed with error code ENHANCE_YOUR_CALM (0x${http2.constants.NGHTTP2_ENHANCE_YOUR_CALM.toString(16)}), too_many_pings, doubled the interval`, Code.ResourceExhausted);
      (_a = state.onError) === null || _a === void 0 ? void 0 : _a.call(state, ce);
    } else {
      (_b = state.onError) === null || _b === void 0 ? void 0 : _b.call(state, connectErrorFromNodeReason(err));
    }
  }
  function cleanup() {
    stopPingInterval();
    stopIdleTimeout();
    conn.off("error", onError);
    conn.off("close", onClose);
    conn.off("goaway", onGoaway);
  }
  conn.on("error", onError);
  conn.on("close", onClose);
  conn.on("goaway", onGoaway);
  return state;
}
function safeSetTimeout(callback, ms) {
  if (ms > 2147483647) {
    return;
  }
  return setTimeout(callback, ms).unref();
}
function assertSessionOpen(conn) {
  if (conn.connecting) {
    throw new ConnectError("expected open session, but it is connecting", Code.Internal);
  }
  if (conn.destroyed) {
    throw new ConnectError("expected open session, but it is destroyed", Code.Internal);
  }
  if (conn.closed) {
    throw new ConnectError("expected open session, but it is closed", Code.Internal);
  }
}

// node_modules/@connectrpc/connect-node/dist/esm/node-universal-client.js
function createNodeHttpClient(options) {
  var _a;
  if (options.httpVersion == "1.1") {
    return createNodeHttp1Client(options.nodeOptions);
  }
  const sessionProvider = (_a = options.sessionProvider) !== null && _a !== void 0 ? _a : ((url) => new Http2SessionManager(url));
  return createNodeHttp2Client(sessionProvider);
}
function createNodeHttp1Client(httpOptions) {
  return async function request3(req) {
    const sentinel = createSentinel(req.signal);
    return new Promise((resolve, reject) => {
      sentinel.onError((e) => {
        reject(e);
      });
      h1Request(sentinel, req.url, Object.assign(Object.assign({}, httpOptions), { headers: webHeaderToNodeHeaders(req.header, httpOptions === null || httpOptions === void 0 ? void 0 : httpOptions.headers), method: req.method }), (request4) => {
        void sinkRequest(req, request4, sentinel);
        request4.on("response", (response) => {
          var _a;
          response.on("error", sentinel.error);
          sentinel.onError((reason) => response.destroy(reason));
          const trailer = new Headers();
          resolve({
            status: (_a = response.statusCode) !== null && _a !== void 0 ? _a : 0,
            header: nodeHeaderToWebHeader(response.headers),
            body: h1ResponseIterable(sentinel, response, trailer),
            trailer
          });
        });
      });
    });
  };
}
function createNodeHttp2Client(sessionProvider) {
  return function request3(req) {
    const sentinel = createSentinel(req.signal);
    const sessionManager = sessionProvider(req.url);
    return new Promise((resolve, reject) => {
      sentinel.onError((e) => {
        reject(e);
      });
      h2Request(sentinel, sessionManager, req.url, req.method, webHeaderToNodeHeaders(req.header), {}, (stream) => {
        void sinkRequest(req, stream, sentinel);
        stream.on("response", (headers) => {
          var _a;
          const response = {
            status: (_a = headers[":status"]) !== null && _a !== void 0 ? _a : 0,
            header: nodeHeaderToWebHeader(headers),
            body: h2ResponseIterable(sentinel, stream, sessionManager),
            trailer: h2ResponseTrailer(stream)
          };
          resolve(response);
        });
      });
    });
  };
}
function h1Request(sentinel, url, options, onRequest) {
  let request3;
  if (new URL(url).protocol.startsWith("https")) {
    request3 = https.request(url, options);
  } else {
    request3 = http.request(url, options);
  }
  sentinel.onError((reason) => request3.destroy(reason));
  request3.flushHeaders();
  request3.on("error", sentinel.error);
  request3.on("socket", function onRequestSocket(socket) {
    function onSocketConnect() {
      socket.off("connect", onSocketConnect);
      onRequest(request3);
    }
    if (socket.readyState === "open") {
      onRequest(request3);
    } else {
      socket.on("connect", onSocketConnect);
    }
  });
}
function h1ResponseIterable(sentinel, response, trailer) {
  const inner = response[Symbol.asyncIterator]();
  return {
    [Symbol.asyncIterator]() {
      return {
        async next() {
          const r = await sentinel.race(inner.next());
          if (r.done === true) {
            nodeHeaderToWebHeader(response.trailers).forEach((value, key) => {
              trailer.set(key, value);
            });
            sentinel.close();
          }
          return r;
        },
        throw(e) {
          sentinel.error(e);
          throw e;
        }
      };
    }
  };
}
function h2Request(sentinel, sm, url, method, headers, options, onStream) {
  const requestUrl = new URL(url);
  if (requestUrl.origin !== sm.authority) {
    const message = `cannot make a request to ${requestUrl.origin}: the http2 session is connected to ${sm.authority}`;
    sentinel.error(new ConnectError(message, Code.Internal));
    return;
  }
  sm.request(method, requestUrl.pathname + requestUrl.search, headers, {}).then((stream) => {
    sentinel.onError((reason) => {
      if (stream.closed) {
        return;
      }
      const rstCode = reason.code == Code.Canceled ? H2Code.CANCEL : H2Code.INTERNAL_ERROR;
      return new Promise((resolve) => stream.close(rstCode, resolve));
    });
    stream.on("error", function h2StreamError(e) {
      if (stream.writableEnded && unwrapNodeErrorChain(e).map(getNodeErrorProps).some((p) => p.code == "ERR_STREAM_WRITE_AFTER_END")) {
        return;
      }
      sentinel.error(e);
    });
    stream.on("close", function h2StreamClose() {
      const err = connectErrorFromH2ResetCode(stream.rstCode);
      if (err) {
        sentinel.error(err);
      }
    });
    onStream(stream);
  }, (reason) => {
    sentinel.error(reason);
  });
}
function h2ResponseTrailer(response) {
  const trailer = new Headers();
  response.on("trailers", (args) => {
    nodeHeaderToWebHeader(args).forEach((value, key) => {
      trailer.set(key, value);
    });
  });
  return trailer;
}
function h2ResponseIterable(sentinel, response, sm) {
  const inner = response[Symbol.asyncIterator]();
  return {
    [Symbol.asyncIterator]() {
      return {
        async next() {
          const r = await sentinel.race(inner.next());
          if (r.done === true) {
            sentinel.close();
          }
          sm === null || sm === void 0 ? void 0 : sm.notifyResponseByteRead(response);
          return r;
        },
        throw(e) {
          sentinel.error(e);
          throw e;
        }
      };
    }
  };
}
async function sinkRequest(request3, nodeRequest, sentinel) {
  if (request3.body === void 0) {
    await new Promise((resolve) => nodeRequest.end(resolve));
    return;
  }
  const it = request3.body[Symbol.asyncIterator]();
  return new Promise((resolve) => {
    writeNext();
    function writeNext() {
      if (sentinel.isClosed()) {
        return;
      }
      it.next().then((r) => {
        if (r.done === true) {
          nodeRequest.end(resolve);
          return;
        }
        nodeRequest.write(r.value, "binary", (e) => {
          if (e === null || e === void 0) {
            writeNext();
            return;
          }
          if (it.throw !== void 0) {
            it.throw(connectErrorFromNodeReason(e)).catch(() => {
            });
          }
          if (nodeRequest.writableEnded && unwrapNodeErrorChain(e).map(getNodeErrorProps).some((p) => p.code == "ERR_STREAM_WRITE_AFTER_END")) {
            return;
          }
          sentinel.error(e);
        });
      }, (e) => {
        sentinel.error(e);
      });
    }
  });
}
function createSentinel(signal) {
  let rejectRace;
  let closed2 = false;
  let closedError = void 0;
  let onErrorListeners = [];
  const sentinel = {
    error(error2) {
      if (closed2) {
        return;
      }
      closed2 = true;
      closedError = error2 instanceof ConnectError ? error2 : connectErrorFromNodeReason(error2);
      rejectRace === null || rejectRace === void 0 ? void 0 : rejectRace(closedError);
      for (const onRejected of onErrorListeners) {
        onRejected(closedError);
      }
      cleanup();
    },
    close() {
      if (closed2) {
        return;
      }
      closed2 = true;
      if (rejectRace) {
        rejectRace(new ConnectError("sentinel completed early", Code.Internal));
      }
      cleanup();
    },
    isClosed() {
      return closed2;
    },
    onError(onError) {
      if (closed2) {
        if (closedError !== void 0) {
          onError(closedError);
        }
      } else {
        onErrorListeners.push(onError);
      }
    },
    race(promise) {
      let resolveRace;
      const race = new Promise((resolve, reject) => {
        resolveRace = resolve;
        rejectRace = reject;
      });
      promise.then((value) => {
        resolveRace === null || resolveRace === void 0 ? void 0 : resolveRace(value);
      }, (reason) => {
        rejectRace === null || rejectRace === void 0 ? void 0 : rejectRace(reason);
      });
      if (closed2) {
        rejectRace === null || rejectRace === void 0 ? void 0 : rejectRace(closedError !== null && closedError !== void 0 ? closedError : new ConnectError("sentinel completed early", Code.Internal));
      }
      return race;
    }
  };
  function cleanup() {
    if (signal) {
      signal.removeEventListener("abort", onSignalAbort);
    }
    onErrorListeners = [];
    rejectRace = void 0;
  }
  function onSignalAbort() {
    sentinel.error(getAbortSignalReason(this));
  }
  if (signal) {
    signal.addEventListener("abort", onSignalAbort);
    if (signal.aborted) {
      sentinel.error(getAbortSignalReason(signal));
    }
  }
  return sentinel;
}

// node_modules/@connectrpc/connect-node/dist/esm/node-transport-options.js
function validateNodeTransportOptions(options) {
  var _a, _b, _c, _d;
  let httpClient;
  if (options.httpVersion == "2") {
    let sessionManager;
    if (options.sessionManager) {
      sessionManager = options.sessionManager;
    } else {
      sessionManager = new Http2SessionManager(options.baseUrl, {
        pingIntervalMs: options.pingIntervalMs,
        pingIdleConnection: options.pingIdleConnection,
        pingTimeoutMs: options.pingTimeoutMs,
        idleConnectionTimeoutMs: options.idleConnectionTimeoutMs
      }, options.nodeOptions);
    }
    httpClient = createNodeHttpClient({
      httpVersion: "2",
      sessionProvider: () => sessionManager
    });
  } else {
    httpClient = createNodeHttpClient({
      httpVersion: "1.1",
      nodeOptions: options.nodeOptions
    });
  }
  return Object.assign(Object.assign(Object.assign({}, options), { httpClient, useBinaryFormat: (_a = options.useBinaryFormat) !== null && _a !== void 0 ? _a : true, interceptors: (_b = options.interceptors) !== null && _b !== void 0 ? _b : [], sendCompression: (_c = options.sendCompression) !== null && _c !== void 0 ? _c : null, acceptCompression: (_d = options.acceptCompression) !== null && _d !== void 0 ? _d : [
    compressionGzip,
    compressionBrotli
  ] }), validateReadWriteMaxBytes(options.readMaxBytes, options.writeMaxBytes, options.compressMinBytes));
}

// node_modules/@connectrpc/connect-node/dist/esm/grpc-transport.js
function createGrpcTransport(options) {
  return createTransport(validateNodeTransportOptions(Object.assign(Object.assign({}, options), { httpVersion: "2" })));
}

// src/adapters/talos/connection/call-failure.ts
var aboutEndpoint = (problem, marks = {}) => ({
  ...{ problem, about: "endpoint", lost: false, elsewhere: true, absent: false, unanswered: false },
  ...marks
});
var aboutNode = (problem, marks = {}) => ({
  ...{ problem, about: "node", lost: false, elsewhere: false, absent: false, unanswered: false },
  ...marks
});
function timedOut({ node, endpoint, action, limitMs }) {
  const message = `Cannot ${action}: ${node.name} didn't respond through ${endpoint.label} within ${limitMs / 1e3} s`;
  const hint = "Check the node's console. It may be frozen or overloaded.";
  return aboutNode({ kind: "timeout", message, hint }, { elsewhere: true, unanswered: true });
}
var checkEndpoint = "Check that the node is on and that the talosconfig's endpoints are correct.";
var renewTalosconfig = "Get the current talosconfig of this cluster, or select its context.";
var retryAfterReboot = "Try again when the node is back. It is probably rebooting.";
var compareClocks = "Compare the clocks of the node and of this machine.";
var readNodeLog = "Read the node's log: talosctl dmesg.";
function missingRole({
  node,
  action,
  neededRole,
  roles
}) {
  const actual = roles.join(", ") || "no role";
  return {
    message: `Cannot ${action} on ${node.name}: it requires the role ${neededRole}, but the client certificate has ${actual}`,
    hint: `Use a talosconfig with ${neededRole}: talosctl config new --roles ${neededRole}.`
  };
}
function errorCodes(error2) {
  const codes = [];
  const seen = /* @__PURE__ */ new Set();
  for (let link = error2; link instanceof Error && !seen.has(link); link = link.cause) {
    seen.add(link);
    if ("code" in link && typeof link.code === "string") codes.push(link.code);
  }
  return codes;
}

// src/adapters/talos/connection/session-manager.ts
var import_node_events = __toESM(require_node_events(), 1);
var import_node_http2 = __toESM(require_node_http2(), 1);
var import_node_net = __toESM(require_node_net(), 1);
var import_node_tls = __toESM(require_node_tls(), 1);
var windowBytes = 8 * 1024 * 1024;
var memoryMegabytes = 64;
var freePings = 2;
var pauseMs = 5 * 6e4 + 1e3;
var silentPeerCode = "ERR_TALOS_PEER_SILENT";
var SilentPeerError = class extends Error {
  code = silentPeerCode;
};
var SessionManager = class extends Http2SessionManager {
  /** Whether the endpoint sent anything after the TLS handshake. It doesn't if it rejects our certificate. */
  authenticated = false;
  #limits;
  #latest;
  #tuned = /* @__PURE__ */ new WeakSet();
  #pinging = /* @__PURE__ */ new WeakSet();
  /** The number of pings since data last arrived. */
  #pings = /* @__PURE__ */ new WeakMap();
  #timers = /* @__PURE__ */ new WeakMap();
  constructor(url, { limits, createConnection: createConnection2 }) {
    super(
      url,
      {},
      {
        maxSessionMemory: memoryMegabytes,
        settings: { initialWindowSize: windowBytes, enablePush: false },
        createConnection: createConnection2
      }
    );
    this.#limits = limits;
  }
  isConnected() {
    const state = this.state();
    const ending = this.#latest !== void 0 && (this.#latest.closed || this.#latest.destroyed);
    return (state === "open" || state === "idle") && !ending;
  }
  async request(...[method, path, headers, options]) {
    const withAuthority = { ":authority": new URL(this.authority).host, ...headers };
    const stream = await super.request(method, path, withAuthority, options);
    const { session } = stream;
    if (session !== void 0) this.#watch(stream, session);
    return readByEvents(stream);
  }
  notifyResponseByteRead(stream) {
    super.notifyResponseByteRead(stream);
    this.#onData(stream);
  }
  #watch(stream, session) {
    this.#latest = session;
    if (!this.#tuned.has(session)) {
      this.#tuned.add(session);
      session.setLocalWindowSize(windowBytes);
      session.on("error", () => {
      });
      session.once("remoteSettings", () => {
        this.authenticated = true;
      });
    }
    this.#await(stream, session);
    stream.once("response", () => this.#onData(stream));
    stream.once("close", () => clearTimeout(this.#timers.get(stream)));
  }
  #onData(stream) {
    if (stream.session === void 0 || stream.closed) return;
    this.#pings.delete(stream.session);
    this.#await(stream, stream.session);
  }
  #await(stream, session) {
    clearTimeout(this.#timers.get(stream));
    const waitMs = (this.#pings.get(session) ?? 0) < freePings ? this.#limits.silenceMs : pauseMs;
    const timer = setTimeout(() => {
      if (stream.closed) return;
      this.#ping(session);
      this.#await(stream, session);
    }, waitMs);
    this.#timers.set(stream, timer.unref());
  }
  /** At most one at a time, however many streams wait. */
  #ping(session) {
    if (session.destroyed || this.#pinging.has(session)) return;
    this.#pinging.add(session);
    this.#pings.set(session, (this.#pings.get(session) ?? 0) + 1);
    const overdue = setTimeout(
      () => session.destroy(new SilentPeerError("no answer to a ping"), import_node_http2.constants.NGHTTP2_CANCEL),
      this.#limits.pingMs
    );
    session.ping(() => {
      clearTimeout(overdue);
      this.#pinging.delete(session);
    });
  }
};
function tlsConnector({ host, port }, { secureContext, socket }) {
  let unused = socket;
  const servername = (0, import_node_net.isIP)(host) === 0 ? { servername: host } : {};
  return () => {
    const over = unused === void 0 || unused.destroyed ? { port } : { socket: unused };
    unused = void 0;
    return (0, import_node_tls.connect)({ ...over, ...servername, host, secureContext, ALPNProtocols: ["h2"] });
  };
}
function readByEvents(stream) {
  const events = (0, import_node_events.on)(stream, "data", { close: ["end", "close"], highWaterMark: 8 });
  return Object.assign(stream, {
    async *[Symbol.asyncIterator]() {
      for await (const [chunk] of events) yield chunk;
      if (!stream.readableEnded) throw new Error("the stream closed before its end");
    }
  });
}

// src/adapters/talos/connection/channel.ts
var DialError = class extends Error {
  name = "DialError";
  reason;
  constructor(reason, endpoint, options) {
    super(`no connection to ${endpoint.label}: ${reason}`, options);
    this.reason = reason;
  }
};
var messageBytes = 32 * 1024 * 1024;
function createChannel(endpoint, { limits, secureContext, ahead }) {
  let current;
  let dialling;
  let silentUntil = 0;
  async function dial() {
    if (performance.now() < silentUntil) throw new DialError("silent", endpoint);
    const connector = tlsConnector(endpoint, { secureContext: await secureContext(), socket: ahead?.take() });
    const dialled = createConnection(endpoint, { limits, createConnection: connector });
    current = dialled;
    const state = await settledWithin(dialled.sessions.connect(), limits.dialMs);
    if (state === "error") throw await dialErrorOf(endpoint, dialled.sessions.error(), limits);
    if (state === void 0) {
      dialled.sessions.abort();
      silentUntil = performance.now() + 2 * limits.dialMs;
      throw new DialError("silent", endpoint);
    }
    return dialled;
  }
  return {
    endpoint,
    async open() {
      if (current?.sessions.isConnected()) return current;
      dialling ??= dial().finally(() => {
        dialling = void 0;
      });
      return dialling;
    },
    close: () => current?.sessions.abort()
  };
}
function createConnection(endpoint, options) {
  const baseUrl = `https://${endpoint.label}`;
  const sessions = new SessionManager(baseUrl, options);
  const transport = createGrpcTransport({
    baseUrl,
    sessionManager: sessions,
    acceptCompression: [],
    readMaxBytes: messageBytes,
    writeMaxBytes: messageBytes,
    defaultTimeoutMs: options.limits.callMs
  });
  return { transport, sessions };
}
async function dialErrorOf(endpoint, cause, limits) {
  const foreign = errorCodes(cause).some(isUnknownAuthority);
  const maintenance = foreign && await isInMaintenance(endpoint, { limitMs: limits.dialMs });
  return new DialError(maintenance ? "maintenance" : "failed", endpoint, { cause });
}
async function settledWithin(promise, limitMs) {
  const { promise: late, resolve } = Promise.withResolvers();
  const timer = setTimeout(() => resolve(void 0), limitMs);
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}
var maintenanceName = "maintenance-service.talos.dev";
async function isInMaintenance(endpoint, { limitMs }) {
  const socket = await dialUnverified(endpoint, limitMs);
  const isMaintenance = socket !== void 0 && hasMaintenanceName(socket);
  socket?.destroy();
  return isMaintenance;
}
var hasMaintenanceName = (socket) => socket.getPeerCertificate().subject?.CN === maintenanceName;
async function dialUnverified({ host, port }, limitMs) {
  const { promise, resolve } = Promise.withResolvers();
  const socket = (0, import_node_tls2.connect)({ host, port, ALPNProtocols: ["h2"], rejectUnauthorized: false }, () => resolve(socket));
  socket.on("error", () => resolve(void 0)).once("close", () => resolve(void 0));
  const connected = await settledWithin(promise, limitMs);
  if (connected === void 0) socket.destroy();
  return connected;
}

// src/adapters/talos/connection/classify-connection.ts
function classifyConnection(error2, attempt) {
  if (error2 instanceof DialError && error2.reason !== "failed") return endpointFailure(byReason[error2.reason], attempt);
  const codes = errorCodes(error2);
  const known = codes.map(problemOfCode).find((problem) => problem !== void 0);
  if (known !== void 0) {
    const lost = codes.includes(silentPeerCode);
    return endpointFailure(known, attempt, { lost, unanswered: lost });
  }
  return error2 instanceof DialError ? endpointFailure(byReason.failed, attempt) : classifyCall(error2, attempt);
}
function classifyCall(error2, attempt) {
  if (error2.code === Code.DeadlineExceeded) return timedOut(attempt);
  if (error2.code === Code.ResourceExhausted) {
    return aboutNode({ kind: "refused", message: `Cannot ${attempt.action}: the response is too large` });
  }
  if (isNotGrpc(error2)) return endpointFailure(otherProtocol, attempt);
  const unanswered2 = { unanswered: true };
  if (!attempt.authenticated) return endpointFailure(closedAfterHandshake, attempt, unanswered2);
  return endpointFailure(interrupted, attempt, { lost: true, ...unanswered2 });
}
function endpointFailure(problem, { endpoint }, marks = {}) {
  return aboutEndpoint({ ...problem, message: `${endpoint.label} ${problem.message}` }, marks);
}
function problemOfCode(code) {
  if (isUnknownAuthority(code)) return foreignCertificate;
  return isRejectedCertificate(code) ? refusedCertificate : byCode[code];
}
var isNotGrpc = (error2) => /^(HTTP \d|unsupported content type|protocol error(?!: missing status))/.test(error2.rawMessage);
var unreachable = (message, hint = checkEndpoint) => ({ kind: "unreachable", message, hint });
var credential = (message, hint = renewTalosconfig) => ({ kind: "credential", message, hint });
var otherProtocol = unreachable("doesn't serve the Talos API");
var foreignCertificate = credential("has a certificate that the talosconfig's CA didn't issue");
var refusedCertificate = credential("rejected the client certificate");
var interrupted = {
  kind: "rebooting",
  message: "disconnected during a response",
  hint: retryAfterReboot
};
var closedAfterHandshake = credential(
  "disconnected after the handshake, so it probably rejected the client certificate",
  `${renewTalosconfig} If the node is shutting down, wait until it is back.`
);
var byReason = {
  silent: unreachable("doesn't respond"),
  failed: unreachable("failed the TLS handshake"),
  maintenance: {
    kind: "maintenance",
    message: "is in maintenance mode: it has no config yet",
    hint: "Run `join` to add it to the cluster, or `bootstrap` for a new cluster."
  }
};
var checkNetwork = "Check the network between here and the endpoint.";
var byCode = {
  ERR_TLS_CERT_ALTNAME_INVALID: credential(
    "has a certificate that isn't valid for this address",
    "Add the address to machine.certSANs, or use an address from the certificate."
  ),
  CERT_HAS_EXPIRED: credential("has an expired certificate", compareClocks),
  CERT_NOT_YET_VALID: credential("has a certificate that is not valid yet", compareClocks),
  ECONNREFUSED: unreachable(
    "refused the connection",
    "Wait if the node is booting, or check the talosconfig's endpoints."
  ),
  ENOTFOUND: unreachable("has a host name that does not exist"),
  EAI_AGAIN: unreachable("cannot be resolved right now", "Check the DNS server."),
  EHOSTUNREACH: unreachable("cannot be reached: no route to host", checkNetwork),
  ENETUNREACH: unreachable("cannot be reached: the network is unreachable", checkNetwork),
  ETIMEDOUT: byReason.silent,
  [silentPeerCode]: unreachable("stopped responding, even to pings", "Check the node's power, network and console.")
};

// src/adapters/talos/connection/classify-status.ts
function classifyStatus(error2, attempt) {
  switch (error2.code) {
    case Code.PermissionDenied:
      return classifyDenial(error2, attempt);
    case Code.Unauthenticated:
      return aboutEndpoint({
        kind: "credential",
        message: `${attempt.endpoint.label} rejected the client certificate`,
        hint: renewTalosconfig
      });
    case Code.Unavailable:
    case Code.Canceled:
      return classifyUnavailable(error2, attempt);
    case Code.DeadlineExceeded:
      return timedOut(attempt);
    default:
      return classifyNodeError(error2, attempt);
  }
}
function classifyNodeError({ code }, { node, action }) {
  const cannot = `Cannot ${action}: ${node.name}`;
  switch (code) {
    case Code.Unimplemented:
      return aboutNode(
        { kind: "unsupported", message: `${cannot} doesn't support this call`, hint: "Check its Talos version." },
        { absent: true }
      );
    case Code.NotFound:
      return aboutNode(
        { kind: "maintenance", message: `${cannot} has none`, hint: "Check whether it is in maintenance mode." },
        { absent: true }
      );
    case Code.FailedPrecondition:
    case Code.ResourceExhausted:
    case Code.Aborted:
      return aboutNode({
        kind: "refused",
        message: `${cannot} isn't ready (${Code[code]})`,
        hint: "Try again in a moment."
      });
    default:
      return aboutNode({ kind: "refused", message: `${cannot} returned an error (${Code[code]})`, hint: readNodeLog });
  }
}
function classifyDenial(error2, attempt) {
  if (error2.rawMessage.includes("no request forwarding")) {
    return aboutEndpoint({
      kind: "unreachable",
      message: `${attempt.endpoint.label} doesn't forward requests to ${attempt.node.name}`,
      hint: "Use control plane nodes as the talosconfig's endpoints. Workers don't forward requests."
    });
  }
  return aboutNode({ kind: "credential", ...missingRole(attempt) }, { absent: true });
}
function classifyUnavailable({ rawMessage }, { node, endpoint }) {
  const { pattern: _, ...problem } = unavailable.find(({ pattern }) => pattern.test(rawMessage)) ?? unanswered;
  const message = `${node.name} (${node.address}) ${problem.message} (reported by ${endpoint.label})`;
  return aboutNode({ ...problem, message }, { elsewhere: true, unanswered: !neverDialled.test(rawMessage) });
}
var checkNode = "Check that the node is on and that its address is correct.";
var unavailable = [
  {
    pattern: /certificate has expired|not yet valid/i,
    kind: "credential",
    message: "has a certificate that is expired or not yet valid",
    hint: compareClocks
  },
  {
    pattern: /x509|certificate/i,
    kind: "maintenance",
    message: "has a certificate from an unknown CA",
    hint: "Check whether it is in maintenance mode or belongs to another cluster."
  },
  {
    pattern: /no such host|name resolver|produced zero addresses|server misbehaving/i,
    kind: "unreachable",
    message: "has a name that cannot be resolved",
    hint: "Use an address that the control plane nodes can resolve."
  },
  {
    pattern: /no route to host|i\/o timeout|host is down|network is unreachable|connection timed out/i,
    kind: "unreachable",
    message: "cannot be reached",
    hint: checkNode
  },
  {
    pattern: /connection refused|connection reset|broken pipe|EOF|closing|shutting down|error reading|goaway/i,
    kind: "rebooting",
    message: "is up, but its API isn't running",
    hint: retryAfterReboot
  }
];
var neverDialled = /while dialing|dial tcp|handshake failed|name resolver|produced zero addresses/i;
var unanswered = { pattern: /^/, kind: "unreachable", message: "doesn't respond", hint: checkNode };

// src/adapters/talos/connection/call-node.ts
var NodeCallError = class extends Error {
  name = "NodeCallError";
  problem;
  absent;
  unanswered;
  constructor({ problem, absent, unanswered: unanswered2 }) {
    super(problem.message);
    this.problem = problem;
    this.absent = absent;
    this.unanswered = unanswered2;
  }
};
function createCallNode(caller) {
  let lastGood;
  return async (node, call, { signal }) => {
    const failures = [];
    for (const channel of inOrder(node, lastGood, caller.channels)) {
      const tried = await tryChannel(channel, { caller, node, call, signal });
      if (tried.kind === "answered") {
        lastGood = channel;
        return tried.value;
      }
      failures.push(tried.failure);
      if (mayNotRepeat(call, tried.failure)) throw new NodeCallError(tried.failure);
      if (!tried.failure.elsewhere || isHopeless(failures)) break;
    }
    throw new NodeCallError(mostUseful(failures));
  };
}
var mayNotRepeat = ({ once }, { unanswered: unanswered2 }) => once === true && unanswered2;
var isOwn = ({ endpoint }, { address }) => endpoint.host === address;
function inOrder(node, lastGood, channels) {
  const own = channels.find((channel) => isOwn(channel, node));
  return [.../* @__PURE__ */ new Set([own, lastGood, ...channels])].filter((channel) => channel !== void 0);
}
async function tryChannel(channel, details) {
  const tried = await tryOnce(channel, details);
  const again = tried.kind === "failed" && tried.failure.lost && !mayNotRepeat(details.call, tried.failure);
  return again ? tryOnce(channel, details) : tried;
}
async function tryOnce(channel, { caller, node, call, signal }) {
  const limitMs = call.limitMs ?? caller.limits.callMs;
  let connected;
  try {
    connected = await untilAborted(() => channel.open(), signal);
    const headers = isOwn(channel, node) ? caller.headers : { ...caller.headers, node: node.address };
    const { transport, sessions } = connected;
    return { kind: "answered", value: await call.run(transport, { headers, timeoutMs: limitMs, signal }, sessions) };
  } catch (error2) {
    signal.throwIfAborted();
    const failure = classifyFailure(error2, {
      node,
      endpoint: channel.endpoint,
      action: call.action,
      neededRole: call.neededRole,
      roles: caller.roles(),
      limitMs,
      authenticated: connected?.sessions.authenticated ?? false
    });
    return { kind: "failed", failure };
  }
}
var isHopeless = (failures) => failures.filter(({ problem }) => problem.kind === "timeout").length >= 2;
function mostUseful(failures) {
  const [best] = failures.toSorted((left, right) => rank(left) - rank(right));
  if (best === void 0) throw new TypeError("a caller needs at least one channel");
  return best;
}
var kindsByWeight = [
  "credential",
  "maintenance",
  "timeout",
  "rebooting",
  "unreachable"
];
var rank = ({ about, problem }) => about === "node" ? -1 : kindsByWeight.indexOf(problem.kind);
function classifyFailure(error2, attempt) {
  const repairable = userErrorIn(error2);
  if (repairable !== void 0) return fromUserError(repairable);
  if (error2 instanceof ConnectError && error2.metadata.has("grpc-status")) return classifyStatus(error2, attempt);
  if (error2 instanceof DialError || error2 instanceof ConnectError) return classifyConnection(error2, attempt);
  return undecodable(attempt);
}
function userErrorIn(error2) {
  for (let link = error2; link instanceof Error; link = link.cause) if (link instanceof UserError) return link;
  return void 0;
}
function fromUserError({ message, hint }) {
  return aboutEndpoint({ kind: "credential", message, ...hint === void 0 ? {} : { hint } });
}
function undecodable({ node, action }) {
  return aboutNode({
    kind: "unsupported",
    message: `Cannot ${action}: ${node.name} sent an unexpected response`,
    hint: "Update talos-chatops. This Talos version may be too new for it."
  });
}

// src/adapters/talos/proto/cosi/resource/resource_pb.ts
var file_cosi_resource_resource = /* @__PURE__ */ fileDesc("Chxjb3NpL3Jlc291cmNlL3Jlc291cmNlLnByb3RvEg1jb3NpLnJlc291cmNlIqsDCghNZXRhZGF0YRIRCgluYW1lc3BhY2UYASABKAkSDAoEdHlwZRgCIAEoCRIKCgJpZBgDIAEoCRIPCgd2ZXJzaW9uGAQgASgJEg0KBW93bmVyGAUgASgJEg0KBXBoYXNlGAYgASgJEisKB2NyZWF0ZWQYByABKAsyGi5nb29nbGUucHJvdG9idWYuVGltZXN0YW1wEisKB3VwZGF0ZWQYCCABKAsyGi5nb29nbGUucHJvdG9idWYuVGltZXN0YW1wEhIKCmZpbmFsaXplcnMYCSADKAkSMwoGbGFiZWxzGAogAygLMiMuY29zaS5yZXNvdXJjZS5NZXRhZGF0YS5MYWJlbHNFbnRyeRI9Cgthbm5vdGF0aW9ucxgLIAMoCzIoLmNvc2kucmVzb3VyY2UuTWV0YWRhdGEuQW5ub3RhdGlvbnNFbnRyeRotCgtMYWJlbHNFbnRyeRILCgNrZXkYASABKAkSDQoFdmFsdWUYAiABKAk6AjgBGjIKEEFubm90YXRpb25zRW50cnkSCwoDa2V5GAEgASgJEg0KBXZhbHVlGAIgASgJOgI4ASItCgRTcGVjEhIKCnByb3RvX3NwZWMYASABKAwSEQoJeWFtbF9zcGVjGAIgASgJIlgKCFJlc291cmNlEikKCG1ldGFkYXRhGAEgASgLMhcuY29zaS5yZXNvdXJjZS5NZXRhZGF0YRIhCgRzcGVjGAIgASgLMhMuY29zaS5yZXNvdXJjZS5TcGVjItUBCglMYWJlbFRlcm0SCwoDa2V5GAEgASgJEi4KAm9wGAIgASgOMiIuY29zaS5yZXNvdXJjZS5MYWJlbFRlcm0uT3BlcmF0aW9uEg0KBXZhbHVlGAMgAygJEg4KBmludmVydBgFIAEoCCJsCglPcGVyYXRpb24SCgoGRVhJU1RTEAASCQoFRVFVQUwQARIOCgpOT1RfRVhJU1RTEAISBgoCSU4QAxIGCgJMVBAEEgcKA0xURRAFEg4KCkxUX05VTUVSSUMQBhIPCgtMVEVfTlVNRVJJQxAHIjUKCkxhYmVsUXVlcnkSJwoFdGVybXMYASADKAsyGC5jb3NpLnJlc291cmNlLkxhYmVsVGVybSIZCgdJRFF1ZXJ5Eg4KBnJlZ2V4cBgBIAEoCWIGcHJvdG8z", [file_google_protobuf_timestamp]);

// src/adapters/talos/proto/cosi/resource/state_pb.ts
var file_cosi_resource_state = /* @__PURE__ */ fileDesc("Chljb3NpL3Jlc291cmNlL3N0YXRlLnByb3RvEg1jb3NpLnJlc291cmNlIgwKCkdldE9wdGlvbnMiZQoKR2V0UmVxdWVzdBIRCgluYW1lc3BhY2UYASABKAkSDAoEdHlwZRgCIAEoCRIKCgJpZBgDIAEoCRIqCgdvcHRpb25zGAQgASgLMhkuY29zaS5yZXNvdXJjZS5HZXRPcHRpb25zIjgKC0dldFJlc3BvbnNlEikKCHJlc291cmNlGAEgASgLMhcuY29zaS5yZXNvdXJjZS5SZXNvdXJjZSJnCgtMaXN0T3B0aW9ucxIuCgtsYWJlbF9xdWVyeRgBIAMoCzIZLmNvc2kucmVzb3VyY2UuTGFiZWxRdWVyeRIoCghpZF9xdWVyeRgCIAEoCzIWLmNvc2kucmVzb3VyY2UuSURRdWVyeSJbCgtMaXN0UmVxdWVzdBIRCgluYW1lc3BhY2UYASABKAkSDAoEdHlwZRgCIAEoCRIrCgdvcHRpb25zGAMgASgLMhouY29zaS5yZXNvdXJjZS5MaXN0T3B0aW9ucyI5CgxMaXN0UmVzcG9uc2USKQoIcmVzb3VyY2UYASABKAsyFy5jb3NpLnJlc291cmNlLlJlc291cmNlIsgBCgVFdmVudBIpCghyZXNvdXJjZRgBIAEoCzIXLmNvc2kucmVzb3VyY2UuUmVzb3VyY2USLAoKZXZlbnRfdHlwZRgCIAEoDjIYLmNvc2kucmVzb3VyY2UuRXZlbnRUeXBlEiQKA29sZBgDIAEoCzIXLmNvc2kucmVzb3VyY2UuUmVzb3VyY2USEgoFZXJyb3IYBCABKAlIAIgBARIVCghib29rbWFyaxgFIAEoDEgBiAEBQggKBl9lcnJvckILCglfYm9va21hcmsi5gEKDFdhdGNoT3B0aW9ucxIaChJib290c3RyYXBfY29udGVudHMYASABKAgSEwoLdGFpbF9ldmVudHMYAiABKAUSLgoLbGFiZWxfcXVlcnkYAyADKAsyGS5jb3NpLnJlc291cmNlLkxhYmVsUXVlcnkSKAoIaWRfcXVlcnkYBCABKAsyFi5jb3NpLnJlc291cmNlLklEUXVlcnkSEgoKYWdncmVnYXRlZBgFIAEoCBIbChNzdGFydF9mcm9tX2Jvb2ttYXJrGAYgASgMEhoKEmJvb3RzdHJhcF9ib29rbWFyaxgHIAEoCCKKAQoMV2F0Y2hSZXF1ZXN0EhEKCW5hbWVzcGFjZRgBIAEoCRIMCgR0eXBlGAIgASgJEg8KAmlkGAMgASgJSACIAQESLAoHb3B0aW9ucxgEIAEoCzIbLmNvc2kucmVzb3VyY2UuV2F0Y2hPcHRpb25zEhMKC2FwaV92ZXJzaW9uGAUgASgFQgUKA19pZCI0Cg1XYXRjaFJlc3BvbnNlEiMKBWV2ZW50GAEgAygLMhQuY29zaS5yZXNvdXJjZS5FdmVudCpdCglFdmVudFR5cGUSCwoHQ1JFQVRFRBAAEgsKB1VQREFURUQQARINCglERVNUUk9ZRUQQAhIQCgxCT09UU1RSQVBQRUQQAxILCgdFUlJPUkVEEAQSCAoETk9PUBAFMs4BCgVTdGF0ZRI8CgNHZXQSGS5jb3NpLnJlc291cmNlLkdldFJlcXVlc3QaGi5jb3NpLnJlc291cmNlLkdldFJlc3BvbnNlEkEKBExpc3QSGi5jb3NpLnJlc291cmNlLkxpc3RSZXF1ZXN0GhsuY29zaS5yZXNvdXJjZS5MaXN0UmVzcG9uc2UwARJECgVXYXRjaBIbLmNvc2kucmVzb3VyY2UuV2F0Y2hSZXF1ZXN0GhwuY29zaS5yZXNvdXJjZS5XYXRjaFJlc3BvbnNlMAFiBnByb3RvMw", [file_cosi_resource_resource]);
var State = /* @__PURE__ */ serviceDesc(file_cosi_resource_state, 0);

// src/adapters/talos/reading/query-node.ts
async function queryNode(node, read, { call, neededRole, nodeMs, signal }) {
  const limit = AbortSignal.timeout(nodeMs);
  const settled = new AbortController();
  const options = { signal: AbortSignal.any([signal, limit, settled.signal]) };
  try {
    return { kind: "read", value: await read((apiCall) => call(node, { ...apiCall, neededRole }, options)) };
  } catch (error2) {
    signal.throwIfAborted();
    if (error2 instanceof NodeCallError) return { kind: "problem", problem: error2.problem };
    if (limit.aborted) return { kind: "problem", problem: tooSlow(node, nodeMs) };
    throw error2;
  } finally {
    settled.abort();
  }
}
async function ifPresent(answer) {
  try {
    return await answer;
  } catch (error2) {
    if (error2 instanceof NodeCallError && error2.absent) return void 0;
    throw error2;
  }
}
var tooSlow = (node, nodeMs) => ({
  kind: "timeout",
  message: `Cannot read ${node.name}: timed out after ${nodeMs / 1e3} s`,
  hint: "Check the network to the endpoints and the node's load."
});
function resourceCall(action, resource, schema) {
  return {
    action,
    run: async (transport, options) => parseSpec(await getResource(transport, resource, options), schema)
  };
}
async function getResource(transport, { id, ...kind }, options) {
  const { resource } = await createClient(State, transport).get({ ...kind, id, options: {} }, options);
  if (resource === void 0) throw new TypeError(`a reply without its resource ${kind.type}/${id}`);
  return resource;
}
var maxResources = 1e3;
var maxSpecLength = 256 * 1024;
async function listResources(transport, kind, options) {
  const resources = [];
  for await (const { resource } of createClient(State, transport).list({ ...kind, options: {} }, options)) {
    if (resource !== void 0) resources.push(resource);
    if (resources.length > maxResources) throw new RangeError(`more than ${maxResources} resources ${kind.type}`);
  }
  return resources;
}
function parseSpec(resource, schema, maxLength = maxSpecLength) {
  const text = resource.spec?.yamlSpec ?? "";
  if (text.length > maxLength) throw new RangeError(`a resource of more than ${maxLength} characters`);
  return schema.parse(parseYaml(text));
}
var parseYaml = memoize((text) => parse(text, { maxAliasCount: 10, logLevel: "error" }));

// src/adapters/talos/reading/node-calls.ts
var versionCall = {
  action: "read the version",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).version({}, options);
    return { version: messages[0]?.version?.tag ?? "", platform: messages[0]?.platform?.name ?? "" };
  }
};
var hostnameCall = {
  action: "read the hostname",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).hostname({}, options);
    return messages[0]?.hostname ?? "";
  }
};
var bootTimeCall = {
  action: "read the boot time",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).systemStat({}, options);
    if (messages[0] === void 0) throw new TypeError("a reply without a boot time");
    return Number(messages[0].bootTime);
  }
};
var securityCall = resourceCall(
  "read the security state",
  { namespace: "runtime", type: "SecurityStates.talos.dev", id: "securitystate" },
  object({ secureBoot: optional(boolean()) })
);
var extensionSchema = object({
  metadata: object({ name: string(), version: string(), extraInfo: optional(string()) })
});
var extensionsCall = {
  action: "read the system extensions",
  run: async (transport, options) => {
    const kind = { namespace: "runtime", type: "ExtensionStatuses.runtime.talos.dev" };
    const resources = await listResources(transport, kind, options);
    return resources.map((resource) => parseSpec(resource, extensionSchema).metadata);
  }
};
var schematicName = "schematic";
var modulesIndexName = "modules.dep";
function describeImage(all) {
  const schematic = all.find(({ name }) => name === schematicName);
  const extensions = all.filter(({ name }) => name !== schematicName && name !== modulesIndexName);
  return {
    ...schematic?.version ? { schematicId: schematic.version } : {},
    ...schematic?.extraInfo ? { schematic: schematic.extraInfo } : {},
    extensions: extensions.map(({ name, version }) => ({ name, version }))
  };
}

export {
  readNodeLog,
  missingRole,
  require_node_zlib,
  require_node_http2,
  DialError,
  createChannel,
  createConnection,
  hasMaintenanceName,
  dialUnverified,
  NodeCallError,
  createCallNode,
  queryNode,
  ifPresent,
  resourceCall,
  getResource,
  listResources,
  parseSpec,
  versionCall,
  hostnameCall,
  bootTimeCall,
  securityCall,
  extensionsCall,
  describeImage
};
