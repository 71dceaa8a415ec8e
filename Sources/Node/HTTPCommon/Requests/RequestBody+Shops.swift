package import JSON
package import Ledger
import LedgerAPI
import Shapes

/// The writes that a store can send either to its agent or to any node.
///
/// An agent knows its own location and stock. A node needs the location, and a count's book values, in the body.
extension RequestBody<Command> {
    package static let sale = Self("SaleRequest") { body in
        let lines = body.stockLines()
        let sale: SaleID? = body.identifier(ifAny: "sale")
        return .sell(Sell(lines: lines, document: body.document(), sale: sale))
    }

    package static let receipt = Self("ReceiptRequest") { body in
        let lines = body.stockLines()
        let cost = OpenAPI.ref("Price") + ["description": "The total cost of the line's units."]
        let costs = body.lines().map { $0.price(ifAny: "cost", cost) }
        return .receive(
            Receive(lines: lines, document: body.document(), really: body.really(), costs: costs)
        )
    }

    package static let damage = Self("StockRequest") { body in
        .markUnavailable(
            MarkUnavailable(
                lines: body.stockLines(),
                reason: body.reason(),
                document: body.document()
            )
        )
    }

    package static let writeOff = Self(damage.name) { body in
        .writeOff(
            WriteOff(lines: body.stockLines(), reason: body.reason(), document: body.document())
        )
    }

    package static let adjustment = Self("AdjustmentRequest") { body in
        let about: JSONValue = ["description": "The change in units; negative for missing stock."]
        return .adjust(
            Adjust(
                lines: body.stockLines(quantity: OpenAPI.int64 + about),
                reason: body.reason(),
                document: body.document(),
                really: body.really()
            )
        )
    }

    package static let returnGoods = Self("ReturnRequest") { body in
        let location = body.location()
        let lines = body.lines().map { line in
            let item = line.itemLine()
            let soldAt: LocationID = line.identifier(ifAny: "soldAt") ?? location
            return ReturnLine(
                sku: item.sku,
                soldAt: soldAt,
                quantity: item.quantity,
                location: location
            )
        }
        let disposition: ReturnGoods.Disposition? = body.choice(
            ifAny: "disposition",
            ["RESTOCK": .restock, "DAMAGED": .damaged]
        )
        let refund = body.store == nil ? body.object(ifAny: "refund", OpenAPI.ref("Payment")) : nil
        let sale: SaleID? = body.identifier(ifAny: "sale")
        let order: ReservationID? = body.identifier(ifAny: "reservation")
        body.check(
            (sale == nil) != (order == nil),
            "sale",
            "or reservation is required, and not both"
        )
        let about = "The hand-over was a mistake, so the units are reserved for the order again."
        return .returnGoods(
            ReturnGoods(
                origin: order.map { .reservation($0) } ?? .sale(sale ?? SaleID(unchecked: "-")),
                lines: lines,
                disposition: disposition ?? .restock,
                reason: body.reason(),
                document: body.document(),
                returnID: body.identifier(ifAny: "returnId"),
                refund: refund.map { $0.payment(receipt: $0.identifier("receipt")) },
                voids: body.store == nil && body.flag("voids", about)
            )
        )
    }

    package static let count = Self("CountRequest") { body in
        let location = body.location()
        let lines = body.lines().map { line in
            CountLine(
                sku: line.identifier("sku"),
                location: location,
                counted: line.integer("counted"),
                book: body.store == nil ? line.integer("book") : line.integer(ifAny: "book") ?? 0
            )
        }
        return .count(Count(lines: lines, document: body.document(), really: body.really()))
    }

    /// `price` is required, and `null` removes the store's own price.
    package static let price = Self("PriceRequest") { body in
        body.require("price", isGiven: body.has("price"))
        return .setOffer(
            SetOffer(
                sku: body.identifier("sku"),
                location: body.location(),
                price: body.price(ifAny: "price"),
                fields: .price,
                expectedVersion: body.store == nil ? body.expectedVersion() : nil
            )
        )
    }

