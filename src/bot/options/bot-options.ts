export interface BotOptions {
  readonly appId: number;
  /** PKCS#8 PEM. */
  readonly privateKey: string;
  /** The current secret and, during a rotation, the previous one. Without a secret, all webhooks are refused. */
  readonly webhookSecrets: readonly string[];
  readonly webhookPath: string;
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** The base URL of the REST API. Like `serverUrl`, it has no trailing slash. */
  readonly apiUrl: string;
  readonly serverUrl: string;
  readonly logLevel: LogLevel;
  readonly settingsPath: string;
}

export const logLevels = ["debug", "info", "warn", "error"] as const;

export type LogLevel = (typeof logLevels)[number];

/** A missing or invalid environment variable. Never includes the value. */
export interface OptionProblem {
  readonly name: string;
  /** The rest of the sentence after the variable's name, such as `is missing`. */
  readonly problem: string;
  readonly hint: string;
}
