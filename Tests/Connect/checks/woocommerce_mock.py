"""A WooCommerce shop in memory, with the parts of the REST API that the connector uses, and ways to make them fail.

Its methods do what customers and staff do. They follow WooCommerce's rules for stock, dates and statuses, also the awkward ones.
"""
import base64
import contextlib
import hmac
import itertools
import json
import re
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, quote, urlsplit

KEY, SECRET = "ck_" + "1" * 40, "cs_" + "2" * 40
STATUSES = ["pending", "processing", "on-hold", "completed", "cancelled", "refunded", "failed", "checkout-draft"]
# The shop is east of Greenwich, where mistaking its local time for GMT skips orders.
SECONDS_FROM_GMT = 3 * 3600
TAX_RATE = Decimal("0.23")

JSON = dict[str, Any]
# A status, headers, and JSON or the text of a page.
Answer = tuple[int, dict[str, str], Any]


@dataclass
class Product:
    id: int
    sku: str
    # None if the product doesn't manage stock.
    stock: int | None
    price: str
    parent: "Product | None" = None
    variations: list["Product"] = field(default_factory=list)
    is_virtual: bool = False
    # The message with which a plugin refuses changes.
    lock: str = ""

    @property
    def keeper(self) -> "Product | None":
        """The product whose stock number a sale lowers."""
        return next((one for one in (self, self.parent) if one and one.stock is not None), None)

    @property
    def shown_sku(self) -> str:
        return self.sku or (self.parent.sku if self.parent else "")


@dataclass
class Line:
    id: int
    product: Product
    quantity: int
    # The amount with tax.
    amount: Decimal
    notes: dict[str, int] = field(default_factory=dict)


@dataclass
class Refund:
    id: int
    created: int
    amount: Decimal
    lines: list[Line]


@dataclass
class Order:
    id: int
    created: int
    modified: int
    lines: list[Line]
    shipping: Decimal
    fee: Decimal
    status: str = "pending"
    paid: int | None = None
    completed: int | None = None
    refunds: list[Refund] = field(default_factory=list)
    # Whether lists leave the order out, as a lagging replica does.
    is_late: bool = False
    # The statuses that the API has set, each of which sends the customer an e-mail.
    reported: list[str] = field(default_factory=list)

    @property
    def total(self) -> Decimal:
        return sum(line.amount for line in self.lines) + self.shipping + self.fee


class Refusal(Exception):
    def __init__(self, status: int, code: str, message: str) -> None:
        self.status, self.json = status, {"code": code, "message": message, "data": {"status": status}}


def date_text(seconds: int | None) -> str | None:
    return None if seconds is None else time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(seconds))


def filter_time(text: str) -> int:
    """Reads a filter as WordPress does, which converts a time that names its zone to the shop's."""
    try:
        date = datetime.fromisoformat(text)
    except ValueError:
        raise Refusal(400, "rest_invalid_param", "Invalid date.") from None
    return int(date.timestamp() + SECONDS_FROM_GMT if date.tzinfo else date.replace(tzinfo=UTC).timestamp())


def money(name: str, tax_name: str, amount: Decimal, places: int) -> JSON:
    """Splits an amount into its net part and its tax, which are rounded apart."""
    net = amount / (1 + TAX_RATE)
    return {name: f"{net:.{places}f}", tax_name: f"{amount - net:.{places}f}"}


