interface Manager {
  readonly depNameTemplate: string;
  readonly managerFilePatterns: readonly string[];
  readonly matchStrings: readonly string[];
}

/** Updates a package as Renovate's regex managers in `renovate.json` would. Returns the files that they cover. */
export function renovateTo(
  files: Readonly<Record<string, string>>,
  name: string,
  version: string,
): Record<string, string> {
  const managers: readonly Manager[] = JSON.parse(files["renovate.json"] ?? "").customManagers;
  const update = (text: string, pattern: string) =>
    text.replace(new RegExp(pattern, "g"), (match, current) => match.replace(current, version));

  return Object.fromEntries(
    managers
      .filter(({ depNameTemplate }) => depNameTemplate === name)
      .flatMap(({ managerFilePatterns, matchStrings }) =>
        managerFilePatterns.map((path) => [path, matchStrings.reduce(update, files[path] ?? "")]),
      ),
  );
}
