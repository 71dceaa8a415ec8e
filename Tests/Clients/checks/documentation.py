"""The manual's links lead somewhere, and its commands run as they are written.

Each page runs in a directory of its own, against a new `cluster/local` on free loopback ports. A page that doesn't start a cluster
itself first gets the commands of docs/getting-started.md.
"""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import urllib.request

import pytest

from checks.harness import check, eventually, missing
from checks.tour import free_base

ROOT = pathlib.Path(__file__).parents[3]
START = "docs/getting-started.md"

# tour.py, production.py and runbooks.py run these pages.
RUN_ELSEWHERE = {START, "docs/production.md", "docs/runbooks.md"}

# The shell blocks that can't run here, each identified by its page and a piece of its text. An empty text stands for the whole page.
NOT_RUN = {
    ("README.md", "./cluster/demo"): "builds the project",
    ("Benchmarks/README.md", ""): "needs release builds, and takes minutes",
    ("Benchmarks/reordering.md", ""): "needs a data set",
    ("Benchmarks/parcels.md", ""): "needs a data set",
    ("Benchmarks/shelf-accuracy.md", ""): "needs a data set",
    ("Benchmarks/shop.md", ""): "needs a data set",
    ("cluster/containers/README.md", "kubectl"): "needs Kubernetes",
    ("cluster/examples/README.md", "apt-get"): "installs packages; examples.py runs the Go client",
    ("cluster/examples/README.md", "swift run"): "compiles; examples.py runs the Swift client",
    ("cluster/proxies/README.md", "nginx -c"): "uses fixed ports; proxies.py runs both proxies",
    ("docs/backup.md", "systemctl"): "needs systemd",
    ("docs/backup.md", "estoque resend"): "needs a restore that left out requests",
    ("docs/connector.md", ""): "builds the project, and needs systemd",
    ("docs/drafting.md", ""): "needs a store's database; Tests/Connect runs these commands",
    ("docs/existing-stores.md", ""): "needs a store's database; Tests/Connect runs these commands",
    ("docs/feeds.md", ""): "needs a connector; feeds.py and webhooks.py run these commands",
    ("docs/webhooks.md", ""): "needs an endpoint; feeds.py and webhooks.py run these commands",
    ("docs/moving-a-chain.md", "old-system.csv"): "needs another system's export; feeds.py compares one",
    ("docs/other-systems.md", "export.csv"): "needs another system's export; product_files.py imports some",
    ("docs/install.md", "cluster/package"): "builds a release",
    ("docs/rules.md", "./cluster/test"): "builds the project",
    ("docs/running.md", "--data /var/lib/estoque"): "uses a server's paths and addresses",
    ("docs/testing.md", "estoque simulate"): "takes minutes in a debug build",
    ("docs/till.md", "estoque store run"): "uses the agent's default ports; docs/stores.md runs an agent",
}

# A block runs only if each command starts like this, so that a new block can't change the machine that runs the tests.
RUNNABLE = re.compile(
    r"(\w+=\S+ )*(estoque|curl|python3|node|sqlite3|gunzip|mkdir|cp|export|cluster/local|cluster/examples/stubs)\b"
    r"|\w+=(\$\(estoque |\S+$)|for \w+ in [\w ]+; do estoque ")
# Nor may a command use a system path, another host, or the default ports of a node or an agent.
UNSAFE = re.compile(
    r"\s/(etc|var|usr|mnt)\b|curl.*://(?!127\.0\.0\.1:)|store status(?!.* --http )"
    r"|(node start|store run)(?!(?=.* --http-address )(?=.* --rpc-address ).*&$)")
# These commands run until Ctrl-C.
ENDLESS = re.compile(r"estoque watch|curl -N")
FENCE = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)


def tracked(*patterns):
    listed = subprocess.run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *patterns],
                            cwd=ROOT, capture_output=True, text=True, check=True).stdout
    return sorted({name for name in listed.split("\0") if (ROOT / name).is_file()})


def read(name):
    return (ROOT / name).read_text(encoding="utf-8", errors="replace")


def get(url):
    """Returns the body of a successful response, or None."""
    with contextlib.suppress(OSError), urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=5) as response:
        return response.read()
    return None