class WooCommerce:
    """The shop. With `is_old`, it lacks `modified_after`, as Classic Commerce and WooCommerce before 5.8 do."""

    def __init__(self, cleanup: contextlib.ExitStack, is_old: bool = False) -> None:
        self.is_old = is_old
        self.lock = threading.RLock()
        self.ids = itertools.count(1)
        self.products: dict[int, Product] = {}
        self.orders: dict[int, Order] = {}
        self.statuses = list(STATUSES)
        self.settings = {"woocommerce_currency": "EUR", "woocommerce_manage_stock": "yes", "woocommerce_calc_taxes": "yes",
                         "woocommerce_prices_include_tax": "yes"}
        self.may_write = True
        # The time, method and route of each request, and its whole text.
        self.requests: list[tuple[float, str]] = []
        self.transcript = ""
        # The id and new stock number of each product whose number the API has changed.
        self.written: list[tuple[int, int]] = []
        # The answer to every request, while the shop is down.
        self.outage: Answer | None = None
        self.interceptors: list[tuple[str, Callable[[Callable[[], Answer]], Answer | None]]] = []
        self.nonces: set[str] = set()
        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.shop = self
        self.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        cleanup.callback(server.server_close)
        cleanup.callback(server.shutdown)

    # What staff and customers do.

    def add(self, sku: str, stock: int | None = 0, price: str = "10.00", parent: Product | None = None, **more: Any) -> Product:
        with self.lock:
            product = Product(next(self.ids), sku, stock, price, parent, **more)
            self.products[product.id] = product
            if parent:
                parent.variations.append(product)
                parent.price = ""
            return product

    def place(self, *lines: tuple[Product, int], status: str = "processing", shipping: str = "0", fee: str = "0",
              coupon_percent: int = 0, age: int = 0, is_late: bool = False) -> Order:
        with self.lock:
            then = int(time.time()) - age
            items = [Line(next(self.ids), product, units, round(Decimal(product.price) * units * (100 - coupon_percent) / 100, 2))
                     for product, units in lines]
            order = Order(next(self.ids), then, then, items, Decimal(shipping), Decimal(fee), is_late=is_late)
            self.orders[order.id] = order
            self.set_status(order, status, then)
            return order

    def set_status(self, order: Order, status: str, when: int | None = None) -> None:
        with self.lock:
            order.status, order.modified = status, when or int(time.time())
            if status in ("processing", "completed"):
                order.paid = order.paid or order.modified
            if status == "completed":
                order.completed = order.modified
            for line in order.lines:
                keeper = line.product.keeper
                if keeper and status in ("on-hold", "processing", "completed") and "_reduced_stock" not in line.notes:
                    keeper.stock -= line.quantity
                    line.notes["_reduced_stock"] = line.quantity
                elif keeper and status in ("pending", "cancelled", "failed"):
                    keeper.stock += line.notes.pop("_reduced_stock", 0)

    def edit(self, order: Order, product: Product, quantity: int) -> None:
        """Changes a line as the order's page does, which adjusts stock, but doesn't date the change."""
        with self.lock:
            line = next(line for line in order.lines if line.product is product)
            if "_reduced_stock" in line.notes:
                product.keeper.stock -= quantity - line.quantity
                line.notes["_reduced_stock"] += quantity - line.quantity
            line.amount, line.quantity = line.amount / line.quantity * quantity, quantity

    def refund(self, order: Order, *lines: tuple[Product, int], extra: str = "0", restock: bool = True) -> None:
        with self.lock:
            items = []
            for product, units in lines:
                line = next(line for line in order.lines if line.product is product)
                items.append(Line(next(self.ids), product, -units, -line.amount / line.quantity * units, {"_refunded_item_id": line.id}))
                if restock and line.notes.get("_reduced_stock"):
                    product.keeper.stock += units
                    line.notes["_reduced_stock"] -= units
            order.modified = int(time.time())
            order.refunds.insert(0, Refund(next(self.ids), order.modified, Decimal(extra) - sum(one.amount for one in items), items))
            if sum(refund.amount for refund in order.refunds) == order.total:
                self.set_status(order, "refunded")

    def intercept(self, pattern: str, interceptor: Callable[[Callable[[], Answer]], Answer | None]) -> None:
        """Hands the next request that matches, such as `POST products/batch`, to a function.

        The function may call its argument to carry the request out. If it returns None, the connection is closed without an answer.
        """
        with self.lock:
            self.interceptors.append((pattern, interceptor))

    # The API.

    def answer(self, method: str, target: str, headers: str, body: bytes) -> Answer | None:
        parts = urlsplit(target)
        route, query = parts.path.removeprefix("/wp-json/wc/v3/"), dict(parse_qsl(parts.query))

        def carry_out() -> Answer:
            if route == parts.path:
                return 404, {}, "<html><body>Nothing here</body></html>"
            try:
                self.authenticate(method, parts.path, query)
                return self.route(f"{method} {route}", query, json.loads(body or "null"))
            except Refusal as refusal:
                return refusal.status, {}, refusal.json

        with self.lock:
            self.requests.append((time.monotonic(), f"{method} {route}"))
            self.transcript += f"{target}\n{headers}"
            if self.outage:
                return self.outage
            for index, (pattern, interceptor) in enumerate(self.interceptors):
                if re.fullmatch(pattern, f"{method} {route}"):
                    del self.interceptors[index]
                    return interceptor(carry_out)
            return carry_out()

    def authenticate(self, method: str, path: str, query: dict[str, str]) -> None:
        signed = "&".join(f"{name}={quote(value, safe='')}" for name, value in sorted(query.items()) if name != "oauth_signature")
        text = "&".join(quote(part, safe="") for part in (method, self.url + path, signed))
        signature = base64.b64encode(hmac.digest(f"{SECRET}&".encode(), text.encode(), "sha256")).decode()
        if query.get("oauth_consumer_key") != KEY or query.get("oauth_signature") != signature:
            problem = "The signature does not match."
        elif query["oauth_nonce"] in self.nonces or abs(int(query["oauth_timestamp"]) - time.time()) > 15 * 60:
            problem = "The request is a replay."
        elif method != "GET" and not self.may_write:
            problem = "The key may only read."
        else:
            return self.nonces.add(query["oauth_nonce"])
        raise Refusal(401, "woocommerce_rest_authentication_error", problem)

    def route(self, request: str, query: dict[str, str], body: Any) -> Answer:
        places = int(query.get("dp", 2))
        match re.split("[ /]", request):
            case "GET", "orders":
                return self.page([self.order_json(order, places) for order in self.listed_orders(query)], query)
            case "GET", "orders", number:
                return 200, {}, self.order_json(self.order(number), places)
            case "POST", "orders", number:
                order = self.order(number)
                order.reported.append(body["status"])
                self.set_status(order, body["status"])
                return 200, {}, self.order_json(order, places)
            case "GET", "orders", number, "refunds":
                return self.page([{"id": one.id, "date_created_gmt": date_text(one.created),
                                   "line_items": [self.line_json(line, places) for line in one.lines]}
                                  for one in self.order(number).refunds], query)
            case "GET", "products":
                # Only a search by SKU finds variations here, and it ignores case.
                skus = {sku.lower() for sku in [query["sku"], *query["sku"].split(",")]} if "sku" in query else None
                found = [one for one in self.products.values() if (one.sku.lower() in skus if skus else not one.parent)]
                return self.page([self.product_json(one) for one in found], query)
            case "GET", "products", parent, "variations":
                return self.page([self.variation_json(one) for one in self.products.values()
                                  if one.parent and one.parent.id == int(parent)], query)
            case "POST", "products", *parent, "batch":
                if len(body["update"]) > 100:
                    raise Refusal(413, "woocommerce_rest_request_entity_too_large", "A batch has at most 100 entries.")
                return 200, {}, {"update": [self.update(one, bool(parent)) for one in body["update"]]} if body["update"] else []
            case "GET", "settings", _, name:
                return 200, {}, {"value": self.settings[name]}
            case "GET", "reports", "orders", "totals":
                return 200, {}, [{"slug": slug, "total": sum(order.status == slug for order in self.orders.values())}
                                 for slug in self.statuses]
        raise Refusal(404, "rest_no_route", "No such route.")

    @staticmethod
    def page(rows: list[JSON], query: dict[str, str]) -> Answer:
        size, offset = int(query.get("per_page", 10)), int(query.get("offset", 0))
        if size > 100:
            raise Refusal(400, "rest_invalid_param", "Invalid parameter: per_page")
        rows = sorted((row for row in rows if "include" not in query or str(row["id"]) in query["include"].split(",")),
                      key=lambda row: row["id"], reverse=query.get("order") != "asc")
        shown = [{name: value for name, value in row.items() if "_fields" not in query or name in query["_fields"].split(",")}
                 for row in rows[offset:offset + size]]
        return 200, {"X-WP-Total": str(len(rows) if shown else 0)}, shown

    def order(self, number: str) -> Order:
        if int(number) not in self.orders:
            raise Refusal(404, "woocommerce_rest_shop_order_invalid_id", "Invalid ID.")
        return self.orders[int(number)]

    def listed_orders(self, query: dict[str, str]) -> list[Order]:
        statuses = query.get("status", "any").split(",")
        if not set(statuses) <= {"any", "trash", *self.statuses}:
            raise Refusal(400, "rest_invalid_param", "Invalid parameter: status")
        # `any` leaves out the trash, even if that is named too.
        statuses = [one for one in self.statuses if one != "checkout-draft"] if "any" in statuses else statuses
        shift = 0 if query.get("dates_are_gmt") == "true" and not self.is_old else SECONDS_FROM_GMT
        created = filter_time(query["after"]) - shift if "after" in query else 0
        modified = filter_time(query["modified_after"]) - shift if "modified_after" in query and not self.is_old else 0
        return [order for order in self.orders.values()
                if order.status in statuses and order.created > created and order.modified > modified and not order.is_late]

    def update(self, change: JSON, is_variation: bool) -> JSON:
        product = self.products.get(change["id"])
        if not product or is_variation != bool(product.parent):
            return {"id": change["id"], "error": Refusal(400, "woocommerce_rest_product_invalid_id", "Invalid ID.").json}
        if product.lock:
            return {"id": product.id, "error": Refusal(400, "product_locked", product.lock).json}
        if product.stock is not None and {"stock_quantity", "inventory_delta"} & change.keys():
            product.stock = int(change.get("stock_quantity", product.stock + change.get("inventory_delta", 0)))
            self.written.append((product.id, product.stock))
        if not product.variations:
            product.price = change.get("regular_price", product.price)
        return self.variation_json(product) if is_variation else self.product_json(product)

    @staticmethod
    def variation_json(product: Product) -> JSON:
        keeper = product.keeper
        return {"id": product.id, "sku": product.shown_sku, "regular_price": product.price, "virtual": product.is_virtual,
                "manage_stock": "parent" if keeper and keeper is not product else bool(keeper), "stock_quantity": keeper and keeper.stock}

    def product_json(self, product: Product) -> JSON:
        return self.variation_json(product) | {
            "type": "variation" if product.parent else "variable" if product.variations else "simple",
            "parent_id": product.parent.id if product.parent else 0, "variations": [one.id for one in product.variations]}

    def line_json(self, line: Line, places: int) -> JSON:
        product, exists = line.product, line.product.id in self.products
        return {"id": line.id, "product_id": (product.parent or product).id if exists else 0,
                "variation_id": product.id if product.parent and exists else 0, "sku": product.shown_sku if exists else None,
                "quantity": line.quantity, **money("total", "total_tax", line.amount, places),
                "meta_data": [{"key": "gift", "value": {"wrap": True}},
                              *({"key": key, "value": str(value)} for key, value in line.notes.items())]}

    def order_json(self, order: Order, places: int) -> JSON:
        address = {"first_name": "Inês", "last_name": "Sá", "company": "", "address_1": "Rua Direita 1", "address_2": "", "city": "Porto",
                   "state": "", "postcode": "4000-001", "country": "PT"}
        # The refunds go into the trash with their order.
        refunds = [] if order.status == "trash" else order.refunds
        return {"id": order.id, "status": order.status, "currency": self.settings["woocommerce_currency"],
                "date_created": date_text(order.created + SECONDS_FROM_GMT),
                **{f"date_{name}_gmt": date_text(getattr(order, name)) for name in ("created", "modified", "paid", "completed")},
                "total": f"{order.total:.{places}f}", **money("shipping_total", "shipping_tax", order.shipping, places),
                "line_items": [self.line_json(line, places) for line in order.lines], "shipping_lines": [{"method_id": "flat_rate"}],
                "refunds": [{"id": one.id, "total": f"-{one.amount:.{places}f}"} for one in refunds],
                "billing": address | {"email": "ines@example.com", "phone": ""}, "shipping": address}


class Handler(BaseHTTPRequestHandler):
    def handle_request(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if not (answer := self.server.shop.answer(self.command, self.path, str(self.headers), body)):
            return
        status, headers, content = answer
        is_page = isinstance(content, str)
        data = (content if is_page else json.dumps(content)).encode()
        with contextlib.suppress(OSError):
            self.send_response(status)
            self.send_header("Content-Type", "text/html" if is_page else "application/json")
            self.send_header("Content-Length", str(len(data)))
            for name, value in headers.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(data)

    do_GET = do_POST = handle_request

    def log_message(self, *arguments: Any) -> None:
        pass
