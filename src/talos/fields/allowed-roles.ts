import { list, oneOf } from "./field.ts";

/** The Talos roles that pods may request, in both forms of the Talos API access. */
export const allowedRoles = list(
  oneOf(
    "os:admin",
    "os:operator",
    "os:reader",
    "os:etcd:backup",
    "os:image:verifier",
    "os:meta:writer",
    "os:impersonator",
  ),
);
