import { Code, ConnectError } from "@connectrpc/connect";
import { describe, expect, test } from "vitest";
import type { Attempt } from "../../../../src/adapters/talos/connection/call-failure.ts";
import { DialError } from "../../../../src/adapters/talos/connection/channel.ts";
import { classifyFailure } from "../../../../src/adapters/talos/connection/classify-failure.ts";
import { UserError } from "../../../../src/shared/errors.ts";

const attempt: Attempt = {
  node: { name: "talos-m02", role: "controlplane", address: "192.168.5.202" },
  endpoint: { host: "192.168.5.201", port: 50000, label: "192.168.5.201:50000" },
  action: "read the machine config",
  neededRole: "os:admin",
  roles: ["os:reader"],
  limitMs: 10_000,
  authenticated: true,
};

/** An error with a gRPC status from an endpoint. */
const status = (code: Code, text = "secret-text-of-the-node") =>
  new ConnectError(text, code, { "grpc-status": String(code) });

const dialling = (code: string) =>
  new DialError("failed", attempt.endpoint, { cause: new ConnectError("x", Code.Internal, {}, [], coded(code)) });

const coded = (code: string) => Object.assign(new Error("secret-text-of-the-node"), { code });

describe("classifyFailure() of an endpoint's status", () => {
  test.each([
    { error: status(Code.Unauthenticated), kind: "credential", about: "endpoint" },
    { error: status(Code.PermissionDenied, "not authorized"), kind: "credential", about: "node", isMissing: true },
    { error: status(Code.PermissionDenied, "no request forwarding"), kind: "unreachable", about: "endpoint" },
    { error: status(Code.Unimplemented), kind: "unsupported", about: "node", isMissing: true },
    { error: status(Code.NotFound), kind: "maintenance", about: "node", isMissing: true },
    { error: status(Code.FailedPrecondition), kind: "refused", about: "node" },
    { error: status(Code.InvalidArgument), kind: "refused", about: "node" },
    { error: status(Code.Internal), kind: "refused", about: "node" },
    { error: status(Code.Unknown), kind: "refused", about: "node" },
    { error: status(Code.DeadlineExceeded), kind: "timeout", about: "node" },
    { error: status(Code.Unavailable), kind: "unreachable", about: "node" },
    { error: status(Code.Canceled), kind: "unreachable", about: "node" },
  ])("classifyFailure() of $error returns $kind", ({ error, ...expected }) => {
    const { problem, about, isMissing } = classifyFailure(error, attempt);
    expect({ kind: problem.kind, about, isMissing }).toEqual({ isMissing: false, ...expected });
  });

  test.each([
    { roles: ["os:admin"], neededRole: "os:admin" },
    { roles: ["os:admin"], neededRole: "os:reader" },
    { roles: ["os:operator"], neededRole: "os:operator" },
  ])("classifyFailure() quotes why Talos denies $neededRole's call to $roles", (access) => {
    const reason = "meta key is not writeable via the API";

    const { problem } = classifyFailure(status(Code.PermissionDenied, reason), { ...attempt, ...access });

    expect(problem).toMatchObject({ kind: "refused", message: expect.stringContaining(reason) });
  });

  test.each([
    { text: "dial tcp 192.168.5.202:50000: connect: connection refused", kind: "rebooting" },
    { text: "error reading from server: EOF", kind: "rebooting" },
    { text: "read tcp 192.168.5.201:1->192.168.5.202:50000: read: connection reset by peer", kind: "rebooting" },
    { text: "dial tcp 192.168.5.202:50000: connect: no route to host", kind: "unreachable" },
    { text: "dial tcp 192.168.5.202:50000: i/o timeout", kind: "unreachable" },
    {
      text: "tls: failed to verify certificate: x509: certificate has expired or is not yet valid",
      kind: "credential",
    },
    { text: "dial tcp: lookup talos-m02 on 10.96.0.10:53: no such host", kind: "unreachable" },
    {
      text: "authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority",
      kind: "maintenance",
    },
  ])("classifyFailure() maps Unavailable with '$text' to $kind", ({ text, kind }) => {
    const failure = classifyFailure(status(Code.Unavailable, `connection error: desc = "${text}"`), attempt);
    expect(failure).toMatchObject({ problem: { kind }, about: "node", canFailOver: true });
  });
});

