"""Workbooks travel between Estoque and openpyxl, the reader behind pandas."""
import warnings
import zipfile

import openpyxl

from checks.asking import level, new_item, stocked
from checks.backup import run
from checks.harness import check


def saved(path, *rows):
    """Writes rows into a workbook, and returns its path."""
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append(row)
    book.save(path)
    return path


def damaged(path, old, new):
    """Returns a copy of a workbook in which some bytes were replaced after the checksums were computed."""
    copy = path.with_name("damaged.xlsx")
    with zipfile.ZipFile(path) as sound, zipfile.ZipFile(copy, "w") as stored:
        for name in sound.namelist():
            stored.writestr(name, sound.read(name))
    copy.write_bytes(copy.read_bytes().replace(old, new))
    return copy


@check
def exported_workbooks_open_in_openpyxl_and_come_back_unchanged(cluster):
    node = cluster.nodes[0]
    at = ("--node", f"127.0.0.1:{node.rpc_port}")
    title = 'Chá & <tea> "7"'
    sku = new_item(node, title=title, price=1290, currency="EUR")
    file = node.directory / "items.xlsx"
    run(cluster, "export", "items", file, *at)
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        header, *rows = openpyxl.load_workbook(file).active.values
    row = next(row for row in rows if row[0] == sku)
    assert row[:4] == (sku, title, 12.9, "EUR"), row

    lines = run(cluster, "import", "items", saved(file, header, row), "--dry-run", *at)["lines"]
    assert (lines["read"], lines["alreadyThere"]) == (1, 1), lines


@check
def damaged_workbooks_book_nothing_and_uncomputed_formulas_are_named(cluster):
    node = cluster.nodes[0]
    at = ("--node", f"127.0.0.1:{node.rpc_port}")
    sku, location = stocked(node, 0)
    file = saved(node.directory / "delivery.xlsx", ("sku", "location", "receive"),
                 (sku, location, 177), (sku, location, "=3*6"), ("#REF!", location, 1))
    assert "checksum" in run(cluster, "import", "stock", damaged(file, b">177<", b">197<"), *at, code=1)
    assert level(node, sku, location).on_hand == 0

    errors = run(cluster, "import", "stock", file, *at, code=1)
    assert "line 3: INVALID_CELL" in errors and "line 4: INVALID_CELL" in errors, errors
    assert level(node, sku, location).on_hand == 177
