/// The set of features that a node must support to apply a log entry; each version adds to the previous one.
///
/// An entry that needs a newer version is written only once all members are known to support it. From then on, nodes
/// without that support can't join. The versions below ``oldestWritten`` only select the rules for old entries.
public enum FeatureVersion: UInt8, Comparable, CaseIterable, Sendable {
    /// The original set of commands and fields.
    case first = 0
    /// Allows spaces and accented letters in SKUs.
    case articleNames = 1
    /// Adds access grants and roles.
    case access = 2
    case barcodes = 3
    case images = 4
    /// Adds payments, barcodes of cases, quantity bounds and order recipients.
    case shops = 5
    /// Adds the retirement of old, closed documents.
    case retention = 6
    /// Records movements for the unchanged lines of a hold that replaces another.
    case keptLines = 7
    /// Expires overdue holds in small batches.
    case pacedExpiry = 8
    /// The rules of 0.3.0: recalls of allotments, orders' prices, payments and refunds, recipients that can be erased,
    /// measured items, variants, purchasing and cost.
    case thirdRelease = 9
    /// The rules of 0.4.0, and all numbered fields.
    case fourthRelease = 10

    /// The newest feature version that this release supports.
    public static let newest = allCases[allCases.count - 1]

    /// The oldest feature version at which a node takes writes.
    public static let oldestWritten = thirdRelease

    /// Converts the version in a cluster's membership; a node halts before it applies one that it doesn't know.
    public init(active number: UInt8) { self = Self(rawValue: number) ?? .newest }

    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

extension Command {
    /// Whether the command replaces a hold, the only case in which ``Request/movesUnchangedLines`` matters.
    package var replacesHold: Bool {
        switch self {
        case .reserve(let command): command.replaces != nil
        case .batch(let batch): batch.commands.contains(where: \.replacesHold)
        default: false
        }
    }
}
