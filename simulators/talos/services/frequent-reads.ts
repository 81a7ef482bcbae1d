/**
 * Serves the reads that an operation repeats thousands of times, without Connect's server.
 *
 * Connect builds a pipeline of generators, several abort signals and an exception for each call, which costs more than
 * the read itself. These reads answer immediately and briefly, so they need no deadline, cancellation or backpressure.
 */
import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import { create, type DescMethod, type DescService, fromBinary, type Message, toBinary } from "@bufbuild/protobuf";
import { Code, ConnectError, type ContextValues, type HandlerContext, type ServiceImpl } from "@connectrpc/connect";
import { createFrameReader, endWithError, frame } from "../server/grpc-wire.ts";

type ServeRead = (request: Http2ServerRequest, response: Http2ServerResponse, values: ContextValues) => void;
type Reply = Record<string, unknown>;
type Read = (
  request: Message,
  context: Pick<HandlerContext, "values" | "requestHeader">,
) => Promise<Reply> | AsyncIterable<Reply>;

/** Returns the path and the handler of each named method. Their context has no `signal`. */
export function frequentReads<Service extends DescService>(
  service: Service,
  implementation: Partial<ServiceImpl<Service>>,
  names: readonly (keyof Service["method"])[],
): readonly (readonly [path: string, serve: ServeRead])[] {
  return service.methods
    .filter(({ localName }) => names.includes(localName))
    .map((method) => [
      `/${service.typeName}/${method.name}`,
      createHandler(method, Object(implementation)[method.localName]),
    ]);
}

function createHandler(method: DescMethod, read: Read): ServeRead {
  return (request, response, values) => {
    const context = {
      values,
      get requestHeader() {
        return headersOf(request);
      },
    };

    const answer = async (message: Buffer) => {
      response.writeHead(200, { "content-type": "application/grpc+proto" });
      const result = await read(fromBinary(method.input, message), context);
      for await (const reply of isStream(result) ? result : [result]) {
        response.write(frame(toBinary(method.output, create(method.output, reply))));
      }
      response.addTrailers({ "grpc-status": "0" });
      response.end();
    };
    const fail = (error: unknown) => endWithError(response, ConnectError.from(error, Code.Internal));
    onWholeRequest(request, (message) => void answer(message).catch(fail));
  };
}

/** Waits for the end of the request, because an earlier response would reset the stream. */
function onWholeRequest(request: Http2ServerRequest, listener: (message: Buffer) => void): void {
  const readFrames = createFrameReader((message) => request.once("end", () => listener(message)));
  request.on("data", readFrames);
}

function headersOf({ headers }: Http2ServerRequest): Headers {
  const metadata = Object.entries(headers).filter(([name]) => !name.startsWith(":"));
  return new Headers(Object.fromEntries(metadata.map(([name, value]) => [name, String(value)])));
}

function isStream(result: object): result is AsyncIterable<Reply> {
  return Symbol.asyncIterator in result;
}
