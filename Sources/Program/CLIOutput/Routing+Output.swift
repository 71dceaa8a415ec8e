import JSON
package import Ledger
import LedgerAPI
import Shapes

/// Output for requests, moves and missing goods, which ordinary orders don't have.
extension Reservation {
    /// Whether the order may not be filled; only a lookup says so, but missing units show in any answer.
    var isKnownAtRisk: Bool { isAtRisk || !missingUnits.isEmpty }

    func routingJSON(_ measures: Measures) -> JSONValue {
        var json: JSONValue = isKnownAtRisk ? ["atRisk": .bool(true)] : [:]
        if let routing {
            json += ["routing": OrderRouting.shape.json(routing, .commandLine(measures))]
        }
        return json
    }

    /// Sentences that say what the order waits for, and what a person can do about it.
    package var advice: [String] {
        guard isOpen else {
            return routing?.lastStep == .declined
                ? ["The request was declined: its store lacked the goods or stayed offline."] : []
        }
        var sentences = wait.map(advice) ?? []
        if state == .held, lines.contains(where: { $0.waiting > 0 }) {
            sentences.append(
                "The waiting units are not promised, because their store is offline. Confirming the hold requests them."
            )
        }
        if let store = routing?.pickUp, wait == nil {
            sentences.append(
                """
                The customer collects this order at \(store). When its goods have arrived there, run: estoque order \
                move \(argument) --to \(store) --with-goods
                """
            )
        }
        if isKnownAtRisk {
            let cause =
                missingUnits.isEmpty
                ? "its location has promised more than it has" : "some of its goods were not found"
            sentences.append(
                """
                This order is at risk, because \(cause). Cancel it, or run: estoque order move \(argument) --to \
                LOCATION
                """
            )
        }
        return sentences
    }

    private func advice(_ wait: OrderWait) -> [String] {
        let stores = wait.stores.map(\.text).joined(separator: " and ")
        let decide = "run: estoque order decide \(argument)"
        guard wait.kind == .request else {
            let change = wait.destination.map { "move to \($0)" } ?? "cancellation"
            return [
                """
                The \(change) has not taken effect yet: it waits for \(stores), where a till may be handing the \
                goods over. A connected store answers in a moment.
                """,
                "To go ahead without the answer, at the risk of a conflict, \(decide)",
            ]
        }
        let standing =
            state == .confirmed
            ? "The order stays confirmed."
            : isPromised
                ? "The backing promises the goods in any case." : "Nothing is promised yet."
        return [
            "The waiting units are requested from \(stores). \(standing)",
            "To decide now without the answer, \(decide)",
        ]
    }

    /// The reservation's id as a shell's argument; unlike a number, it never names several orders.
    private var argument: String {
        let isPlain = id.text.allSatisfy { $0.isLetter || $0.isNumber || "-_.:".contains($0) }
        return isPlain ? id.text : "'\(id.text.replacing("'", with: #"'\''"#))'"
    }
}

extension Table {
    /// Returns the tables that show an order's routing, and the units that its wait concerns.
    static func routing(of order: Reservation, _ measures: Measures) -> [Table] {
        guard let routing = order.routing else { return [] }
        let names = { (locations: [LocationID]) in locations.map(\.text).joined(separator: " ") }
        let facts: [(title: String, text: String?)] = [
            ("LAST STEP", routing.lastStep.word),
            ("WAITS FOR", routing.wait.map { names($0.stores) }),
            ("DECIDE BY", routing.wait?.decideBy?.text),
            ("PROMISED BY", routing.promisedBy?.text),
            ("PICK-UP AT", routing.pickUp?.text),
            ("NOT FOUND AT", routing.notFoundAt.isEmpty ? nil : names(routing.notFoundAt)),
        ]
        let columns: [Column<Reservation>] = facts.compactMap { fact in
            fact.text.map { text in .left(fact.title) { _ in Cell(text) } }
        }
        let summary = Table(of: [order], columns: columns)
        guard let wait = routing.wait else { return [summary] }
        let change = wait.destination.map { "to move to \($0)" } ?? "to cancel"
        let rows: [(what: String, units: StockLine)] =
            wait.lines.map { (change, $0) } + wait.backing.map { ("backing", $0) }
        let units = Table(
            of: rows,
            .left("UNITS") { Cell($0.what) },
            .left("SKU") { Cell($0.units.sku.text) },
            .left("LOCATION") { Cell($0.units.location.text) },
            .right("QUANTITY") { measures[$0.units.sku].cell($0.units.quantity) }
        )
        return rows.isEmpty ? [summary] : [summary, units]
    }
}
