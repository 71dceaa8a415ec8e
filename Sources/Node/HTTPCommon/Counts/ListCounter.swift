import Counting
package import JSON
package import Ledger
package import LedgerAPI
import Shapes

/// The blind count of a location's list, which a node and a store's agent serve alike.
///
/// 1. An attempt notes the stock on hand, and shows it to nobody.
/// 2. A large difference is booked only when two attempts in a row find it.
/// 3. A count is booked only if the stock hasn't moved since its attempt began. Nobody can tell whether the counter saw
///    the shelf before or after such a sale, and a guess would subtract it twice or not at all.
package protocol ListCounter {
    var location: LocationID { get }

    func today() async throws(HTTPProblem) -> CountList
    func measure(of sku: SKU) -> Measure
    /// Returns the item's stock with all sales that are known here.
    func level(of sku: SKU) async throws(HTTPProblem) -> StockLevel
    /// Books a count of one line, or returns false if the level no longer has the line's version.
    func book(_ count: Count, id: RequestID) async throws(HTTPProblem) -> Bool
}

/// The number that somebody found for an item of the list.
package struct ListCount: Sendable {
    package enum Result: String, CaseIterable {
        case booked = "BOOKED"
        case largeDifference = "LARGE_DIFFERENCE"
        case stockMoved = "STOCK_MOVED"
    }

    package var location: LocationID
    var sku: SKU
    var attempt: String
    var counted: Quantity

    package static let body = RequestBody<Self>("ListCountRequest") { body in
        let count = Self(
            location: body.store ?? body.identifier("location"),
            sku: body.identifier("sku"),
            attempt: body.text("attempt"),
            counted: body.integer("counted")
        )
        let limit = LedgerLimits.quantityMax
        body.check((0...limit).contains(count.counted), "counted", "must be 0 to \(limit)")
        return count
    }
}

extension ListCounter {
    package func listJSON() async throws(HTTPProblem) -> JSONValue {
        let list = try await today()
        return [
            "location": .string(location.text), "day": .string(list.day.description),
            "entries": .array(list.entries.map { CountList.Entry.shape.json($0, .http) }),
        ]
    }

    /// Begins an attempt at an item that today's list still wants counted.
    package func begin(_ sku: SKU) async throws(HTTPProblem) -> JSONValue {
        let list = try await today()
        guard let entry = list.entries.first(where: { $0.sku == sku && !$0.isCounted }) else {
            let detail =
                "item \(sku) is counted already, or is not on today's list; get the list again"
            throw HTTPProblem(.itemNotFound, detail: detail)
        }
        let document = CountListDocument(day: list.day, reason: entry.reason)
        let attempt = CountAttempt(document, at: try await level(of: sku))
        return ["attempt": .string(attempt.token(fingerprint(sku)))]
    }

    /// Books a count, or begins the next attempt.
    package func finish(_ count: ListCount, id: RequestID) async throws(HTTPProblem) -> JSONValue {
        guard let attempt = CountAttempt(token: count.attempt, fingerprint(count.sku)) else {
            throw HTTPProblem.invalid(
                "attempt",
                "is not an attempt at this item; begin another one"
            )
        }
        var result = ListCount.Result.largeDifference
        if CountTolerance(measure(of: count.sku))
            .accepts(
                count.counted,
                book: attempt.book,
                previousDifference: attempt.previousDifference
            )
        {
            let line = CountLine(
                sku: count.sku,
                location: location,
                counted: count.counted,
                book: attempt.book,
                bookVersion: attempt.version
            )
            // A quantity that is unusual for the location has been counted twice by now.
            let command = Count(lines: [line], document: attempt.document.reference, really: true)
            result = try await book(command, id: id) ? .booked : .stockMoved
        }
        guard result != .booked else {
            return ["result": .string(result.rawValue), "attempt": .null]
        }
        var next = CountAttempt(attempt.document, at: try await level(of: count.sku))
        next.previousDifference = count.counted - attempt.book
        if next.version != attempt.version { result = .stockMoved }
        return [
            "result": .string(result.rawValue),
            "attempt": .string(next.token(fingerprint(count.sku))),
        ]
    }

    private func fingerprint(_ sku: SKU) -> UInt64 {
        CountAttempt.fingerprint(sku, at: location, in: measure(of: sku))
    }
}
