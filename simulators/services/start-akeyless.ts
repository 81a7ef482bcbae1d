import {
  type HttpService,
  type noAnswer,
  type ServiceAnswer,
  type ServiceRequest,
  startHttpService,
} from "./start-http-service.ts";

export interface AkeylessOptions {
  /** Names with their leading slash, as Akeyless keeps them. */
  readonly items: Readonly<Record<string, string>>;
  readonly accessId: string;
  readonly accessKey?: string;
  /** The OIDC token that is accepted. */
  readonly jwt?: string;
  /** The only names that the role may read (default: all). Any other name gets 401, whether it exists or not. */
  readonly allowed?: readonly string[];
  /** Overrides the response, to simulate a failure. */
  readonly fault?: (request: ServiceRequest, count: number) => ServiceAnswer | typeof noAnswer | undefined;
  /** Default: a free port. */
  readonly port?: number;
}

const token = "t-0123456789abcdef";

/** Simulates Akeyless' REST API: login by access key or JWT, and static secrets. */
export async function startAkeyless(options: AkeylessOptions): Promise<HttpService> {
  let count = 0;
  return startHttpService((request) => {
    count += 1;
    return options.fault?.(request, count) ?? answer(request, options);
  }, options.port);
}

function answer(request: ServiceRequest, options: AkeylessOptions): ServiceAnswer {
  if (request.method !== "POST") return failure(405, "method not allowed");
  const body: unknown = JSON.parse(request.text);
  if (request.path === "/auth") return authenticate(body, options);
  if (request.path === "/get-secret-value") return readSecrets(body, options);
  return failure(404, "page not found");
}

function authenticate(body: unknown, { accessId, accessKey, jwt }: AkeylessOptions): ServiceAnswer {
  const isKnown = fieldOf(body, "access-id") === accessId;
  const type = fieldOf(body, "access-type");
  const byKey = type === "access_key" && accessKey !== undefined && fieldOf(body, "access-key") === accessKey;
  const byJwt = type === "jwt" && jwt !== undefined && fieldOf(body, "jwt") === jwt;
  return isKnown && (byKey || byJwt) ? { status: 200, body: { token } } : failure(401, "authentication failed");
}

/** One unreadable name fails the whole request. */
function readSecrets(body: unknown, { items, allowed }: AkeylessOptions): ServiceAnswer {
  if (fieldOf(body, "token") !== token) return failure(401, "invalid token");
  const names = fieldOf(body, "names");
  if (!Array.isArray(names)) return failure(400, "names are required");
  const found = names.map((name: unknown) => ({ name: String(name), full: `/${String(name).replace(/^\//, "")}` }));
  if (allowed && found.some(({ full }) => !allowed.includes(full))) return failure(401, "unauthorized access");
  if (found.some(({ full }) => !Object.hasOwn(items, full))) return failure(404, "item was not found");
  return { status: 200, body: Object.fromEntries(found.map(({ name, full }) => [name, items[full]])) };
}

function fieldOf(body: unknown, name: string): unknown {
  return typeof body === "object" && body !== null ? (body as Record<string, unknown>)[name] : undefined;
}

function failure(status: number, error: string): ServiceAnswer {
  return { status, body: { error } };
}
