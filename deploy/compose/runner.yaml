# The runner of compose.yaml. It has a file of its own, so that you can start it without a bot.
name: talos-chatops

services:
  # Any branch can start a job on this runner, so a job must leave nothing behind for the next one. The container ends
  # after each job and starts again. A job can write only to memory, which is empty after each start.
  runner:
    # The script keeps GitHub's runner up to date, so this version matters only until its first download.
    image: ghcr.io/actions/actions-runner:2.338.2
    command: [bash, /start-runner.sh, /home/runner, /releases]
    env_file: ${TALOS_CHATOPS_KEYS:-.}/runner.env
    environment:
      # GitHub's image enables this, which logs thousands of tracing lines for each job.
      ACTIONS_RUNNER_PRINT_LOG_TO_STDOUT: "0"
    volumes:
      - ./start-runner.sh:/start-runner.sh:ro
      - ./refuse-fork-jobs.sh:/refuse-fork-jobs.sh:ro
      # Keeps the downloaded runner. Only root can write here. The volume has no name, so no two runners share it.
      - /releases
    # Only root sees the key in runner.env. The script drops the key, and runs the job as the user `runner`.
    user: root
    init: true
    read_only: true
    working_dir: /runner
    tmpfs:
      # The ids of the image's user `runner`. Before version 1.1.8, runc ignores `mode` here.
      - /runner:exec,uid=1001,gid=1001,mode=755
      - /tmp:exec,mode=1777
    cap_drop: [ALL]
    # DAC_OVERRIDE lets root read the script if only the clone's owner has access, as is common on a NAS.
    # Jobs don't run as root, so they have none of these capabilities.
    cap_add: [DAC_OVERRIDE, KILL, SETGID, SETUID]
    # Without this, a job could use the image's sudo.
    security_opt: [no-new-privileges:true]
    # The files in /runner and /tmp count as memory.
    mem_limit: 4g
    pids_limit: 1024
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "3" }
    restart: unless-stopped
