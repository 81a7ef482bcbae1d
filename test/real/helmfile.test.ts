import { describe } from "vitest";
import { testHelmfile } from "../support/helmfile-behaviour.ts";
import { programVariables } from "./support/programs.ts";

describe("with the real helmfile", () => testHelmfile(programVariables.PATH));
