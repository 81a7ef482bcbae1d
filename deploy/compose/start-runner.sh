#!/bin/bash
# Registers a runner for one job, and runs it in the current folder without the key that registered it.
# The argument is the folder of GitHub's runner. The variables come from runner.env, which `talos-chatops setup` writes.
set -euo pipefail
shopt -s inherit_errexit
: "${1:?}" "${APP_ID:?}" "${PRIVATE_KEY:?}" "${GITHUB_API_URL:?}" "${REPOSITORY:?}" "${LABEL:?}"

base64url() {
  base64 -w0 | tr '+/' '-_' | tr -d =
}

# Prints a token of the App itself. It is dated a minute back, because GitHub's clock may be behind ours.
sign_in() {
  local now claims text signature
  now=$(date +%s)
  claims=$(printf '{"iss":%d,"iat":%d,"exp":%d}' "$APP_ID" $((now - 60)) $((now + 300)))
  text="$(printf '{"alg":"RS256","typ":"JWT"}' | base64url).$(printf %s "$claims" | base64url)"
  signature=$(printf %s "$text" | openssl dgst -sha256 -sign <(printf %s "$PRIVATE_KEY" | base64 -d) | base64url)
  printf %s.%s "$text" "$signature"
}

# Calls GitHub, and prints one field of the answer. The token isn't an argument of curl, because those are public.
call() {
  local token=$1 path=$2 field=$3
  shift 3
  printf 'Authorization: Bearer %s' "$token" | curl -fsS -m 60 -H @- "$@" "$GITHUB_API_URL$path" | jq -er ".$field"
}

app_token=$(sign_in)
installation=$(call "$app_token" "/repos/$REPOSITORY/installation" id)
token=$(call "$app_token" "/app/installations/$installation/access_tokens" token -X POST)

runner=$(jq -n --arg name "talos-$(date +%s)-$RANDOM" --arg tag "$LABEL" '{name: $name, runner_group_id: 1, labels: [$tag]}')
config=$(call "$token" "/repos/$REPOSITORY/actions/runners/generate-jitconfig" encoded_jit_config -d "$runner")

# The runner writes next to its programs, so it needs a copy of them. Only the large `externals` is a link.
unset APP_ID PRIVATE_KEY GITHUB_API_URL REPOSITORY LABEL
export ACTIONS_RUNNER_INPUT_JITCONFIG=$config HOME=$PWD
# shellcheck disable=SC2016
exec setpriv --reuid=runner --regid=runner --clear-groups \
  bash -ec 'cp -R "$0"/bin "$0"/*.sh "$0"/*.template .; ln -s "$0"/externals .; exec ./run.sh' "$1"
