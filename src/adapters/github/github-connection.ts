export interface GitHubLog {
  /** Never called with untrusted text. */
  warn(message: string): void;
}

export interface GitHubConnection {
  readonly token: string;
  /** `https://api.github.com`, or a GitHub Enterprise Server's `https://host/api/v3`. */
  readonly apiUrl: string;
  /** `owner/name` */
  readonly repository: string;
  readonly log: GitHubLog;
  /** Receives every failed request, including those whose caller tolerates the failure. */
  readonly onFailure?: (description: string, status: number | undefined) => void;
  /** Delay before the first retry (default: 1,000). Later retries wait 4 and 9 times as long. */
  readonly retryUnitMs?: number;
  /** Retry for minutes instead of seconds. For a job that executes or reports an operation. */
  readonly outlastsOutages?: boolean;
  /** Limit the writes per minute, and wait for the hourly limit (default: true). Every client waits for secondary limits. */
  readonly paced?: boolean;
}
