package import JSON

/// What became of an import's lines, counted.
package struct ImportTally: Equatable, Sendable {
    private(set) var imported = 0
    private(set) var alreadyThere = 0
    private(set) var skipped = 0
    private(set) var refusedByReason: [String: Int] = [:]
    package private(set) var unanswered = 0
    /// Why nobody answered.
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

    /// What is said of lines that came in before.
    package var alreadyThereNote: String? {
        guard alreadyThere > 0 else { return nil }
        let (lines, document, them) =
            alreadyThere == 1
            ? ("1 line says", "its", "it") : ("\(alreadyThere) lines say", "their", "them")
        return "\(lines) what is there already, or came in before under \(document) document; "
            + "--import-id NAME makes \(them) another delivery."
    }

    /// Every line that was counted.
    package var total: Int { imported + alreadyThere + skipped + refused + unanswered }

    /// The reasons by name.
    var reasons: [(reason: String, count: Int)] {
        refusedByReason.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
}

extension ImportTally {
    /// The books as JSON; `read` is what the reader has counted on its own.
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
