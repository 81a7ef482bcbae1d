import { createHmac, randomUUID } from "node:crypto";
import { createRequire } from "node:module";

interface Examples {
  readonly name: string;
  readonly examples: readonly Readonly<Record<string, unknown>>[];
}

// The package's types don't match its CommonJS export.
const all: readonly Examples[] = createRequire(import.meta.url)("@octokit/webhooks-examples");

export interface BenchDelivery {
  readonly event: string;
  readonly body: string;
  readonly signature: string;
}

/** 90 % unrelated comments and 10 % unrelated labels, in the sizes that GitHub sends. */
export function createDeliveries(secret: string): () => BenchDelivery & { readonly id: string } {
  const comment = sign("issue_comment", exampleOf("issue_comment", "created"), secret);
  const label = sign("pull_request", exampleOf("pull_request", "labeled"), secret);
  let count = 0;
  return () => {
    count += 1;
    return { ...(count % 10 === 0 ? label : comment), id: randomUUID() };
  };
}

function exampleOf(event: string, action: string): object {
  const { examples = [] } = all.find(({ name }) => name === event) ?? {};
  const found = examples.find((example) => example["action"] === action && "repository" in example);
  if (found === undefined) throw new Error(`there is no example of ${event} ${action}`);
  return found;
}

function sign(event: string, payload: object, secret: string): BenchDelivery {
  const body = JSON.stringify(payload);
  return { event, body, signature: `sha256=${createHmac("sha256", secret).update(body).digest("hex")}` };
}
