"""What a shop's counter needs of the ledger: payments, a bound on quantities, and codes attached at a till."""
import json
import os
import pty
import subprocess

from checks import agents
from checks.access import closed, places
from checks.asking import level, new_id, stocked
from checks.backup import exported, kill, killed_later, run
from checks.http_reads import http_ask
from checks.harness import check, eventually
from checks.tills import people, running


def post(server, path, body, **headers):
    headers = {"content-type": "application/json", "idempotency-key": new_id(), **headers}
    return http_ask(server, path, "POST", json.dumps(body), headers).json


def at_a_terminal(answer, *command):
    ours, theirs = pty.openpty()
    try:
        os.write(ours, answer)
        return subprocess.run(command, stdin=theirs, stdout=theirs, stderr=theirs, timeout=60).returncode
    finally:
        os.close(ours)
        os.close(theirs)


@check
def the_ledger_keeps_a_shops_bound_and_its_payments(cluster):
    with killed_later(cluster, ("co1", "co2", "co3"), has_staff=True) as own:
        node = own.nodes[0]
        at = ("--node", f"127.0.0.1:{node.rpc_port}")
        sku, place = stocked(node, 10)
        much = ("stock", "receive", f"{sku}@{place}=1000000", *at)
        run(own, *much)
        assert [at_a_terminal(answer, own.binary, *much) for answer in (b"\n", b"y\n")] == [1, 0]
        assert "quantity_bound" not in exported(own, "locations", *at)[0][0]
        run(own, "location", "edit", place, "--quantity-bound", 500, *at)
        run(own, "location", "upsert", place, "--name", "Porto", *at)
        assert exported(own, "locations", *at)[0][0]["quantity_bound"] == "500"
        run(own, *much, code=1)
        run(own, *much, "--really")
        file = node.directory / "much.csv"
        file.write_text(f"sku,location,receive,really\n{sku},{place},600,\n{sku},{place},700,yes\n")
        assert "'QUANTITY_UNUSUAL': 1" in str(run(own, "import", "stock", file, "--accept-refused", *at))
        count = ("stock", "count", f"{sku}@{place}=10:3000710", *at)
        run(own, *count, code=1)
        run(own, *count, "--really")

        paid = {"currency": "EUR", "tenders": [{"label": "CARD", "amount": 100}, {"label": "CASH", "amount": 1000}],
                "change": 450, "discounts": [{"label": "staff", "amount": 50}]}
        lines = [{"sku": sku, "quantity": 2, "price": {"amount": 350, "currency": "EUR"}}]
        with agents.agent(own, place, node.directory / place) as till:
            def sell(**other):
                return post(till, "/v1/sales", {"lines": lines, "payment": {"day": "2026-03-01", **paid, **other}})

            eventually(lambda: agents.has_told_all(till), 30, "the agent is ready")
            eventually(lambda: http_ask(till, "/v1/status").json.get("quantityBound") == 500, 45, "it knows the bound")
            assert post(till, "/v1/receipts", {"lines": [{"sku": sku, "quantity": 501}]})["reason"] == "QUANTITY_UNUSUAL"
            for wrong in ({"change": 0}, {"day": "1.3.2026"}, {"currency": "BRL"}, {"tenders": [{"label": "CARD", "amount": 1100}]}):
                assert sell(**wrong)["status"] == 400, wrong
            kept = {"receipt": f"{place[:32]}-260301-1", **paid}
            assert sell()["payment"] == kept == http_ask(till, "/v1/sales/260301-1").json["payment"]
            assert [one["amount"] for one in http_ask(till, "/v1/days/2026-03-01").json["taken"]] == [100, 550]
            eventually(lambda: agents.has_told_all(till), 30, "the sale is told")
        rows = http_ask(own.nodes[1].staff, f"/v1/movements?sku={sku}&consistency=linearizable").json["entries"]
        assert [row["fact"]["payment"] for row in rows if row["kind"] == "SELL"] == [kept], rows
        run(own, "cluster", "verify", *at)


@check
def a_new_ledger_takes_its_first_payment_while_a_member_is_down(cluster):
    with killed_later(cluster, ("cp1", "cp2", "cp3")) as own:
        def start(*nodes):
            for node in nodes:
                node.start(own.binary, own.members)
            for node in nodes:
                own.wait_ready(node, 30)

        first, second, _ = own.nodes
        sku, place = stocked(first, 10)
        # After a restart, the leader doesn't know which release the missing member runs.
        for node in own.nodes:
            kill(node)
        start(first, second)
        with agents.agent(own, place, first.directory / place) as till:
            eventually(lambda: agents.has_told_all(till), 30, "the agent is ready")
            payment = {"day": "2026-03-01", "currency": "EUR", "tenders": [{"label": "CARD", "amount": 350}]}
            lines = [{"sku": sku, "quantity": 1, "price": {"amount": 350, "currency": "EUR"}}]
            assert "payment" in post(till, "/v1/sales", {"lines": lines, "payment": payment, "inHand": True})
            eventually(lambda: agents.has_told_all(till), 30, "the sale is told")
            assert level(first, sku, place).on_hand == 9


@check
def a_till_attaches_codes_with_the_role_of_a_store(cluster):
    with closed(cluster, "codes") as own:
        mine, theirs = places(own.leader())
        tokens = people(own.leader(), mine, theirs)
        with running(own, mine, tokens.agent) as agent:
            def attach(code, units, token=tokens.ana):
                body = {"sku": mine.sku, "code": code, "units": units}
                return post(agent, "/v1/codes", body, authorization=f"Bearer {token}").get("status", 200)

            eventually(lambda: attach("036000291452", 1) == 200, 30, "a code is attached")
            assert attach("5012345678900", 1) == attach("15012345678907", 6) == attach("15012345678907", 6) == 200
            assert attach("0036000291452", 12) == attach("15012345678907", 12) == 409
            assert attach("123", 1) == attach("4006381333931", 0) == 400
            assert attach("4006381333931", 1, tokens.eve) == 401
            eventually(lambda: agent.ask("/v1/items/15012345678907", tokens.ana).json.get("units") == 6, 30, "a case is found")
            item = agent.ask("/v1/items/5012345678900", tokens.ana).json
            assert item["barcodes"] == ["036000291452", "5012345678900"] and item["title"] and "units" not in item, item
