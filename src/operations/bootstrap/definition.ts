import type { OperationCommandOf } from "../../chatops/command.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { prepareBootstrap } from "./prepare-bootstrap.ts";

/** Builds a cluster from machines in maintenance mode. */
export const bootstrapOperation: OperationDefinition<OperationCommandOf<"bootstrap">> = {
  traits: { lock: "late", deploysRepository: true, runsHelmfile: true },
  plan: prepareBootstrap,
};
