#!/bin/bash
# Registers a runner for one job, and runs it in the current folder without the key that registered it.
# The arguments are the image's folder with GitHub's runner, and a folder for newer releases that no job can write to.
# The variables come from runner.env, which `talos-chatops setup` writes.
set -euo pipefail
shopt -s inherit_errexit
umask 022
in_image=${1:?} releases=${2:?}
: "${APP_ID:?}" "${PRIVATE_KEY:?}" "${GITHUB_API_URL:?}" "${REPOSITORY:?}" "${LABEL:?}"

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

# Calls GitHub, and prints one field of the response. On failure, it logs the request, the status and GitHub's message.
# The token isn't an argument of curl, because other processes can read arguments.
# GitHub redirects requests for a renamed repository. With -X, curl keeps the method, and it never sends the
# Authorization header to another host: https://curl.se/docs/manpage.html#-L
call() {
  local token=$1 method=$2 path=$3 field=$4 response status body
  if ! response=$(printf 'Authorization: Bearer %s' "$token" | curl -sS -m 60 -H @- -X "$method" -w '%{http_code}' \
    -L --max-redirs 5 --proto-redir "=${GITHUB_API_URL%%:*}" "$GITHUB_API_URL$path"); then
    echo "$method $path failed" >&2
    return 1
  fi

  status=${response: -3} body=${response%???}
  if [[ $status != 2* ]]; then
    echo "$method $path returned $status: $(quote_message <<<"${body//"$token"/***}")" >&2
    return 1
  fi
  if [[ -z $body ]] || ! jq -er ".$field" <<<"$body" 2>/dev/null; then
    echo "$method $path returned $status, but the response has no .$field" >&2
    return 1
  fi
}

# Prints the message and the errors of a response as one short line, without tokens or control characters.
quote_message() {
  jq -Rrs '
    def detail: if type == "object" then .message // ([.resource, .field, .code | strings] | join(" ")) else . end;
    ((try (fromjson | [.message, ([.errors] | flatten[] | detail) | strings] | join(": "))) // .)[:2000]
    | gsub("\\b(gh[a-z]_|github_pat_|eyJ)[\\w.-]{16,}"; "***") | gsub("[^!-~]+"; " ") | .[:300]'
}

# Gets the release of the runner that GitHub offers to this repository, because an outdated runner gets no jobs after 30 days.
# The caller survives a failure, which turns `set -e` off in here.
update_runner() {
  local architecture offer checksum
  architecture=$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
  offer=$(call "$1" GET "/repos/$REPOSITORY/actions/runners/downloads" \
    "[] | select(.os == \"linux\" and .architecture == \"$architecture\")") || return
  checksum=$(jq -er .sha256_checksum <<<"$offer") || return
  if grep -qsxF "$checksum" "$releases/current/checksum"; then return; fi

  # After a failed download, the jobs of the next hour don't wait for another one.
  [[ -z $(find "$releases" -maxdepth 1 -name download -mmin -60) ]] || return
  install_release "$(jq -r .download_url <<<"$offer")" "$checksum"
}

# Replaces the current release only with one that is verified, and complete on the disk.
# The archive's owners and modes don't count, because its files may belong to the same user id as a job.
install_release() {
  local url=$1 checksum=$2 download=$releases/download
  echo "Downloading $url" >&2
  rm -rf "$download" &&
    mkdir -m 700 "$download" &&
    mkdir -p "$download/new" "$releases/current" &&
    curl -fsSL -m 1800 --speed-time 60 -o "$download/archive" "$url" &&
    sha256sum --check --quiet <<<"$checksum  $download/archive" >&2 &&
    tar -xzf "$download/archive" -C "$download/new" --no-same-owner &&
    echo "$checksum" >"$download/new/checksum" &&
    chmod -R a=rX,u+w "$download/new" &&
    sync -f "$download" &&
    mv "$releases/current" "$download/old" &&
    mv "$download/new" "$releases/current" &&
    rm -rf "$download"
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

# The runner continues after a hook that it can't read, and the files of a clone may only be readable by their owner.
export ACTIONS_RUNNER_HOOK_JOB_STARTED=$releases/refuse-fork-jobs.sh
install -m 644 "$(dirname "$0")/refuse-fork-jobs.sh" "$ACTIONS_RUNNER_HOOK_JOB_STARTED"

app_token=$(sign_in)
installation=$(call "$app_token" GET "/repos/$REPOSITORY/installation" id)
token=$(call "$app_token" POST "/app/installations/$installation/access_tokens" token)
url=$(call "$token" GET "/repos/$REPOSITORY" html_url)
registration=$(call "$token" POST "/repos/$REPOSITORY/actions/runners/registration-token" token)

update_runner "$token" || echo "Cannot update GitHub's runner, so the previous release starts" >&2
programs=$releases/current
[[ -f $programs/checksum ]] || programs=$in_image

# The runner writes next to its programs, so it needs a copy of them. Only the large `externals` is a link.
as_runner=(setpriv --reuid=runner --regid=runner --clear-groups env -u APP_ID -u PRIVATE_KEY -u GITHUB_API_URL "HOME=$PWD")
# shellcheck disable=SC2016
"${as_runner[@]}" bash -ec 'cp -R "$0"/bin "$0"/*.sh "$0"/*.template .; ln -s "$0"/externals .' "$programs"
# The hook enables the runner's plugins once it has accepted the job.
"${as_runner[@]}" find bin -name Runner.PluginHost -exec chmod a-x {} +

# Not a just-in-time config, because that turns off the runner's own update, which steps in if ours has failed.
ACTIONS_RUNNER_INPUT_TOKEN=$registration timeout 600 "${as_runner[@]}" ./config.sh --unattended --ephemeral --replace \
  --url "$url" --name "talos-$HOSTNAME" --no-default-labels --labels "$LABEL"
watch_runner &
exec "${as_runner[@]}" ./run.sh
