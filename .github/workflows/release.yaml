# Publishes a tag such as v1.2.3. docs/contributing/releases.md explains what to set up first.
# If a job fails, use "Re-run failed jobs". test/release/ runs the scripts of the named steps.
#
# Each tag releases the action. The repository variables PUBLISH_NPM and PUBLISH_BOT add the npm package, and the bot's
# image and chart. None of these three parts waits for another.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions: {}

defaults:
  run:
    # Adds pipefail.
    shell: bash

jobs:
  # Runs every check and test on the tagged commit, and compares its build with dist/. The other jobs publish that dist/.
  # It is the only job that runs our dependencies, and it can't publish anything.
  ci:
    uses: ./.github/workflows/ci.yaml
    permissions:
      contents: read

  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    outputs:
      version: ${{ steps.tag.outputs.version }}
      registry: ${{ steps.tag.outputs.registry }}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - name: Check the tag
        id: tag
        env:
          BRANCH: ${{ github.event.repository.default_branch }}
        run: |
          fail() { echo "::error::Cannot release $GITHUB_REF_NAME: $1"; exit 1; }
          version=$(node -p 'require("./package.json").version')
          url=$(node -p 'require("./package.json").repository.url')
          [ "$GITHUB_REF_NAME" = "v$version" ] || fail "package.json has version $version"
          [ "$url" = "git+https://github.com/$GITHUB_REPOSITORY.git" ] || fail "package.json names the repository $url"
          grep -qxF "## $version" CHANGELOG.md || fail "CHANGELOG.md has no section for $version"
          git merge-base --is-ancestor HEAD "origin/$BRANCH" || fail "its commit isn't on $BRANCH"
          echo "version=$version" >> "$GITHUB_OUTPUT"
          echo "registry=ghcr.io/${GITHUB_REPOSITORY%/*}" | tr '[:upper:]' '[:lower:]' >> "$GITHUB_OUTPUT"

  # GitHub runs the action from the tagged commit, so there is nothing to upload.
  action:
    needs: [ci, verify]
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      # The notes are this version's section of the changelog, with its relative links pointing to the tagged files.
      - name: Write the release notes
        run: |
          files="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
          awk -v heading="## ${GITHUB_REF_NAME#v}" '/^## / { inside = ($0 == heading); next } inside' CHANGELOG.md |
            sed -E "s|\]\(([^:)]+)\)|]($files/\1)|g" > "$RUNNER_TEMP/notes.md"
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release view "$GITHUB_REF_NAME" ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file "$RUNNER_TEMP/notes.md"

  # GitHub would create a missing environment without any protection.
  check-environment:
    if: vars.PUBLISH_NPM == 'true' || vars.PUBLISH_BOT == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      actions: read
    steps:
      - name: Check the environment
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          rules=$(gh api "repos/$GITHUB_REPOSITORY/environments/release" --jq '.protection_rules[].type' || true)
          grep -qx required_reviewers <<< "$rules" || { echo "::error::Add required reviewers to the environment release"; exit 1; }

  # Pushes the image without a tag, so that users can't find it before it is signed.
  image:
    needs: [ci, verify, check-environment]
    if: vars.PUBLISH_BOT == 'true'
    environment: release
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    env:
      IMAGE: ${{ needs.verify.outputs.registry }}/talos-chatops-bot
    outputs:
      digest: ${{ steps.image.outputs.digest }}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - name: Check the base images
        run: |
          if grep '^FROM ' deploy/Dockerfile | grep -v '@sha256:'; then
            echo "::error::Pin these base images by digest in deploy/Dockerfile"; exit 1
          fi
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - uses: docker/setup-buildx-action@37fe631027851001ddb9b187196cc803df7f5f0e # v4.3.0
      # cosign uses this login too.
      - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - id: image
        uses: docker/build-push-action@53b7df96c91f9c12dcc8a07bcb9ccacbed38856a # v7.3.0
        with:
          context: .
          file: deploy/Dockerfile
          platforms: linux/amd64,linux/arm64
          sbom: true
          outputs: type=image,name=${{ env.IMAGE }},push-by-digest=true,name-canonical=true,push=true
      - env:
          DIGEST: ${{ steps.image.outputs.digest }}
        run: cosign sign --yes "$IMAGE@$DIGEST"
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.image.outputs.digest }}

  image-tag-and-chart:
    needs: [verify, image]
    environment: release
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    env:
      VERSION: ${{ needs.verify.outputs.version }}
      IMAGE: ${{ needs.verify.outputs.registry }}/talos-chatops-bot
      DIGEST: ${{ needs.image.outputs.digest }}
      CHARTS: ${{ needs.verify.outputs.registry }}/charts
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - uses: docker/setup-buildx-action@37fe631027851001ddb9b187196cc803df7f5f0e # v4.3.0
      # Helm and cosign use this login too.
      - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Package the chart
        run: |
          cp -R deploy/charts/talos-chatops-bot "$RUNNER_TEMP/chart"
          sed "s/^  tag: .*/  tag: $VERSION@${DIGEST:?}/" deploy/charts/talos-chatops-bot/values.yaml > "$RUNNER_TEMP/chart/values.yaml"
          helm lint --strict "$RUNNER_TEMP/chart"
          helm template --kube-version 1.30.0 "$RUNNER_TEMP/chart" | grep -F "image: \"$IMAGE:$VERSION@$DIGEST\""
          helm package --destination "$RUNNER_TEMP" "$RUNNER_TEMP/chart"
      - run: docker buildx imagetools create --tag "$IMAGE:$VERSION" "$IMAGE@$DIGEST"
      - id: chart
        run: |
          helm push "$RUNNER_TEMP/talos-chatops-bot-$VERSION.tgz" "oci://$CHARTS" 2>&1 | tee "$RUNNER_TEMP/pushed"
          grep '^Digest: ' "$RUNNER_TEMP/pushed" | sed 's/Digest: /digest=/' >> "$GITHUB_OUTPUT"
      - env:
          CHART_DIGEST: ${{ steps.chart.outputs.digest }}
        run: cosign sign --yes "$CHARTS/talos-chatops-bot@$CHART_DIGEST"
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ env.CHARTS }}/talos-chatops-bot
          subject-digest: ${{ steps.chart.outputs.digest }}

  npm:
    needs: [ci, verify, check-environment]
    if: vars.PUBLISH_NPM == 'true'
    environment: release
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      # A trusted publisher can only be added to a package that exists.
      - name: Check the npm package
        run: |
          name=$(node -p 'require("./package.json").name')
          npm view "$name" name || { echo "::error::Publish a placeholder of $name first. See docs/contributing/releases.md"; exit 1; }
      # The bundles contain every dependency, so the published package must not install them again.
      - name: Pack
        run: |
          npm pkg delete dependencies devDependencies overrides scripts
          npm pack
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: talos-chatops-*.tgz
      # npm trusts this workflow in the environment release, so it needs no token.
      - run: npm publish ./talos-chatops-*.tgz --provenance --access public
