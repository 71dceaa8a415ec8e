"""Records the events in Tests/StoreSourcesTests/Recorded from the real engine, which needs Java 17.

    pip install pydbzengine pyodbc pytest
    PYTHONPATH=Tests:Tests/Connect python3 Tests/Connect/record_debezium.py

Each file has the same story: a snapshot, a sale that commits after a later one, a return, a new price and a purge.
"""
import contextlib
import pathlib
import tempfile
import threading

from checks.databases import Database, write
from checks.harness import eventually
from checks.sources import PRODUCTS
from pydbzengine import BasePythonChangeHandler, DebeziumJsonEngine

RECORDED = pathlib.Path(__file__).parent.parent / "StoreSourcesTests/Recorded"
FORMS = [("precise", True), ("precise", False), ("string", False), ("double", False)]


class Recorder(BasePythonChangeHandler):
    def __init__(self):
        self.lines = []

    def handleJsonBatch(self, records):
        self.lines += [str(record.value()) for record in records if record.value() is not None]


def properties(database, decimals, has_schemas):
    return {
        "connector.class": "io.debezium.connector.postgresql.PostgresConnector", "plugin.name": "pgoutput",
        "name": database.name, "topic.prefix": database.name, "slot.name": database.name, "database.dbname": database.name,
        "database.hostname": "127.0.0.1", "database.port": str(database.server.port), "database.user": "till", "database.password": "",
        "table.include.list": "public.products,public.stock,public.movements", "heartbeat.interval.ms": "5000",
        "decimal.handling.mode": decimals, "converter.schemas.enable": str(has_schemas).lower(),
        "offset.storage": "org.apache.kafka.connect.storage.MemoryOffsetBackingStore",
    }


def record(database, decimals, has_schemas):
    database.add_products(PRODUCTS)
    database.ring_up([("TEA", 1, "2.50")], receipt="history")
    # A NUMERIC without a scale has an encoding of its own.
    database.run("ALTER TABLE stock ALTER on_hand TYPE NUMERIC")
    recorder = Recorder()
    engine = DebeziumJsonEngine(properties=properties(database, decimals, has_schemas), handler=recorder)
    thread = threading.Thread(target=engine.run)
    thread.start()
    try:
        eventually(lambda: any('"snapshot":"last"' in line for line in recorder.lines), "the snapshot", 300)
        with database.open() as slow:
            write(slow, [("CAFÉ 250", 2, "4.90")], receipt="slow")
            database.ring_up([("TEA", 3, "2.50"), ("OWED", 1, "1.00")], receipt="quick")
            slow.commit()
        database.ring_up([("TEA", -1, "2.50")], receipt="back")
        database.run("UPDATE products SET price = 2.75 WHERE code = 'TEA'")
        database.run("DELETE FROM movements WHERE id = 1")
        eventually(lambda: any('"op":"d"' in line for line in recorder.lines), "the last change", 300)
    finally:
        engine.close()
        thread.join()
    name = f"postgresql-{decimals}{'-schemas' if has_schemas else ''}.jsonl"
    (RECORDED / name).write_text("\n".join(recorder.lines) + "\n")


with tempfile.TemporaryDirectory() as work, contextlib.ExitStack() as cleanup:
    pathlib.Path(work).chmod(0o755)
    for index, form in enumerate(FORMS):
        record(Database("PostgreSQL", pathlib.Path(work, str(index)), cleanup), *form)
