package import JSON

/// The number of an import's lines with each outcome.
package struct ImportTally: Equatable, Sendable {
    private(set) var imported = 0
    private(set) var alreadyThere = 0
    private(set) var skipped = 0
    private(set) var refusedByReason: [String: Int] = [:]
    package private(set) var unanswered = 0
    /// The error of the first line that got no answer.
    private(set) var unansweredReason: String?

    package init() {}

    package mutating func count(_ outcome: EntryOutcome, rows: Int = 1) {
        switch outcome {
        case .imported: imported += rows
        case .alreadyThere: alreadyThere += rows
        case .skipped: skipped += rows
        case .refused(let rejection): refusedByReason[rejection.reason, default: 0] += rows
        case .unanswered(let reason):
            unanswered += rows
            if unansweredReason == nil { unansweredReason = reason }
        }
    }

    var refused: Int { refusedByReason.values.reduce(0, +) }

    /// A note for the user about lines that were already imported, or nil if there are none.
    package var alreadyThereNote: String? {
        guard alreadyThere > 0 else { return nil }
        let (lines, document, them) =
            alreadyThere == 1
            ? ("1 line was", "its", "it") : ("\(alreadyThere) lines were", "their", "them")
        return """
            \(lines) already up to date, or imported before under \(document) document; use --import-id NAME to \
            import \(them) as a new delivery.
            """
    }

    /// The total number of lines, whatever their outcome.
    package var total: Int { imported + alreadyThere + skipped + refused + unanswered }

    /// The number of refused lines for each reason, sorted by reason.
    var reasons: [(reason: String, count: Int)] {
        refusedByReason.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
}

extension ImportTally {
    /// Returns the totals as JSON.
    ///
    /// `read` is the number of lines that the file reader counted independently.
    package func json(read: Int) -> JSONValue {
        [
            "read": .integer(Int64(read)),
            "imported": .integer(Int64(imported)),
            "alreadyThere": .integer(Int64(alreadyThere)),
            "passedOver": .integer(Int64(skipped)),
            "refused": .integer(Int64(refused)),
            "refusedByReason": .object(
                reasons.map { .init(name: $0.reason, value: .integer(Int64($0.count))) }
            ),
            "unanswered": .integer(Int64(unanswered)),
        ]
    }
}
