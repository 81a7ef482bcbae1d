import { managedBy } from "../../../shared/managed-by.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { fieldManager, readJson } from "../connection/rest.ts";
import type { ApiRequest, ApiResponse } from "../connection/send-request.ts";

/** Sends a request. If the response is 404, creates the namespace and sends the request again. */
export async function createInNamespace(
  call: CallApi,
  namespace: string,
  request: ApiRequest,
  options: CallOptions,
): Promise<ApiResponse> {
  const response = await call(request, options);
  if (response.status !== 404) return response;

  const body = { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace, labels: managedBy } };
  const creation: ApiRequest = { method: "POST", path: "/api/v1/namespaces", query: { fieldManager }, body };
  const created = await call(creation, options);
  // 409 means that the namespace already exists, for example because another process has just created it.
  if (created.status !== 409) readJson(created, creation); // throws for an error status

  return call(request, options);
}