    /// Without lines, a pickup hands over everything that is open, at any location.
    package static let pickUp = Self("PickUpRequest") { body in
        let location: LocationID? = body.store ?? body.identifier(ifAny: "location")
        let items = body.lines(isOptional: true).map { $0.itemLine() }
        body.check(!items.isEmpty || !body.has("location"), "lines", "are required with a location")
        body.check(items.isEmpty || location != nil, "location", "is required")
        let lines = location.map { items.stockLines(at: $0) } ?? []
        return .fulfill(
            Fulfill(
                reservation: body.subject(),
                lines: lines,
                releasesRest: body.flag("releasesRest")
            )
        )
    }

    /// Only a node creates transfers, because an agent knows no other locations.
    package static let transfer = Self("TransferRequest") { body in
        .createTransfer(
            CreateTransfer(
                transfer: body.identifier("transfer"),
                from: body.identifier("from"),
                to: body.identifier("to"),
                lines: body.lines().map { $0.itemLine() },
                document: body.document()
            )
        )
    }

    package static let shipment = Self("ShipmentRequest") { body in
        let lines = body.lines(isOptional: true).map { $0.itemLine() }
        return .shipTransfer(
            ShipTransfer(transfer: body.subject(), lines: lines, document: body.document())
        )
    }

    package static let arrival = Self("ArrivalRequest") { body in
        let lines = body.lines(isOptional: true).map { line in
            ArrivalLine(
                sku: line.identifier("sku"),
                ok: line.integer("ok"),
                rejected: line.integer(ifAny: "rejected") ?? 0,
                lost: line.integer(ifAny: "lost") ?? 0
            )
        }
        return .receiveTransfer(
            ReceiveTransfer(transfer: body.subject(), lines: lines, document: body.document())
        )
    }

    package static let delivery = Self("DeliveryRequest") { body in
        let location = body.location()
        let lines = body.deliveryLines(orElse: "receive everything that is open")
        return .receivePurchase(
            ReceivePurchase(
                order: body.purchaseOrder(),
                location: location,
                lines: lines,
                closes: body.flag("closes")
            )
        )
    }
}

extension BodyMembers {
    package func lines(isOptional: Bool = false) -> [BodyMembers] {
        let lines = objects(ifAny: "lines", Self.nonEmptyList)
        if !isOptional { require("lines", isGiven: lines != nil) }
        let counts = (isOptional ? 0 : 1)...LedgerLimits.factLinesMax
        check(counts.contains(lines?.count ?? 0), "lines", "must be 1 to \(counts.upperBound)")
        return lines ?? []
    }

    /// Parses the lines of a delivery; `effect` says what the command does without any.
    package func deliveryLines(orElse effect: String) -> [DeliveryLine] {
        let lines = objects(ifAny: "lines")?.map { line in
            DeliveryLine(
                sku: line.identifier("sku"),
                ok: line.integer("ok"),
                rejected: line.integer(ifAny: "rejected") ?? 0
            )
        }
        // The command reads an empty list as "everything", which a client with an empty selection doesn't mean.
        check(lines?.isEmpty != true, "lines", "must not be empty; omit it to \(effect)")
        return lines ?? []
    }

    package func reason() -> Reference? { identifier(ifAny: "reason") }
    package func document() -> Reference? {
        parsed(ifAny: "document", OpenAPI.identifier(Reference.self), Reference.rule.words) {
            Reference(Reference.documentText($0))
        }
    }

    /// Returns the purchase order that the request's path names.
    package func purchaseOrder() -> PurchaseOrderID {
        subject { PurchaseOrderID($0) } ?? PurchaseOrderID(number: 0)
    }

    fileprivate func location() -> LocationID { store ?? identifier("location") }

    fileprivate func really() -> Bool {
        flag("really", "Confirms quantities that exceed the location's `quantityBound`.")
    }

    fileprivate func itemLine(quantity schema: JSONValue = OpenAPI.fromOne) -> ItemLine {
        ItemLine(sku: identifier("sku"), quantity: integer("quantity", schema))
    }

    /// Parses the location, and lines of the form `{"sku":…,"quantity":…}`.
    package func stockLines(quantity schema: JSONValue = OpenAPI.fromOne) -> [StockLine] {
        let location = location()
        return lines().map { $0.itemLine(quantity: schema) }.stockLines(at: location)
    }
}

extension [ItemLine] {
    fileprivate func stockLines(at location: LocationID) -> [StockLine] {
        map { StockLine(sku: $0.sku, location: location, quantity: $0.quantity) }
    }
}
