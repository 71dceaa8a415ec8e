"""Sends each request body again, with one member missing, null, mistyped or unknown."""
import copy
import json
import re

REMOVED = object()


def changes(value, path=()):
    """Yields a path and a wrong value for it. Of a list, only the first element is changed."""
    if isinstance(value, dict):
        yield (*path, "surprise"), 1
        for name, member in value.items():
            for wrong in (REMOVED, None, 7 if isinstance(member, str) else "seven"):
                yield (*path, name), wrong
            yield from changes(member, (*path, name))
    elif isinstance(value, list) and value:
        yield path, []
        yield (*path, 0), True
        yield from changes(value[0], (*path, 0))
    elif isinstance(value, str):
        yield path, ""
    elif type(value) is int:
        yield path, -1
        yield path, 1.5


def changed(body, path, wrong):
    body = parent = copy.deepcopy(body)
    for step in path[:-1]:
        parent = parent[step]
    if wrong is REMOVED:
        del parent[path[-1]]
    else:
        parent[path[-1]] = wrong
    return body


def record_mistakes(stage, servers):
    """Changes each member that the story has sent to a route of these servers, once."""
    seen = set()
    for server, _, route, path, body in list(stage.requests):
        if server not in servers or not isinstance(body, dict):
            continue
        route = re.sub(r"^(/v1/[^/]+/)[^/:]+", r"\1ID", route)
        lines = []
        for member, wrong in changes(body):
            label = ".".join(map(str, member)) + (" missing" if wrong is REMOVED else f" = {json.dumps(wrong)}")
            if (server, route, label) not in seen:
                seen.add((server, route, label))
                lines.append(f"{label}: {verdict(*stage.ask(server, path, changed(body, member, wrong)))}")
        if lines:
            stage.write(f"### {server}: POST {route}", "\n".join(lines) + "\n")


def verdict(status, text):
    # Whether a well-formed request is applied or refused depends on the requests before it.
    if status in (200, 201, 404, 409, 422):
        return "well-formed"
    problem = json.loads(text)
    return f"{status} " + json.dumps({name: value for name, value in problem.items() if name not in ("type", "title", "status")},
                                     ensure_ascii=False)
