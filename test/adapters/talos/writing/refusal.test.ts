import { Code, ConnectError } from "@connectrpc/connect";
import { describe, expect, test } from "vitest";
import { explainNodeError } from "../../../../src/adapters/talos/writing/execute.ts";

const node = { name: "talos-m02", role: "controlplane", address: "192.168.5.202" } as const;
const secret = "secret-text-of-the-node";

/** An error with a gRPC status from an endpoint. */
const status = (code: Code, text = secret) => new ConnectError(text, code, { "grpc-status": String(code) });

const known = {
  code: Code.FailedPrecondition,
  text: /in progress/,
  errorCode: "node_busy",
  message: "is busy with another installation",
} as const;

const asked = { node, action: "install the image", refusals: [known] };

describe("explainNodeError()", () => {
  test.each([
    Code.InvalidArgument,
    Code.NotFound,
    Code.AlreadyExists,
    Code.ResourceExhausted,
    Code.FailedPrecondition,
    Code.Aborted,
    Code.OutOfRange,
    Code.Internal,
    Code.Unknown,
    Code.DataLoss,
  ])("treats status %i as a refusal without quoting it", (code) => {
    const refusal = explainNodeError(status(code), asked);
    expect(refusal).toMatchObject({ code: "operation_refused" });
    expect(JSON.stringify([refusal?.message, refusal?.hint, refusal?.cause])).not.toContain(secret);
  });

  test("reports an unsupported call", () => {
    expect(explainNodeError(status(Code.Unimplemented), asked)).toMatchObject({ code: "operation_unsupported" });
  });

  test("recognizes a refusal by its text", () => {
    const refusal = explainNodeError(status(Code.FailedPrecondition, `another is in progress: ${secret}`), asked);
    expect(refusal).toMatchObject({
      code: "node_busy",
      message: "Cannot install the image: talos-m02 is busy with another installation",
    });
  });

  test.each([
    { name: "the way to the node", error: status(Code.Unavailable) },
    { name: "a deadline", error: status(Code.DeadlineExceeded) },
    { name: "a role that is missing", error: status(Code.PermissionDenied) },
    { name: "a connection that was lost", error: new ConnectError(secret, Code.Unknown) },
    { name: "a bug", error: new TypeError("x") },
  ])("ignores $name", ({ error }) => {
    expect(explainNodeError(error, asked)).toBeUndefined();
  });
});
