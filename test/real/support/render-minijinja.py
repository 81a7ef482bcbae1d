"""Reads a JSON list of jobs, and prints what minijinja renders for each: a text, or null if it fails."""
import json
import posixpath
import sys
import time

from minijinja import Environment, TemplateError

# A dict from Python would be printed in Python's way.
ENTRY = "{% set ENV = dict(ENV) %}{% include 'main.j2' %}"


def render(job):
    settings = job["settings"]
    environment = Environment(
        loader=job["files"].get,
        path_join_callback=lambda name, parent: posixpath.normpath(posixpath.join(posixpath.dirname(parent), name)),
        auto_escape_callback=lambda name: settings["autoescape"] != "none" and settings["autoescape"],
        undefined_behavior="strict" if settings["strict"] else "lenient",
        trim_blocks=settings["trimBlocks"],
        lstrip_blocks=settings["lstripBlocks"],
        # As in minijinja-cli.
        pycompat=False,
        globals={"now": time.time},
    )
    try:
        return environment.render_str(ENTRY, "entry", **job["names"]) + ("\n" if settings["newline"] else "")
    except TemplateError:
        return None


json.dump([render(job) for job in json.load(sys.stdin)], sys.stdout)
