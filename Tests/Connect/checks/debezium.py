"""Posting the events that the real Debezium engine has produced, as its HTTP sink does."""
import contextlib
import pathlib
from http.client import HTTPConnection

from checks.harness import check_each, http
from checks.sources import COLUMNS, await_levels, journal, quarantine

RECORDED = pathlib.Path(__file__).parents[2] / "StoreSourcesTests/Recorded/postgresql-precise-schemas.jsonl"
SECRET = "0123456789abcdef"
TABLES = {"movements": "movements", "balances": "stock", "products": "products"}


@check_each("movements", "balances")
def debeziums_events_are_accepted_without_the_cluster_and_booked_once(site, kind):
    (site.directory / "secret").write_text(SECRET)
    site.link.cut()
    site.start('[[store]]\nlocation = "lisbon"\ndebeziumSecretFile = "secret"\ncurrency = "EUR"\n' + "".join(
        f'[store.{name}]\ntable = "{TABLES[name]}"\n{COLUMNS[name]}' for name in {kind, "balances", "products"}))
    def post(body, secret=SECRET):
        return http(site.connector.port, f"/debezium/lisbon/{secret}", body)[0]
    events = RECORDED.read_bytes().splitlines()
    assert (post(events[0], SECRET[::-1]), post(b"not JSON"), post(b'{"code": "unwrapped"}')) == (403, 400, 204)
    # Java's client, which the sink uses, offers HTTP/2 in each request, and reuses its connection unless that is closed.
    with contextlib.closing(HTTPConnection("127.0.0.1", site.connector.port, timeout=30)) as connection:
        for event in events[:12]:
            connection.request("POST", f"/debezium/lisbon/{SECRET}", event, {"Connection": "Upgrade", "Upgrade": "h2c"})
            with connection.getresponse() as answer:
                assert answer.status == 204
    site.connector.kill()
    site.link.restore()
    site.connector.start()
    for _ in range(2):
        assert post(b"[" + b",".join(events) + b"]") == 204
    # The events are booked in order, so a new item shows that the repeats have been read.
    assert post(events[0].replace(b'"TEA"', b'"LAST"')) == post(events[5].replace(b'"TEA"', b'"LAST"')) == 204

    await_levels(site, {"LAST": 19, "TEA": 17, "CAFÉ 250": 8, "OWED": -4})
    assert [change for _, sku, change in journal(site) if sku == "TEA"] == [19, -3, 1]
    assert ["unwraps" in row["reason"] for row in quarantine(site)] == [True]
    assert "2.75" in [row["price"] for row in site.export("items") + site.export("offers")]
