"""A store's database as an old till keeps it, in PostgreSQL, MariaDB or SQLite."""
import contextlib
import glob
import os
import shutil
import signal
import sqlite3
import subprocess

import pyodbc

from checking import missing
from checks.harness import Server, eventually, free_port

SYSTEMS = "PostgreSQL", "MariaDB", "SQLite"
ERRORS = pyodbc.Error, sqlite3.Error
TABLES = [
    "products (code VARCHAR(80) PRIMARY KEY, name VARCHAR(200), price NUMERIC(12, 2), colour VARCHAR(40), ean CHAR(20))",
    "stock (code VARCHAR(80) PRIMARY KEY, on_hand NUMERIC(14, 3))",
    "movements (id {serial}, code VARCHAR(80), kind CHAR(1), qty NUMERIC(18, 3), price NUMERIC(12, 3), receipt VARCHAR(40), "
    "web_order VARCHAR(64))",
    "web_orders (order_no VARCHAR(64), code VARCHAR(80), qty NUMERIC(18, 3), paid INTEGER, PRIMARY KEY (order_no, code))",
    "new_prices (code VARCHAR(80) PRIMARY KEY, name VARCHAR(200), price NUMERIC(12, 2))",
]
pyodbc.pooling = False
_servers = {}


def require(driver, *programs):
    if driver not in pyodbc.drivers() or not all(programs):
        missing(f"the ODBC driver {driver}, or its database, is not installed")


def start_postgresql(directory, cleanup):
    """Returns the server, and the connection string without the database's name."""
    programs = max(glob.glob("/usr/lib/postgresql/*/bin"), default=None)
    require("PostgreSQL Unicode", programs)
    directory.mkdir()
    user = {"user": "postgres", "cwd": directory} if os.geteuid() == 0 else {}
    if user:
        shutil.chown(directory, "postgres")
    data, port = directory / "data", free_port(cleanup)
    subprocess.run([f"{programs}/initdb", "-D", data, "-U", "till", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync"],
                   check=True, capture_output=True, **user)
    # SIGQUIT ends all of its processes without a checkpoint, as a crash does.
    server = Server([f"{programs}/postgres", "-D", data, "-p", str(port), "-h", "127.0.0.1", "-k", "", "-c", "fsync=off",
                     "-c", "wal_level=logical"], port, directory / "postgresql.log", cleanup, signal.SIGQUIT, **user)
    return server, f"Driver=PostgreSQL Unicode;Server=127.0.0.1;Port={port};Uid=till;Database="


def start_mariadb(directory, cleanup):
    program = shutil.which("mariadbd", path=f"{os.environ['PATH']}:/usr/sbin")
    require("MariaDB Unicode", program)
    directory.mkdir()
    port = free_port(cleanup)
    common = ["--no-defaults", f"--datadir={directory}/data", "--innodb-log-file-size=16M", *(["--user=root"] if os.geteuid() == 0 else [])]
    subprocess.run(["mariadb-install-db", *common, "--auth-root-authentication-method=normal", "--skip-test-db"],
                   check=True, capture_output=True)
    # Without the binary log, a commit is visible just before it is written, so a kill could undo a row that was booked.
    server = Server([program, *common, "--log-bin=log", f"--port={port}", "--bind-address=127.0.0.1", f"--socket={directory}/socket",
                     "--character-set-server=utf8mb4", "--collation-server=utf8mb4_bin", "--innodb-flush-log-at-trx-commit=2"],
                    port, directory / "mariadb.log", cleanup)
    return server, f"Driver=MariaDB Unicode;Server=127.0.0.1;Port={port};Uid=root;Charset=utf8mb4;Database="


class Database:
    """A new database with the tables above, or others; all checks share the servers."""

    def __init__(self, system, directory, lasting, tables=TABLES):
        self.system, self.name, self.server = system, f"till{directory.name}", None
        if system == "SQLite":
            require("SQLite3")
            self.path = directory / "till.db"
            self.connection = f"Driver=SQLite3;Database={self.path};NoCreat=1;Timeout=500"
        else:
            self.create(directory.parent / system, lasting)
        serial = {"PostgreSQL": "SERIAL PRIMARY KEY", "MariaDB": "INTEGER AUTO_INCREMENT PRIMARY KEY"}
        for table in tables:
            self.run(f"CREATE TABLE {table.format(serial=serial.get(system, 'INTEGER PRIMARY KEY'))}")

    def create(self, directory, lasting):
        if self.system not in _servers:
            _servers[self.system] = (start_postgresql if self.system == "PostgreSQL" else start_mariadb)(directory, lasting)
        self.server, prefix = _servers[self.system]
        self.connection = prefix + ("postgres" if self.system == "PostgreSQL" else "mysql")
        if not self.server.process or self.server.process.poll() is not None:
            self.start()
        with contextlib.closing(pyodbc.connect(self.connection, autocommit=True)) as connection:
            connection.execute(f"CREATE DATABASE {self.name}")
        self.connection = prefix + self.name

    def start(self):
        def answers():
            with contextlib.suppress(*ERRORS):
                return self.run("SELECT 1")
        self.server.start()
        eventually(answers, f"{self.system} answers")

    def open(self):
        """Returns a connection whose statements wait for a commit."""
        return contextlib.closing(pyodbc.connect(self.connection) if self.server else sqlite3.connect(self.path, timeout=60))

    def run(self, sql, *parameters):
        """Commits one statement, and returns its rows."""
        with self.open() as connection:
            cursor = connection.execute(sql, parameters)
            rows = [tuple(row) for row in cursor.fetchall()] if cursor.description else []
            connection.commit()
            return rows

    @contextlib.contextmanager
    def outage(self):
        """Kills the server and then starts it again; SQLite has none, so its file is locked instead."""
        if self.server:
            self.server.kill()
            yield
            self.start()
        else:
            with self.open() as connection:
                connection.execute("BEGIN EXCLUSIVE")
                yield

    def add_products(self, products):
        """Adds rows of code, name, price and stock."""
        with self.open() as connection:
            for code, name, price, stock in products:
                connection.execute("INSERT INTO products (code, name, price) VALUES (?, ?, ?)", (code, name, price))
                connection.execute("INSERT INTO stock VALUES (?, ?)", (code, stock))
            connection.commit()

    def ring_up(self, lines, **options):
        with self.open() as connection:
            write(connection, lines, **options)
            connection.commit()

    def levels(self):
        return {code: int(units) for code, units in self.run("SELECT code, on_hand FROM stock") if units}


def write(connection, lines, kind="S", receipt=None, order=None):
    """Writes lines of code, quantity and price, and their effect on the stock, without committing."""
    for code, quantity, price in lines:
        connection.execute("INSERT INTO movements (code, kind, qty, price, receipt, web_order) VALUES (?, ?, ?, ?, ?, ?)",
                           (code, kind, quantity, price, receipt, order))
    for code, quantity, _ in sorted(lines):
        connection.execute("UPDATE stock SET on_hand = on_hand + ? WHERE code = ?", (-quantity if kind == "S" else quantity, code))
