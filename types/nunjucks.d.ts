// The parts of nunjucks 3.2.4 that the template parser builds on; the package ships no types of its own.
declare module "nunjucks/src/lexer.js" {
  export interface Token {
    readonly type: string;
    readonly value: string;
    readonly lineno: number;
    readonly colno: number;
  }

  /** The class behind `lex`, which nunjucks does not export by name. */
  export class Tokenizer {
    constructor(source: string, options?: object);
    readonly str: string;
    index: number;
    lineno: number;
    colno: number;
    nextToken(): Token | null;
    isFinished(): boolean;
    forwardN(count: number): void;
  }

  const lexer: {
    lex(source: string, options?: object): Tokenizer;
    readonly TOKEN_STRING: "string";
    readonly TOKEN_WHITESPACE: "whitespace";
    readonly TOKEN_DATA: "data";
    readonly TOKEN_BLOCK_START: "block-start";
    readonly TOKEN_VARIABLE_START: "variable-start";
    readonly TOKEN_OPERATOR: "operator";
    readonly TOKEN_INT: "int";
    readonly TOKEN_FLOAT: "float";
    readonly TOKEN_SYMBOL: "symbol";
  };
  // biome-ignore lint/style/noDefaultExport: a CommonJS module is imported as a default export
  export default lexer;
}

declare module "nunjucks/src/parser.js" {
  import type { Token, Tokenizer } from "nunjucks/src/lexer.js";

  interface NodeListShape {
    readonly children: readonly unknown[];
  }

  export class Parser {
    constructor(tokens: Tokenizer);
    readonly tokens: Tokenizer;
    readonly breakOnBlocks: readonly string[];
    nextToken(): Token | null;
    peekToken(): Token | null;
    skip(type: string): boolean;
    advanceAfterVariableEnd(): void;
    parseStatement(): unknown;
    parseExpression(): unknown;
    parseUntilBlocks(...names: string[]): NodeListShape;
  }

  const parser: { readonly Parser: typeof Parser };
  // biome-ignore lint/style/noDefaultExport: a CommonJS module is imported as a default export
  export default parser;
}

// The part that renders the workflows.
declare module "nunjucks" {
  class FileSystemLoader {
    constructor(folder: string);
  }

  export class Environment {
    constructor(loader: FileSystemLoader, options: object);
    addFilter(name: string, filter: (value: never) => string): this;
    render(name: string, variables: object): string;
  }

  const nunjucks: { readonly Environment: typeof Environment; readonly FileSystemLoader: typeof FileSystemLoader };
  // biome-ignore lint/style/noDefaultExport: a CommonJS module is imported as a default export
  export default nunjucks;
}
