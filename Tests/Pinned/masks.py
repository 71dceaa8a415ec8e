"""Hides the values that differ between runs, and keeps their type and form."""
import datetime
import re

# The story's own dates are outside these years, and stay as they are.
YEAR = r"\b20(?:2[5-9]|[3-8]\d)"


def zeros(match):
    return re.sub(r"\d", "0", match[0])


def letters(match):
    return re.sub(r"[0-9a-z]", "x", match[0])


def relative_date(match):
    """Returns a text as wide as a date, so that tables stay aligned."""
    days = (datetime.date.fromisoformat(match[0]) - datetime.datetime.now(datetime.UTC).date()).days
    return f"<day{days:+05}>"


def numbers(names):
    return rf'("(?:{"|".join(names.split())})":)-?\d+', r"\g<1>0"


RULES = [
    (rf"{YEAR}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?", zeros),
    # An example in a message is a fixed date, so its distance from today changes.
    (rf"(?<=such as ){YEAR}-\d\d-\d\d", zeros),
    (rf"{YEAR}-\d\d-\d\d", relative_date),
    (rf"{YEAR}-\d\d\b", zeros),
    (r"(?<=\b7-\d{9}-)\w+-\w+", "x-x"),
    (r"(?<=lisbon-)\d{6}(?=-)", zeros),
    (r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b", letters),
    (r"\b([0-9a-f]{32}){1,2}\b(~\w+|-\d+-\d+-\w+)?", lambda match: re.sub(r"(?<=[-~])x+", "x", letters(match))),
    (r"\b(?=[a-z-]*\d)[0-9a-z]{9,13}-[0-9a-z]{9,13}\b", "x-x"),
    (r"\b(?=\d*[a-f])[0-9a-f]{16}\b|(?<=digest\":\")\d{16}", letters),
    (r"\b\d+(?=/s\b)", "0"),
    # A stream's bookmarks come every second, so only the last one stays. It may come before the node knows its staleness.
    (r"event: bookmark\n(.+\n)+\n(?=.)", ""),
    (r'(?<="stalenessMs":)null(?=,"node")', "0"),
    (r'((?<=[pP]ageToken":")|(?<=--page-token )|(?<="attempt":")|(?<="attempt": "))[\w-]+', "x"),
    (r'(?<=version":")\d+\.\d+\.\d+|(?<=version )\d+\.\d+\.\d+', "0.0.0"),
    (r"(?<=^retry: )\d+", "0"),
    (r" +\d+(\.\d+)? m?s\b", " 0 ms"),
    # Of the samples of a node's load only the last one stays, and any of its numbers may be null.
    (r'(?<=\[)(\{"uptimeMs"[^{}]*\},?)+', lambda match: re.sub(r":(null|[\d.]+)", ":0", match[1])),
    # These are metrics, which /metrics has too.
    (r'(?<="counters":)\{.*?\d\}(?=[,}])', "{…}"),
    (r'(?<="counts":)\[[\d,]*\],"sumSeconds":[-\d.e]+', lambda match: re.sub(r"\d[-\d.e]*", "0", match[0])),
    (r'(?<="bytes":)\d{5,}', "0"),
    numbers("stalenessMs takenAt uptimeMs clockAheadMs milliseconds linesPerSecond elapsedMs secondsOut logFirst logFirstPosition"),
]
# An agent sends heartbeats and adjusts its allotments at times of its own, which moves all these numbers.
RULES_WITH_AGENT = [
    numbers("position version sequence acknowledged lastFact lastSequence facts factCount grants redials copies silentMs ageMs behindMs "
            "openedAt allotted allottedUnits unitsAllotted granted used guaranteed available availableOnline"),
    (r'("(?:allotted|granted|used|available|availableOnline)":")-?[\d.]+', r"\g<1>0.000"),
    # An order's number is that of a journal row.
    (r'(?<=")W\d{3,}(?=")', "W0"),
    (r'("used":[^,]+,"open":"?)[\d.]+', r"\g<1>0"),
    (r"^(?![{#]|data:|exit \d|\d{3} \w+/).*", lambda match: re.sub(r" +", " ", re.sub(r"((?<= )-)?\d+", "0", match[0]))),
]


def mask(text, has_agent):
    for pattern, replacement in RULES + (RULES_WITH_AGENT if has_agent else []):
        text = re.sub(pattern, replacement, text, flags=re.MULTILINE)
    return text


def fold(line):
    """Breaks a long line of JSON before the objects in its lists, so that a diff shows the one that has changed."""
    line = line.replace("\r", "␍")
    return re.sub(r'(?<=[\[,])(?=\{"\w+":\S)', "\n    ", line) if len(line) > 160 else line
