import { GitObjects } from "./git-objects.ts";
import type { State } from "./state.ts";

/**
 * Copies the repositories as they are now, like a replica of GitHub's database. Changes to the copy send no events.
 *
 * Accounts, Apps and tokens are shared with the original, so they never lag.
 */
export function copyState(state: State): State {
  const shared = [...state.users.values(), ...state.teams.values(), ...state.apps.values()];
  const copies = new Map<unknown, unknown>(shared.map((value) => [value, value]));
  // A copy has the type of its original.
  const repositories = copy(state.repositories, copies) as State["repositories"];
  return { ...state, repositories, listeners: new Set() };
}

/** @param copies by original, because repositories refer to each other */
function copy(value: unknown, copies: Map<unknown, unknown>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);

  if (value instanceof Set) return new Set(value);
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, copy(item, copies)]));
  if (Array.isArray(value)) return value.map((item) => copy(item, copies));
  // Git's objects never change, and trees and blobs are found through their commits.
  if (value instanceof GitObjects) return Object.assign(new GitObjects(), value, { commits: new Map(value.commits) });

  const fields: Record<string, unknown> = {};
  copies.set(value, fields);
  for (const [name, field] of Object.entries(value)) fields[name] = copy(field, copies);
  return fields;
}
