#!/bin/sh
# Runs runc. A user namespace that needs no privilege has only one user and one group, so a container can't ask for others.
for argument in "$@"; do
  if [ "${previous-}" = --bundle ]; then
    busybox sed -i -e 's/,"gid=5"//' -e 's/,"additionalGids":\[[0-9,]*\]//' \
      -e 's/"user":{"uid":[0-9]*,"gid":[0-9]*/"user":{"uid":0,"gid":0/' "$argument/config.json"
  fi
  previous=$argument
done
exec runc "$@"
