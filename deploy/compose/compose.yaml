# The bot and a runner on one machine, such as a NAS. You don't have to open a port.
# `talos-chatops setup --bot new --compose` writes bot.env and runner.env, and prints the command that starts both.
# TALOS_CHATOPS_KEYS is the folder of those two files (default: this folder). See docs/getting-started/quick-start.md.
name: talos-chatops

services:
  bot:
    # The image contains a copy of the bundle, so the bot doesn't depend on the clone's file permissions.
    build: { context: ../.., dockerfile: deploy/Dockerfile }
    # Rebuild on every `up`, so that an updated bundle replaces the running bot.
    pull_policy: build
    env_file: ${TALOS_CHATOPS_KEYS:-.}/bot.env
    environment:
      # The image listens on all addresses by default, which would let the runner's jobs connect to the bot.
      HOST: 127.0.0.1
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges:true]
    mem_limit: 512m
    pids_limit: 128
    # The bot takes up to 25 seconds to finish its work.
    stop_grace_period: 30s
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "3" }
    restart: unless-stopped

  runner:
    extends: { file: runner.yaml, service: runner }
