"""The reports over HTTP: their figures, schemas and files, and what a store may see of them."""
import datetime
import json
import secrets
import time
import zoneinfo

from checks.access import closed, grant
from checks.asking import ask, failing, line
from checks.lists import FORMULA, Caller
from checks.harness import check, eventually
from checks.stores import Outbox, fact, sale, tell
from estoque.v1 import commands_pb2, types_pb2

ZONES = {"lisbon": "Pacific/Kiritimati", "porto": "Pacific/Pago_Pago"}
REPORTS = [f"/v1/reports/{name}" for name in ("today", "sales", "idle-stock", "stockouts", "refused-demand")]
DAY = 86_400


def day_of(seconds, location):
    return datetime.datetime.fromtimestamp(seconds, zoneinfo.ZoneInfo(ZONES[location])).date().isoformat()


def fill(node, now):
    """Creates two stores whose days never agree. Porto sold out three days ago, and has not reported since."""
    ask(node, "UpsertItem", sku="tea", title=FORMULA, state=1, price=650, currency="EUR")
    ask(node, "UpsertItem", sku="mug", title="Mug", state=1, price=900, currency="EUR")
    for location, zone in ZONES.items():
        ask(node, "UpsertLocation", location_id=location, name=f"+{location}", kind=1, state=1, sells_online=True, time_zone=zone)
    ask(node, "Receive", lines=[line("tea", "lisbon", 5)])
    ask(node, "Reserve", reservation_id="order", ttl_ms=600_000, owner=types_pb2.Owner(kind=1, reference="ada"),
        lines=[line("tea", "lisbon", 2)])
    ask(node, "Confirm", reservation_id="order")
    ask(node, "Fulfill", reservation_id="order")
    ask(node, "Sell", lines=[line("tea", "lisbon", 1)])
    tell(node, "RegisterStore", location_id="porto", instance="till")
    delivery = commands_pb2.ReceiveRequest(lines=[line("tea", "porto", 4), line("mug", "porto", 7)])
    facts = [fact("receive", delivery, time=(now - 40 * DAY) * 10**6), sale("tea", "porto", 4, time=(now - 3 * DAY) * 10**6)]
    tell(node, "SubmitFacts", complete_through_us=(now - 3 * DAY) * 10**6, **Outbox("porto").write(*facts))
    for location, quantity in (("lisbon", 3), ("porto", 6)):
        failing(lambda: ask(node, "Sell", lines=[line("tea", location, quantity)]))  # noqa: B023


def check_figures(admin, now):
    today = admin.get("/v1/reports/today")
    assert [(row["location"], row["incomplete"]) for row in today["rows"]] == [("lisbon", False), ("porto", True)], today
    assert today["rows"][0]["day"] > today["rows"][1]["day"], today
    sales = admin.get("/v1/reports/sales", days=7)
    assert sales["total"] == {"sales": 3, "units": 7, "returnedUnits": 0, "unpricedUnits": 1, "money": [
        {"currency": "EUR", "gross": 2300, "discounts": 0, "refunds": 0, "net": 2300}]}, sales
    assert len(sales["rows"]) == 7 and [store["location"] for store in sales["waitingFor"]] == ["porto"], sales
    sold = day_of(now - 3 * DAY, "porto")
    first = next(row for row in sales["rows"] if row["incomplete"])
    assert (first["day"], first["units"]) == (sold, 4), sales
    for by in ("month", "store", "product"):
        assert admin.get("/v1/reports/sales", by=by, days=7)["total"] == sales["total"], by
    month, = admin.get("/v1/reports/sales", by="month", to=sold, **{"from": sold})["rows"]
    assert (month["month"], month["units"]) == (sold[:7], 4), month
    idle, = admin.get("/v1/reports/idle-stock")["rows"]
    assert (idle["sku"], idle["onHand"], idle["idleDays"], idle["value"]["amount"]) == ("mug", 7, 40, 6300), idle
    out, = admin.get("/v1/reports/stockouts")["rows"]
    assert out["location"] == "porto" and out["stillOut"] and 3 * DAY <= out["secondsOut"] < 3 * DAY + 3_600, out
    refused = admin.get("/v1/reports/refused-demand", page_size=1)
    assert refused["total"] == {"requests": 2, "missingUnits": 7} and refused["rowCount"] == 2, refused
    assert [(row["location"], row["missingUnits"]) for row in refused["rows"]] == [("porto", 6)], refused


def check_files(admin):
    records = admin.file("/v1/reports/sales", by="product")
    assert [(one["title"], one["currency"], one["units"], one["net"]) for one in records] == [
        ("'" + FORMULA, "", "1", ""), ("'" + FORMULA, "EUR", "6", "23.00")], records
    assert [one["name"] for one in admin.file("/v1/reports/refused-demand", page_size=1)] == ["'+porto", "'+lisbon"]
    assert [one["days_out"] for one in admin.file("/v1/reports/stockouts")] == ["3.0"]
    for path in REPORTS:
        records = admin.file(path)
        assert records and all(None not in one and None not in one.values() for one in records), (path, records)


@check
def reports_add_up_by_each_stores_day_and_show_a_store_only_its_own(cluster):
    with closed(cluster, "reports") as own:
        node, now = own.leader(), int(time.time())
        lisbon, reader = secrets.token_hex(16), secrets.token_hex(16)
        fill(node, now)
        grant(node, "lisbon", 3, ["lisbon"], lisbon)
        grant(node, "looker", 5, (), reader)
        admin = Caller(own, own.admin_token)
        assert not list(node.directory.glob(f"{node.name}/reports.sqlite*"))
        eventually(lambda: admin.fetch(REPORTS[0], consistency="linearizable")[0] == 200, 30, "the node answers reports")
        check_figures(admin, now)
        check_files(admin)

        store = Caller(own, lisbon)
        for path, query in [*((path, {}) for path in REPORTS), *((REPORTS[1], {"by": by}) for by in ("month", "store", "product"))]:
            answer = store.get(path, **query)
            assert "porto" not in json.dumps([answer, store.file(path, **query)]), answer
            assert answer["rows"] == admin.get(path, location="lisbon", **query)["rows"], answer
            assert store.refusal(path, location="porto", **query) == (403, "STORE_SCOPE")
        assert [Caller(own, token).refusal(REPORTS[1])[0] for token in ("", reader)] == [401, 403]

        for query in ({"from": "2026-02-30"}, {"to": "today"}, {"days": 0}, {"days": 3661}, {"days": 1, "from": "2026-01-01"},
                      {"from": "1970-01-01"}, {"from": "9999-12-31"}, {"by": "week"}, {"rank": "EUR"}, {"by": "product", "rank": "€"}):
            assert admin.refusal(REPORTS[1], **query) == (400, "INVALID_ARGUMENT"), query
        assert admin.refusal(REPORTS[1], sku="none") == (404, "ITEM_NOT_FOUND")
        assert admin.refusal(REPORTS[1], location="nowhere") == (404, "LOCATION_NOT_FOUND")
        for day in ("1970-01-01", "9999-12-31"):
            for path in (REPORTS[1], *REPORTS[3:]):
                assert admin.get(path, to=day)["to"] == day
