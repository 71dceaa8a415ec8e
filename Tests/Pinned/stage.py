"""A real node and a real agent, and the transcript of what they and the CLI answer."""
import collections
import concurrent.futures
import contextlib
import http.client
import json
import os
import shlex
import socket
import subprocess
import time
import urllib.parse

from masks import fold, mask

TIMEOUT = 120
Request = collections.namedtuple("Request", "server method route path body")


def wait_until(what, condition):
    """Returns the first true result of the condition."""
    deadline = time.monotonic() + TIMEOUT
    while time.monotonic() < deadline:
        with contextlib.suppress(ConnectionError):
            if result := condition():
                return result
        time.sleep(0.02)
    raise AssertionError(f"timed out waiting until {what}")


class Stage:
    """Runs the programs in a folder, and writes each request with its answer into the current chapter."""

    def __init__(self, program, folder, stack):
        self.program, self.folder, self.stack = program, folder, stack
        self.ports = {name: self._reserve_port() for name in ("peer", "rpc", "main", "staff", "till", "till-rpc")}
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("ESTOQUE_")}
        self.environment |= {"TZ": "UTC", "NO_COLOR": "1", "USER": "ana", "LOGNAME": "ana", "ESTOQUE_NODE": self.address("rpc")}
        self.chapters = {}
        self.lines = []
        self.requests = []
        self.commands = []
        self.surprises = []
        self.descriptions = {}
        self.arguments = {}
        self.token = None
        self.agent = None
        self._keys = 0
        self.workers = stack.enter_context(concurrent.futures.ThreadPoolExecutor(4))
        self._help = self.workers.submit(subprocess.check_output, [program, "--experimental-dump-help"])

    def _reserve_port(self):
        # The socket stays bound and never listens, so only a server that reuses the address can take the port.
        holder = self.stack.enter_context(socket.socket())
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        return holder.getsockname()[1]

    def address(self, name):
        return f"127.0.0.1:{self.ports[name]}"

    def start(self, name, command):
        log = self.stack.enter_context((self.folder / f"{name}.log").open("w"))
        process = subprocess.Popen([self.program, *shlex.split(command), "--exit-with-parent"], stdin=subprocess.PIPE,
                                   stdout=log, stderr=log, cwd=self.folder, env=self.environment)
        self.stack.enter_context(process)
        self.stack.callback(process.kill)
        return process

    def chapter(self, name):
        self.lines = self.chapters.setdefault(name, [])

    def write(self, heading, text="", has_agent=False):
        self.lines.append(self.masked(heading, has_agent=False))
        if text:
            self.lines += [fold(line) for line in self.masked(text, has_agent).split("\n")]

    def masked(self, text, has_agent):
        for name, port in self.ports.items():
            text = text.replace(f"127.0.0.1:{port}", f"127.0.0.1:<{name}>")
        return mask(text.replace(str(self.folder), "<folder>"), has_agent)

    def key(self):
        self._keys += 1
        return f"key-{self._keys}"

    @contextlib.contextmanager
    def open(self, server, path, body=None):
        """Sends a GET, or a POST if there is a body, and yields the response."""
        headers = {"Authorization": f"Bearer {self.token}"} if self.token else {}
        if body is not None:
            is_file = isinstance(body, bytes)
            headers["Content-Type"] = "application/octet-stream" if is_file else "application/json"
            headers["Idempotency-Key"] = self.key()
            body = body if is_file else json.dumps(body).encode()
        with contextlib.closing(http.client.HTTPConnection(self.address(server), timeout=TIMEOUT)) as connection:
            connection.request("GET" if body is None else "POST", path, body, headers)
            yield connection.getresponse()

    def ask(self, server, path, body=None):
        """Returns the status and the text of a response, without recording it."""
        with self.open(server, path, body) as response:
            return response.status, response.read().decode()

    def peek(self, server, path):
        return json.loads(self.ask(server, path)[1])

    def http(self, server, path, body=None, status=200, until=None):
        """Records a request and its response, and returns the response's JSON. A stream is read up to the text `until`."""
        with self.open(server, path, body) as response:
            text = "" if until else response.read().decode()
            while until and until not in text:
                line = response.readline().decode()
                assert line, f"{path} ended after {text}"
                text += line
        method = "GET" if body is None else "POST"
        kind = response.getheader("Content-Type", "")
        self.requests.append(Request(server, method, urllib.parse.urlsplit(path).path, path, body))
        shown = "" if body is None or isinstance(body, bytes) else " " + json.dumps(body, ensure_ascii=False)[:2000]
        file_name = response.getheader("Content-Disposition", "")
        self.write(f"### {server}: {method} {path}{shown}", f"{response.status} {kind} {file_name}".strip() + "\n" + text,
                   self.agent is not None)
        self.expect(response.status == status, f"{method} {path}: {response.status} {text}")
        return json.loads(text) if "json" in kind else None

    def expect(self, condition, message):
        if not condition:
            self.surprises.append(message[:600])

    def _execute(self, command):
        return subprocess.run([self.program, *shlex.split(command)], capture_output=True, text=True, timeout=TIMEOUT,
                              stdin=subprocess.DEVNULL, cwd=self.folder, env=self.environment)

    def run(self, command, code=0):
        """Records one run of the CLI, and returns its output."""
        return self._record(command, self._execute(command), code)

    def run_together(self, commands, code=0):
        """Records commands that change nothing. Starting the program takes most of the story's time, so they run at once."""
        for command, done in zip(commands, self.workers.map(self._execute, commands), strict=True):
            self._record(command, done, code)

    def _record(self, command, done, code):
        self.commands.append(command)
        errors = "".join(f"stderr: {line}\n" for line in done.stderr.splitlines())
        self.write(f"### estoque {command}", f"exit {done.returncode}\n{done.stdout}{errors}", self.agent is not None)
        self.expect(done.returncode == code, f"{command}: {done.returncode} {done.stdout} {done.stderr}")
        return done.stdout

    def cli(self, command, code=0):
        """Records a command as JSON and as a table, and returns the JSON's text."""
        text = self.run(f"{command} --output json", code)
        self.run(command, code)
        return text

    def cli_reads(self, *commands):
        self.run_together([command + form for command in commands for form in (" --output json", "")])

    def cli_write(self, command, code=0):
        """Records a write in both forms. They share a request id, so the ledger applies it once."""
        return self.cli(f"{command} --actor ana --request-id {self.key()}", code)

    def describe_commands(self):
        """Returns the arguments of each command: `=` marks a value, `*` a repeatable argument and `!` a required one."""
        def describe(argument):
            name = argument["valueName"] if argument["kind"] == "positional" else "--" + argument["preferredName"]["name"]
            return name + "=" * (argument["kind"] == "option") + "*" * argument["isRepeating"] + "!" * (not argument["isOptional"])

        def walk(parent, path):
            for command in parent.get("subcommands", []):
                name = f"{path} {command['commandName']}".strip()
                yield name, [describe(one) for one in command.get("arguments", []) if one.get("valueName") not in ("help", "version")]
                yield from walk(command, name)

        return dict(walk(json.loads(self._help.result())["command"], ""))

    def file(self, name, text):
        (self.folder / name).write_text(text + "\n", encoding="utf-8")
        return name

    def settle(self):
        """Waits until the node's database and its reports, which lag behind the log, have every write."""
        for path in ("/v1/locations", "/v1/reports/today"):
            path += "?consistency=linearizable"
            wait_until(f"{path} answers", lambda path=path: self.ask("staff", path)[0] == 200)
