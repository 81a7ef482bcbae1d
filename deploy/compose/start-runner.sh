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

is_active() {
  grep -qsE '^State:\s+[RSD]' "/proc/$1/status"
}

# Prints the id of the process in which the runner executes its job, if there is one.
find_worker() {
  grep -lsx Runner.Worker /proc/[0-9]*/comm | cut -d/ -f3 | head -n 1
}

# Ends the container if the runner hangs, so that Docker starts a new one. It runs as root, so no job can stop it.
# The runner has a day to get a job, and a minute to exit after that job. A job that is running is never ended.
watch_runner() {
  set +e
  local worker='' seconds_left=86400
  trap 'kill -KILL $$ 2>/dev/null' EXIT

  while ((seconds_left-- > 0)); do
    sleep 1
    kill -0 $$ 2>/dev/null || return
    worker=${worker:-$(find_worker)}
    if is_active "${worker:-none}"; then
      seconds_left=60
    elif ((seconds_left > 60)) && { [[ -n $worker ]] || ! is_active $$; }; then
      seconds_left=60
    fi
  done
  echo "Restarting, because the runner hangs or has had no job for a day" >&2
}

# The runner writes next to its programs, so it needs a copy of them. Only the large `externals` is a link.
as_runner=(setpriv --reuid=runner --regid=runner --clear-groups env -u APP_ID -u PRIVATE_KEY -u GITHUB_API_URL "HOME=$PWD")
# shellcheck disable=SC2016
"${as_runner[@]}" bash -ec 'cp -R "$0"/bin "$0"/*.sh "$0"/*.template .; ln -s "$0"/externals .' "$1"

app_token=$(sign_in)
installation=$(call "$app_token" "/repos/$REPOSITORY/installation" id)
token=$(call "$app_token" "/app/installations/$installation/access_tokens" token -X POST)
url=$(call "$token" "/repos/$REPOSITORY" html_url)
registration=$(call "$token" "/repos/$REPOSITORY/actions/runners/registration-token" token -X POST)

# Not a just-in-time config, because that turns off the runner's updates, and GitHub refuses an outdated runner after 30 days.
ACTIONS_RUNNER_INPUT_TOKEN=$registration timeout 600 "${as_runner[@]}" ./config.sh --unattended --ephemeral --replace \
  --url "$url" --name "talos-$HOSTNAME" --no-default-labels --labels "$LABEL"
watch_runner &
exec "${as_runner[@]}" ./run.sh
