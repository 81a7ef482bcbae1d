import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../../operate/operation-definition.ts";
import { prepareBootstrap } from "../../operate/prepare-bootstrap.ts";

/** Builds a cluster from machines in maintenance mode. */
export const bootstrapOperation: OperationDefinition<OperationCommandOf<"bootstrap">> = {
  traits: { lock: "late", deploysRepository: true },
  plan: prepareBootstrap,
};
