# Builds docs/ as a site. Publishes the site if "GitHub Actions" is the source of Pages in the repository's settings.
name: Docs

on:
  push:
    branches: [main]
    paths: ["docs/**", "site/**", package.json, .github/workflows/docs.yaml]
  workflow_dispatch:

permissions: {}

concurrency:
  group: docs

jobs:
  # The only job that runs our dependencies. It has no permission to publish.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pages: read
    outputs:
      has-pages: ${{ steps.site.outputs.has-pages }}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      # The links need the site's path, which differs between a project page and a custom domain.
      - name: Find the site's address
        id: site
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          skip() { echo "::notice::To publish the site, choose GitHub Actions as the source under Settings, Pages"; exit 0; }
          if ! answer=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq '.build_type + " " + .html_url' 2>&1); then
            # Only a 404 means that Pages is off. After any other error, the site would be outdated without a warning.
            [[ "$answer" == *"HTTP 404"* ]] && skip
            echo "::error::Cannot read the settings of Pages: $answer"; exit 1
          fi
          read -r source url <<< "$answer"
          [ "$source" = workflow ] || skip
          echo "has-pages=true" >> "$GITHUB_OUTPUT"
          echo "SITE_URL=$url" >> "$GITHUB_ENV"
      - run: npm ci && npm run build
        working-directory: site
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        if: steps.site.outputs.has-pages == 'true'
        with:
          path: .cache/site

  publish:
    needs: build
    if: needs.build.outputs.has-pages == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
