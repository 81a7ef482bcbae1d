import type { Agent } from "node:https";

/** A Kubernetes API server and its connection pool. */
export interface Server {
  readonly url: URL;
  /** The host and port for messages, such as `10.0.0.11:6443`. */
  readonly label: string;
  readonly agent: Agent;
  /** Creates an agent that opens a new connection for each request. */
  readonly createUnpooledAgent: () => Agent;
  readonly headers: Readonly<Record<string, string>>;
  /** Set if the URL has a node's name. Requests then go to the server that the locator finds. */
  readonly locator?: Locator;
}

/** Finds a working address for the API server of a node that is configured by name. */
export interface Locator {
  /** Returns the server at a working address. @throws an Error with a `code` if every address is unreachable */
  find(): Promise<Server>;
  /** Makes the next `find` search again, because DHCP may have changed the node's address. */
  forget(): void;
  close(): void;
}
