"""Compares what the program answers with the files in this folder. `run` explains how to record them again."""
import contextlib
import datetime
import difflib
import json
import os
import pathlib
import re

import pytest
from checking import check
from stage import Stage
from story import CHAPTERS

HERE = pathlib.Path(__file__).parent
# The first check waits for the whole story, twice around midnight.
pytestmark = pytest.mark.timeout(1800)

ROUTES_LEFT_OUT = {
    "/": "a page",
    "/assets/{file}": "a page's file",
    "/docs": "a page",
    "/docs/style.css": "a page's file",
    "/metrics": "not JSON; Tests/Clients checks the metrics",
    "/openapi.json": "it has a file of its own",
}
COMMANDS_LEFT_OUT = {
    "they need several nodes": [f"cluster {name}" for name in ("add", "remove", "replace", "promote", "demote", "transfer-leader")],
    "they need a damaged or lost node, archive or agent": [
        "node recover", "resend", "store reprovision", "store salvage", "store takeover", "store quarantine replay",
        "store quarantine drop"],
    "it prints the same report as the other imports": ["import online-retail"],
}


def today():
    return datetime.datetime.now(datetime.UTC).date()


def tell_story(program, folder):
    folder.mkdir()
    with contextlib.ExitStack() as stack:
        stage = Stage(program, folder, stack)
        for chapter in CHAPTERS:
            stage.chapter(chapter.__name__)
            chapter(stage)
    return stage


@pytest.fixture(scope="session")
def stage(program, work):
    # Reports and receipts count by day, so a story that has crossed midnight is told again.
    began = today()
    try:
        told = tell_story(program, work / "story")
        if today() == began:
            return told
    except Exception:
        if today() == began:
            raise
    return tell_story(program, work / "story-again")


def compare(name, actual):
    file = HERE / name
    if os.environ.get("PINNED_RECORD"):
        file.write_text(actual, encoding="utf-8")
    expected = file.read_text(encoding="utf-8")
    if actual != expected:
        difference = difflib.unified_diff(expected.split("\n"), actual.split("\n"), name, "the program", lineterm="", n=2)
        pytest.fail("\n".join(list(difference)[:200]), pytrace=False)


@check
def each_step_ends_as_the_story_intends(stage):
    # A step that fails by mistake would pin an error in place of the answer that it is meant to show.
    assert not stage.surprises, "\n".join(stage.surprises)


@check
@pytest.mark.parametrize("chapter", [chapter.__name__ for chapter in CHAPTERS])
def answers_are_unchanged(stage, chapter):
    compare(f"expected/{chapter}.txt", "\n".join(stage.chapters[chapter]))


@check
def both_addresses_serve_the_pinned_description(stage):
    assert stage.descriptions["main"] == stage.descriptions["staff"]
    compare("openapi.json", json.dumps(stage.descriptions["staff"], indent=1, ensure_ascii=False) + "\n")


@check
def the_story_uses_every_route(stage):
    used = [f"{request.method} {request.route}" for request in stage.requests if request.server != "till"]
    routes = [f"{method.upper()} {path}" for path, methods in stage.descriptions["staff"]["paths"].items() for method in methods
              if path not in ROUTES_LEFT_OUT]
    assert [route for route in routes if not any(re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", route), one) for one in used)] == []


@check
def the_story_uses_every_command_that_prints_json(stage):
    left_out = {name for names in COMMANDS_LEFT_OUT.values() for name in names}
    used = [command for command in stage.commands if command.endswith("--output json")]
    unused = {name for name, arguments in stage.arguments.items()
              if "--output=" in arguments and not any(command.startswith(f"{name} ") for command in used)}
    assert unused == left_out
