# The bot and a runner on one machine, such as a NAS. There is nothing to build, and no port to open.
# `talos-chatops setup --bot new --compose` writes bot.env and runner.env, and prints the command that starts both.
# TALOS_CHATOPS_KEYS is the folder of those two files (default: this folder). See docs/guides/bot.md.
name: talos-chatops

services:
  bot:
    image: node:24-slim
    command: [node, /bot/index.mjs]
    env_file: ${TALOS_CHATOPS_KEYS:-.}/bot.env
    volumes:
      - ../../dist/bot:/bot:ro
    user: node
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges:true]
    # The bot takes up to 25 seconds to finish its work.
    stop_grace_period: 30s
    restart: unless-stopped

  # Any branch can start a job on this runner, so a job must leave nothing behind for the next one. The container ends
  # after each job and starts again. It can write only to memory, which is empty after each start.
  runner:
    image: ghcr.io/actions/actions-runner:latest
    pull_policy: always
    command: [bash, /start-runner.sh, /home/runner]
    env_file: ${TALOS_CHATOPS_KEYS:-.}/runner.env
    volumes:
      - ./start-runner.sh:/start-runner.sh:ro
    # Only root sees the key in runner.env. The script drops the key, and runs the job as the user `runner`.
    user: root
    init: true
    read_only: true
    working_dir: /runner
    tmpfs:
      - /runner:exec,mode=1777
      - /tmp:exec,mode=1777
    cap_drop: [ALL]
    cap_add: [KILL, SETGID, SETUID]
    # Without this, a job could use the image's sudo.
    security_opt: [no-new-privileges:true]
    restart: unless-stopped
