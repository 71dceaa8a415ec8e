import Ledger

/// How many lines the long documents have that were lately made or changed.
///
/// A command of a few bytes works on all lines of the document that it names. To ask the state for them may cost as much as
/// the command, so they are learnt from answers. One that is missing here counts as short until its next change.
struct LongDocuments {
    static let linesMin = 64
    /// So many are kept at least, and twice as many at most.
    static let kept = 16_384

    private var newer: [Document.Name: Int] = [:]
    private var older: [Document.Name: Int] = [:]

    mutating func note(_ outcome: Outcome) {
        switch outcome {
        case .reservation(let it): note(.reservation(it.id), lines: it.lines.count)
        case .sale(let it): note(.sale(it.id), lines: it.lines.count)
        case .transfer(let it): note(.transfer(it.id), lines: it.lines.count)
        case .batch(let outcomes): for outcome in outcomes { note(outcome) }
        default: break
        }
    }

    /// Of all together.
    func lines(of names: [Document.Name]) -> Int {
        names.reduce(0) { $0 + (newer[$1] ?? older[$1] ?? 0) }
    }

    private mutating func note(_ name: @autoclosure () -> Document.Name, lines: Int) {
        guard lines >= Self.linesMin else { return }
        if newer.count == Self.kept { (older, newer) = (newer, [:]) }
        newer[name()] = lines
    }
}