def anchors(page):
    """Returns the anchors that GitHub gives to the page's headings."""
    headings = re.findall(r"^#+ (.*)", FENCE.sub("", read(page)), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def is_broken(link, source, folder):
    path, _, anchor = link.partition("#")
    target = folder / path if path else ROOT / source
    return not target.exists() or bool(anchor) and anchor not in anchors(target / "README.md" if target.is_dir() else target)


@check
def the_docs_have_no_broken_link():
    broken = []
    for page in tracked("*.md"):
        prose = re.sub(r"`[^`\n]*`", "", FENCE.sub("", read(page)))
        links = re.findall(r'(?:\]\(|^\[[^\]]+\]: |<(?:img src|a href)=")([^\s)"]+)', prose, re.MULTILINE)
        broken += [(page, link) for link in links if not re.match(r"\w+:", link) and is_broken(link, page, (ROOT / page).parent)]
    for file in tracked("Sources", "cluster", "Package.swift", ":!*.md"):
        links = re.findall(r"\b(?:docs|Benchmarks)/[\w-]+\.md(?:#[\w-]+)?", read(file))
        broken += [(file, link) for link in links if is_broken(link, file, ROOT)]
    assert not broken, broken


@check
def the_docs_name_only_metrics_and_alerts_that_exist(cluster):
    # The sources assemble some names at run time, and a plain node lacks the metrics of agents, certificates and backups.
    texts = [get(f"http://127.0.0.1:{cluster.nodes[0].staff_port}/metrics").decode(),
             *map(read, tracked("Sources/*.swift", "Package.swift", "cluster/monitoring/alerts.yml"))]
    known = set(re.findall(r"\b(?:estoque_|Estoque)\w+", "\n".join(texts)))
    # The changelog also names the metrics that are gone.
    pages = [page for page in tracked("*.md") if not str(page).endswith("changelog.md")]
    unknown = [(page, name) for page in pages for name in re.findall(r"`((?:estoque_|Estoque)\w+)`", read(page))
               if name not in known]
    assert not unknown, unknown


def commands(language, block):
    """Yields each command of a shell block, with the output that the block shows for it."""
    if language == "console":
        for part in re.split(r"^\$ ", block.replace("\\\n", ""), flags=re.MULTILINE)[1:]:
            command, _, shown = part.partition("\n")
            yield command, shown
        return
    command = ""
    for line in block.replace("\\\n", "").splitlines(keepends=True):
        command += line
        try:
            words = shlex.split(command, comments=True)
        except ValueError:  # A quoted text continues on the next line.
            continue
        if words:
            yield command.strip(), ""
        command = ""
    assert not command, f"unclosed quote: {command}"


def shell_blocks(page):
    return [(language, block) for language, block in FENCE.findall(read(page)) if language in ("sh", "bash", "shell", "console")]


def is_exempt(page, block):
    return any(page == listed and text in block for listed, text in NOT_RUN)


def help_of(program):
    dump = subprocess.run([program, "--experimental-dump-help"], capture_output=True, text=True, check=True, timeout=60).stdout
    return json.loads(dump)["command"]


def flags_of(command):
    """Returns the long flags of a command and of its subcommands."""
    flags = {name["name"] for argument in command.get("arguments", []) for name in argument.get("names", []) if name["kind"] == "long"}
    return flags.union(*map(flags_of, command.get("subcommands", [])))


def unknown_words(command, arguments):
    """Returns the subcommands and flags in `arguments` that the help of `command` lacks."""
    for word in arguments.split():
        if not command.get("subcommands") or not re.fullmatch(r"[a-z][a-z-]*", word):
            break
        command = next((one for one in command["subcommands"] if one["commandName"] == word), None)
        if not command:
            return [word]
    return sorted(set(re.findall(r"\s--([a-z-]+)", arguments)) - flags_of(command))


@check
def the_docs_use_only_commands_and_flags_of_the_help(cluster):
    program = help_of(cluster.binary)
    # `estoque` hands the laboratory's commands to `estoque-lab`.
    program["subcommands"] = help_of(f"{cluster.binary}-lab")["subcommands"] + program["subcommands"]
    wrong = []
    for page in tracked("*.md"):
        texts = [command for block in shell_blocks(page) for command, _ in commands(*block)]
        texts += re.findall(r"`([^`]+)`", FENCE.sub("", read(page)))
        for text in texts:
            for arguments in re.findall(r"""(?:^|[("']|(?:&&|--|do|\)) )estoque( [^|&;#)]*)""", text, re.MULTILINE):
                wrong += [(page, text, word) for word in unknown_words(program, arguments)]
    assert not wrong, wrong


class Terminal:
    """Runs a page's commands one after another, and carries their variables over, as a reader's shell does."""

    def __init__(self, binary, directory, base):
        self.directory = directory
        self.base = base
        self.processes = []
        (directory / ".build/debug").mkdir(parents=True)
        (directory / ".build/debug/estoque").symlink_to(binary)
        for name in ("cluster", "Sources"):
            (directory / name).symlink_to(ROOT / name)
        # ESTOQUE_NODE is always set, so that no command falls back to the default ports, where a developer's own cluster may run.
        self.variables = {
            "PATH": f"{pathlib.Path(sys.executable).parent}:{os.environ['PATH']}", "HOME": str(directory),
            "ESTOQUE_NODE": self.localized("127.0.0.1:7011"), "SWIFT_BACKTRACE": "enable=no"}

    def localized(self, text):
        """Replaces the manual's ports with free ones. Any other address is an error."""
        text = re.sub(r"127\.0\.0\.1:[78]0(\d\d)\b", lambda port: f"127.0.0.1:{self.base + int(port[1])}", text)
        for host, port in re.findall(r"(\d+(?:\.\d+){3}|localhost):(\d+)", text):
            assert host == "127.0.0.1" and self.base < int(port) < self.base + 100, f"not an address of cluster/local: {text}"
        return text

    def start(self, command, **variables):
        """Starts a command in the background, and returns a function that waits for a condition on its output."""
        log = self.directory / f"{len(self.processes)}.log"
        with log.open("wb") as output:
            process = subprocess.Popen(["bash", "-c", f"exec {command}"], cwd=self.directory, env=self.variables | variables,
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.processes.append(process)

        def wait_until(condition):
            eventually(lambda: process.poll() is not None or condition(log.read_text()), 30, command)
            assert process.poll() is None, (command, log.read_text())
        return wait_until

    def start_cluster(self, command):
        options = shlex.split(command, comments=True)[1:]
        folder = options.pop() if options and not options[-1].startswith("-") else ".estoque"
        wait_until = self.start(shlex.join(["cluster/local", *options, str(self.directory / folder), str(self.base)]),
                                ESTOQUE_BINARY=str(self.directory / ".build/debug/estoque"))
        if "--secure" in options:
            wait_until(lambda output: "export ESTOQUE_CERTIFICATES" in output)
        else:
            wait_until(lambda _: all(get(self.localized(f"http://127.0.0.1:702{node}/readyz/caught-up")) for node in "123"))

    def start_server(self, command):
        address = re.search(r"--http-address (\S+)", command)[1]

        def is_ready(_):
            if " store run " not in command:
                return get(f"http://{address}/livez")
            status = get(f"http://{address}/v1/status")
            return status and json.loads(status)["state"] == "CONNECTED"
        self.start(command)(is_ready)

    def type(self, command, shown):
        assert RUNNABLE.match(command) and not UNSAFE.search(command), f"make this command runnable, or list it in NOT_RUN: {command}"
        command = self.localized(command)
        program = re.match(r"node|sqlite3", command)
        if program and not shutil.which(program[0]):
            missing(f"{program[0]} is not installed")
        if command.startswith("cluster/local"):
            self.start_cluster(command)
        elif command.endswith("&"):
            self.start_server(command.removesuffix("&"))
        elif ENDLESS.match(command):
            self.follow(command, shown)
        else:
            self.run(command, expected=1 if shown.startswith("estoque: ") else 0)

    def follow(self, command, shown):
        """Starts a command that prints changes, and makes changes until it has printed one."""
        def has_printed(output):
            self.run("estoque stock receive earl-grey@lisbon=1")
            return "earl-grey" in output and all(line in output for line in re.findall(r"^event: \w+", shown, re.MULTILINE)[:1])
        self.start(command)(has_printed)

    def run(self, command, expected=0):
        script = f'set -ae -o pipefail; curl() {{ command curl --fail-with-body "$@"; }}\n{command}\nunset -f curl; env -0 >.variables'
        done = subprocess.run(["bash", "-c", script], cwd=self.directory, env=self.variables, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, errors="replace", timeout=60)
        assert done.returncode == expected, (command, done.stdout, done.stderr)
        if expected == 0:
            self.variables = dict(pair.split("=", 1) for pair in (self.directory / ".variables").read_text().split("\0") if pair)

    def close(self):
        for process in self.processes:
            if process.poll() is None:
                for child in pathlib.Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split():
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(int(child), signal.SIGKILL)
                process.kill()
                process.wait()


def runnable_commands(page):
    return [pair for language, block in shell_blocks(page) if not is_exempt(page, block) for pair in commands(language, block)]


def run_page(binary, page, base):
    typed = runnable_commands(page)
    if not typed[0][0].startswith("cluster/local"):
        typed = runnable_commands(START) + typed
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory, \
            contextlib.closing(Terminal(binary, pathlib.Path(directory), base)) as terminal:
        # The reader saves a Python block under the name in its first line.
        for language, block in FENCE.findall(read(page)):
            if language == "python":
                (terminal.directory / re.match(r"# (\w+\.py)\n", block)[1]).write_text(terminal.localized(block))
        for command, shown in typed:
            terminal.type(command, shown)


@check
@pytest.mark.timeout(1800)
def the_docs_commands_run_as_written(cluster):
    unused = [(page, text) for page, text in NOT_RUN if not any(text in block for _, block in shell_blocks(page))]
    assert not unused, f"NOT_RUN lists blocks that don't exist: {unused}"
    pages = [page for page in tracked("*.md") if page not in RUN_ELSEWHERE and runnable_commands(page)]
    bases = set()
    while len(bases) < len(pages):
        bases.add(free_base())
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        runs = {page: pool.submit(run_page, cluster.binary, page, base) for page, base in zip(pages, bases, strict=True)}
    failures = [f"{page}: {run.exception()!r}" for page, run in runs.items() if isinstance(run.exception(), Exception)]
    assert not failures, "\n".join(failures)
    # This raises the skip of a page whose tool is missing.
    for run in runs.values():
        run.result()
