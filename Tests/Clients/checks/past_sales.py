"""Gives a store a history of sales, for the checks of reordering."""
import time

from checks.asking import line
from checks.stores import Outbox, fact, sale, tell
from estoque.v1 import commands_pb2

DAY = 86_400


def sell_daily(node, sku, location, units, days, left):
    """Reports a delivery, and then the same sale on each of the days before today."""
    now = int(time.time())
    tell(node, "RegisterStore", location_id=location, instance="till")
    receipt = commands_pb2.ReceiveRequest(lines=[line(sku, location, units * days + left)])
    delivery = fact("receive", receipt, time=(now - days * DAY) * 10**6)
    sales = [sale(sku, location, units, time=(now - ago * DAY) * 10**6) for ago in range(days, 0, -1)]
    tell(node, "SubmitFacts", complete_through_us=now * 10**6, **Outbox(location).write(delivery, *sales))


def noon_zone():
    """Returns a time zone in which it is about noon, so that no day ends during a check."""
    return f"Etc/GMT{time.gmtime().tm_hour - 12:+d}"
