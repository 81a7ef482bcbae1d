import { describe } from "vitest";
import { testHelmfile } from "../support/helmfile-behaviour.ts";
import { programVariables } from "./support/programs.ts";
import { startControlPlane } from "./support/start-control-plane.ts";

const startServer = async () => (await startControlPlane()).kubeconfig();

describe("with the real helmfile and API server", () => testHelmfile(programVariables.PATH, startServer));
