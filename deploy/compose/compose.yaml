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
    mem_limit: 512m
    pids_limit: 128
    # The bot takes up to 25 seconds to finish its work.
    stop_grace_period: 30s
    restart: unless-stopped

  runner:
    extends: { file: runner.yaml, service: runner }
