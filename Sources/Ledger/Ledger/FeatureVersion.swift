/// What a node must understand to read an entry: each level brings something that earlier programs don't know.
///
/// An entry above the first level is written once all members are known to understand it; from then on no node is
/// let in that doesn't.
public enum FeatureVersion: UInt8, Comparable, CaseIterable, Sendable {
    /// What the first release knew.
    case first = 0
    /// Article numbers with blanks and accents.
    case articleNames = 1
    /// Who may do what.
    case access = 2
    case barcodes = 3
    case images = 4
    /// Payments, codes of cases, bounds on quantities, and recipients of orders.
    case shops = 5
    /// What is over retires.
    case retention = 6
    /// Movements for the lines that a hold keeps of the one that it replaces.
    case keptLines = 7
    /// Entries that end holds by small portions.
    case pacedExpiry = 8
    /// The ledger knows which stores are connected, and recalls their allotments on demand.
    case storeLinks = 9

    /// The greatest that this program understands.
    public static let newest = allCases[allCases.count - 1]

    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// The name under which 0.2.0 published ``FeatureVersion``.
public typealias EntryLevel = FeatureVersion

extension Command {
    /// Whether ``Request/movesUnchangedLines`` makes a difference to it.
    package var replacesHold: Bool {
        switch self {
        case .reserve(let command): command.replaces != nil
        case .batch(let batch): batch.commands.contains(where: \.replacesHold)
        default: false
        }
    }

    /// Whether ``FeatureVersion/pacedExpiry`` may make a difference to what it leaves.
    package var reserves: Bool {
        switch self {
        case .reserve: true
        case .batch(let batch): batch.commands.contains(where: \.reserves)
        default: false
        }
    }
}

extension Fact {
    var featureVersion: FeatureVersion { payment == nil ? command.featureVersion : .shops }
}

extension SKU {
    var featureVersion: FeatureVersion { NameRule.plain.accepts(text) ? .first : .articleNames }
}
