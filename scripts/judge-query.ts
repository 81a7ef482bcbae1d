import { schema } from "@octokit/graphql-schema";
import {
  buildClientSchema,
  getOperationAST,
  getVariableValues,
  type IntrospectionQuery,
  parse,
  validate,
} from "graphql";

// The package has no type for its introspection result.
// GitHub's schema deprecates fields that their interfaces don't, which the specification forbids.
const github = buildClientSchema(schema.json as IntrospectionQuery, { assumeValid: true });

/** Lists where a GraphQL query or mutation, or its variables, differ from GitHub's published schema. */
export function judgeQuery(text: string, variables: Readonly<Record<string, unknown>> = {}): string[] {
  try {
    const document = parse(text);
    const definitions = getOperationAST(document)?.variableDefinitions ?? [];
    const { errors = [] } = getVariableValues(github, definitions, variables);
    return [...validate(github, document), ...errors].map(({ message }) => message);
  } catch (error) {
    return [String(error)];
  }
}
