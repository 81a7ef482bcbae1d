import { type ServiceAnswer, type ServiceRequest, startHttpService } from "./start-http-service.ts";

/** Simulates one S3 bucket for small objects. It doesn't check signatures. */
export async function startBucket() {
  const objects = new Map<string, Buffer>();
  const service = await startHttpService((request) => answer(request, objects));
  return { ...service, objects };
}

function answer({ method, path, query, bytes }: ServiceRequest, objects: Map<string, Buffer>): ServiceAnswer {
  if (query.has("list-type")) {
    const listed = [...objects].map(
      ([key, { length }]) => `<Contents><Key>${key}</Key><Size>${length}</Size></Contents>`,
    );
    return { status: 200, body: `<ListBucketResult>${listed.join("")}</ListBucketResult>` };
  }

  const key = path.split("/").slice(2).join("/");
  if (method === "GET") return { status: objects.has(key) ? 200 : 404, body: objects.get(key) };
  if (method === "PUT") objects.set(key, bytes);
  else objects.delete(key);
  return { status: method === "PUT" ? 200 : 204 };
}
