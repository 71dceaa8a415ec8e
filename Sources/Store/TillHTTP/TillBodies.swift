import AgentCore
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface
import Shapes

/// Writes the responses of the till's API as JSON.
extension ByteBuffer {
    mutating func writeTakings(_ takings: Takings) {
        func write(_ body: inout ByteBuffer, _ sum: Takings.Sum) {
            body.writeText("{\"label\":", sum.label.text)
            body.writeText(",\"currency\":", sum.currency)
            body.writeNumber("amount", sum.amount)
            body.writeStaticString("}")
        }
        writeList("{\"taken\":", takings.taken) { write(&$0, $1) }
        writeList(",\"refunded\":", takings.refunded) { write(&$0, $1) }
        writeList(",\"discounts\":", takings.discounts) { write(&$0, $1) }
        writeNumber("sales", takings.sales)
        writeNumber("returns", takings.returns)
        writeNumber("overdrawnUnits", takings.overdrawnUnits)
        writeStaticString("}")
    }

    mutating func writeCounted(
        _ open: OpenCountLine,
        _ stock: AgentStock?,
        _ measures: MeasureDirectory
    ) {
        let line = open.total
        writeSKU("{\"sku\":", line.sku, measures)
        writeText(",\"title\":", stock?.item.title)
        if let item = stock?.item {
            for field in item.presentFields where field.name == "options" { write(field, of: item) }
        }
        writeNumber("counted", line.counted)
        writeNumber("book", line.book)
        writeNumber("onHand", stock?.onHand ?? 0)
        if let damage = open.damage {
            writeNumber("damaged", damage.counted)
            writeNumber("bookDamaged", damage.book)
        } else {
            writeStaticString(",\"damaged\":null,\"bookDamaged\":null")
        }
        writeNumber("unavailable", stock?.unavailable ?? 0)
        writeStaticString("}")
    }

    /// Writes an item with its stock at the store, including the allotment that may be sold offline.
    mutating func writeTillStock(_ stock: AgentStock, units: Quantity = 1) {
        writeText("{\"sku\":", stock.item.sku.text)
        writeText(",\"title\":", stock.item.title)
        writeStaticString(",\"state\":")
        writeStaticString(stock.item.state == .active ? "\"ACTIVE\"" : "\"ARCHIVED\"")
        writeStaticString(",\"price\":")
        writePrice(stock.price)
        for field in stock.item.presentFields where field.isLater { write(field, of: stock.item) }
        writeNumber("onHand", stock.onHand)
        writeNumber("unavailable", stock.unavailable)
        writeNumber("reserved", stock.reserved)
        writeNumber("incoming", stock.incoming)
        writeNumber("allotted", stock.usableAllotment)
        if stock.corrections != 0 { writeNumber("corrections", stock.corrections) }
        // `units` is above 1 if the item was looked up by the barcode of a case.
        if units > 1 { writeNumber("units", units) }
        if !stock.variants.isEmpty {
            writeList(",\"variants\":", stock.variants) { $0.writeTillStock($1) }
        }
        writeStaticString("}")
    }

    /// Writes the agent's status; `role` is the caller's, and `now` is the time by the agent's own clock.
    mutating func writeTillStatus(
        _ status: AgentStatus,
        policy: AgentSettings.CutOffPolicy,
        role: NamedRole?,
        now: LogTime,
        units: Quantity? = nil
    ) {
        let head = status.head
        writeText("{\"location\":", head.location.text)
        if let shop = status.shop {
            writeText(",\"name\":", shop.name)
            writeNumber("quantityBound", Int64(shop.quantityBound))
            if !shop.timeZone.isEmpty { writeText(",\"timeZone\":", shop.timeZone) }
        }
        writeText(",\"state\":", status.word)
        writeText(",\"reason\":", status.trouble?.reason)
        writeText(",\"detail\":", status.detail)
        writeText(",\"policy\":", policy == .block ? "BLOCK" : "OVERDRAW")
        if let role { writeText(",\"role\":", "\(role)") }
        writeText(",\"instance\":", head.instance.text)
        writeNumber("epoch", Int64(head.epoch))
        writeText(",\"time\":", now.rfc3339)
        writeText(",\"cutOffSince\":", status.cutOffSince?.rfc3339)
        writeText(",\"cutOffBy\":", status.cutOffBy)
        writeNumber("outboxDepth", Int64(clamping: head.outboxDepth))
        writeNumber("outboxBytes", Int64(clamping: status.outboxBytes))
        writeText(",\"oldestUnacknowledged\":", status.oldestUnacknowledged?.rfc3339)
        writeNumber("sequence", Int64(clamping: head.sequence))
        writeNumber("acknowledged", Int64(clamping: head.acknowledged))
        writeNumber("position", Int64(clamping: head.mirror?.position.rawValue ?? 0))
        writeFlag(",\"copying\":", status.isSyncing)
        writeNumber("waiting", Int64(status.waiting))
        writeNumber("priceEdits", Int64(status.edits))
        writeCounts(status.counts)
        if let units { writeNumber("unitsAllotted", units) }
        writeStaticString("}")
    }

