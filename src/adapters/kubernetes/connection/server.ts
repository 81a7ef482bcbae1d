import type { Agent } from "node:https";

export interface Server {
  readonly url: URL;
  /** `10.0.0.11:6443` */
  readonly label: string;
  readonly agent: Agent;
  /** Creates an agent that opens a new connection for each request. */
  readonly createUnpooledAgent: () => Agent;
  readonly headers: Readonly<Record<string, string>>;
  /** Set if the URL has a node's name. Requests then go to the server that the locator finds. */
  readonly locator?: Locator;
}

export interface Locator {
  /** @throws an Error with a `code` if the node's API server answers at no address */
  find(): Promise<Server>;
  /** Makes the next `find` search again, because DHCP may have moved the node. */
  forget(): void;
  close(): void;
}