describe("classifyFailure() of a connection", () => {
  test.each([
    { code: "SELF_SIGNED_CERT_IN_CHAIN", kind: "credential" },
    { code: "UNABLE_TO_VERIFY_LEAF_SIGNATURE", kind: "credential" },
    { code: "ERR_TLS_CERT_ALTNAME_INVALID", kind: "credential" },
    { code: "CERT_HAS_EXPIRED", kind: "credential" },
    { code: "CERT_NOT_YET_VALID", kind: "credential" },
    { code: "ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE", kind: "credential" },
    { code: "ERR_SSL_SSL/TLS_ALERT_BAD_CERTIFICATE", kind: "credential" },
    { code: "ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED", kind: "credential" },
    { code: "ERR_SSL_SSLV3_ALERT_CERTIFICATE_EXPIRED", kind: "credential" },
    { code: "ERR_SSL_TLSV1_ALERT_UNKNOWN_CA", kind: "credential" },
    { code: "ERR_SSL_WRONG_VERSION_NUMBER", kind: "unreachable" },
    { code: "ECONNREFUSED", kind: "unreachable" },
    { code: "EHOSTUNREACH", kind: "unreachable" },
    { code: "ENOTFOUND", kind: "unreachable" },
    { code: "EAI_AGAIN", kind: "unreachable" },
    { code: "ECONNRESET", kind: "unreachable" },
  ])("classifyFailure() of $code while connecting returns $kind", ({ code, kind }) => {
    expect(classifyFailure(dialling(code), attempt)).toMatchObject({
      problem: { kind },
      about: "endpoint",
      canFailOver: true,
    });
  });

  test.each([
    {
      name: "silence while connecting",
      error: new DialError("silent", attempt.endpoint),
      kind: "unreachable",
      isConnectionLost: false,
    },
    {
      name: "maintenance mode",
      error: new DialError("maintenance", attempt.endpoint),
      kind: "maintenance",
      isConnectionLost: false,
    },
    {
      name: "a stream cut off",
      error: new ConnectError("closed", Code.Canceled),
      kind: "rebooting",
      isConnectionLost: true,
    },
    {
      name: "a ping without answer",
      error: new ConnectError("x", Code.Internal, {}, [], coded("ERR_TALOS_PEER_SILENT")),
      kind: "unreachable",
      isConnectionLost: true,
    },
    {
      name: "our own deadline",
      error: new ConnectError("late", Code.DeadlineExceeded),
      kind: "timeout",
      isConnectionLost: false,
    },
    {
      name: "an answer that is too large",
      error: new ConnectError("big", Code.ResourceExhausted),
      kind: "refused",
      isConnectionLost: false,
    },
    {
      name: "a web server's answer",
      error: new ConnectError("HTTP 404", Code.Unimplemented),
      kind: "unreachable",
      isConnectionLost: false,
    },
    {
      name: "something that cannot be decoded",
      error: new TypeError("x"),
      kind: "unsupported",
      isConnectionLost: false,
    },
  ])("classifyFailure() of $name returns $kind", ({ error, kind, isConnectionLost }) => {
    expect(classifyFailure(error, attempt)).toMatchObject({ problem: { kind }, isConnectionLost });
  });

  test.each(["ETIMEDOUT", "EHOSTUNREACH", "ENETUNREACH"])("%s leaves a call unanswered, but not a dial", (code) => {
    const errors = [new ConnectError("x", Code.Unavailable, {}, [], coded(code)), dialling(code)];
    expect(errors.map((error) => classifyFailure(error, attempt).unanswered)).toEqual([true, false]);
  });

  test("classifyFailure() suspects the client certificate if the endpoint sent nothing", () => {
    const error = new ConnectError("closed", Code.Canceled);
    expect(classifyFailure(error, { ...attempt, authenticated: false })).toMatchObject({
      problem: { kind: "credential" },
    });
  });

  test("classifyFailure() says how to replace the talosconfig of the workflows", () => {
    const { hint } = classifyFailure(dialling("SELF_SIGNED_CERT_IN_CHAIN"), attempt).problem;
    expect(hint).toMatch(/GitHub secret TALOSCONFIG.*`talos-chatops renew`/);
  });

  test("classifyFailure() considers that a silent node is switched off", () => {
    expect(classifyFailure(status(Code.DeadlineExceeded), attempt).problem.hint).toContain("may be off");
  });

  test("classifyFailure() passes on talosconfig errors", () => {
    const cause = new UserError("Cannot sign in", { code: "credential_invalid", hint: "Renew it." });
    const error = new ConnectError("x", Code.Internal, {}, [], cause);
    const problem = { kind: "credential", message: "Cannot sign in", hint: "Renew it." };
    expect(classifyFailure(error, attempt).problem).toEqual(problem);
  });
});

test("classifyFailure() never quotes the node", () => {
  const codes = Object.values(Code).filter((code) => typeof code === "number");
  const texts = codes.map((code) => JSON.stringify(classifyFailure(status(code), attempt)));
  expect([...texts, JSON.stringify(classifyFailure(dialling("EPROTO"), attempt))].join()).not.toContain("secret-text");
});

test("classifyFailure() doesn't advise a renewal if Node.js has withheld the client certificate", () => {
  const { problem } = classifyFailure(dialling("ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED"), attempt);

  expect(problem.hint).toContain("post-quantum");
});