    /// Writes the agent's counters since it started.
    private mutating func writeCounts(_ counts: AgentCounts) {
        writeDecimal(",\"sinceStart\":{\"sales\":", counts.sales)
        writeNumber("facts", Int64(clamping: counts.facts))
        writeNumber("refused", Int64(clamping: counts.refused))
        writeNumber("overdrawnUnits", Int64(clamping: counts.overdrawnUnits))
        writeNumber("conflicts", Int64(clamping: counts.conflicts))
        writeNumber("quarantined", Int64(clamping: counts.quarantined))
        writeNumber("redials", Int64(clamping: counts.redials))
        writeNumber("copies", Int64(clamping: counts.resyncs))
        writeNumber("priceEditsRefused", Int64(clamping: counts.editsRefused))
        writeNumber("grants", Int64(clamping: counts.grants))
        writeStaticString("}")
    }
}

extension PurchaseOrder {
    /// The order with a node's member names, but only what a store needs to receive it.
    static let expectedShape = Shape<Self> {
        shape.only(["order", "supplierName", "state", "expected", "note", "invoices"]).properties
        Property("lines", .list(of: .object(expectedLine))) { order in
            order.lines.map { ($0, order.receivable($0)) }
        }
    }

    private static let expectedLine = Shape<(PurchaseOrderLine, Quantity)>(measure: \.0.measure) {
        PurchaseOrderLine.shape
            .only([
                "sku", "unit", "decimals", "ordered", "invoiced", "received", "rejected", "open",
            ])
            .of { $0.0 }
        Property("receivable", .units) { $0.1 }
    }
}

extension AgentUnavailability {
    /// The upper-case name of the reason why the agent is frozen, or nil if it isn't frozen.
    var reason: String? {
        guard case .frozen(let reason) = self else { return nil }
        return switch reason {
        case .oldCopy: "OLD_COPY"
        case .forked: "FORKED"
        case .taken: "STORE_TAKEN"
        case .storeFrozen: "STORE_FROZEN"
        case .ledgerLost: "LEDGER_LOST"
        }
    }

    /// The HTTP error that a till receives.
    var problem: HTTPProblem {
        switch self {
        case .notReady:
            return HTTPProblem(
                .notReady,
                detail:
                    "the agent has no copy of the store's data yet; it must reach the cluster once before it can sell"
            )
        case .frozen(let frozen):
            var problem = HTTPProblem(.storeFrozen, detail: frozen.text)
            problem.members = ["state": .text(reason ?? "STORE_FROZEN")]
            return problem
        case .outboxFull: return HTTPProblem(.outboxFull)
        case .diskFull(let place):
            return HTTPProblem(
                .diskFull,
                detail:
                    "the disk that holds \(place) is full, so nothing was recorded; free some space and retry"
            )
        case .returnUndecided:
            return HTTPProblem(
                .outcomeUnknown,
                detail:
                    "the disk is full, and the ledger may have booked this return; "
                    + "free some space and retry with the same Idempotency-Key"
            )
        case .tooManyWaiting:
            return HTTPProblem(
                .overloaded,
                detail: "too many till requests are waiting for the cluster; retry shortly"
            )
        case .tooManyEdits:
            return HTTPProblem(
                .overloaded,
                detail:
                    "too many price changes are waiting to be sent; retry once the cluster is reachable"
            )
        }
    }
}

extension AgentHead.Frozen {
    /// An explanation in English, for people.
    fileprivate var text: String {
        switch self {
        case .oldCopy:
            "this database is an old copy: the ledger has facts from this store that it lacks"
        case .forked:
            "this database's facts differ from the ledger's: a second copy of it has been in use"
        case .taken: "another agent has taken over the store"
        case .storeFrozen:
            "the ledger has frozen the store, because two databases have sent facts for it"
        case .ledgerLost: "the ledger has lost facts that this database no longer has"
        }
    }
}
