/// What a node must understand to read an entry: each level brings something that earlier programs don't know.
///
/// An entry above the first level is written once all members are known to understand it; from then on no node is
/// let in that doesn't.
public enum EntryLevel: UInt8, Comparable, CaseIterable, Sendable {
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

extension Request {
    /// What a node must understand to read it.
    public var level: EntryLevel {
        if skipsRecall { return .storeLinks }
        if movesKeptLines { return .keptLines }
        return copies.isEmpty ? command.level : .retention
    }
}

extension Command {
    /// Whether ``Request/movesKeptLines`` makes a difference to it.
    package var replacesHold: Bool {
        switch self {
        case .reserve(let command): command.replaces != nil
        case .batch(let batch): batch.commands.contains(where: \.replacesHold)
        default: false
        }
    }

    /// Whether ``EntryLevel/pacedExpiry`` may make a difference to what it leaves.
    package var reserves: Bool {
        switch self {
        case .reserve: true
        case .batch(let batch): batch.commands.contains(where: \.reserves)
        default: false
        }
    }

    fileprivate var level: EntryLevel {
        var ofNames: EntryLevel { namesArticlesFreely ? .articleNames : .first }
        return switch self {
        case .setAccess: .access
        case .setRetention: .retention
        case .disconnectStore: .storeLinks
        case .confirm(let command) where command.recipient != nil: .shops
        case .upsertItem(let edit): edit.addsCodes ? .shops : max(edit.level, ofNames)
        case .upsertLocation(let edit): edit.level
        case .batch(let batch): batch.commands.map(\.level).max() ?? .first
        case .submitFacts(let command): command.facts.lazy.map(\.level).max() ?? .first
        case .replayFact(let command): command.fact?.level ?? .first
        default: isMeant == true ? .shops : ofNames
        }
    }

    /// Whether it has an article number that isn't plain; the commands within it aren't looked at.
    fileprivate var namesArticlesFreely: Bool {
        switch self {
        case .upsertItem(let command): !command.sku.isPlain
        case .receive(let command): command.lines.contains { !$0.sku.isPlain }
        case .adjust(let command): command.lines.contains { !$0.sku.isPlain }
        case .sell(let command): command.lines.contains { !$0.sku.isPlain }
        case .reserve(let command):
            command.lines.contains { !$0.sku.isPlain }
                || command.unplaced.contains { !$0.sku.isPlain }
        case .fulfill(let command): command.lines.contains { !$0.sku.isPlain }
        case .release(let command): command.lines.contains { !$0.sku.isPlain }
        case .markUnavailable(let command): command.lines.contains { !$0.sku.isPlain }
        case .writeOff(let command): command.lines.contains { !$0.sku.isPlain }
        case .setStockPolicy(let command): !command.sku.isPlain
        case .returnGoods(let command): command.lines.contains { !$0.sku.isPlain }
        case .count(let command): command.lines.contains { !$0.sku.isPlain }
        case .createTransfer(let command): command.lines.contains { !$0.sku.isPlain }
        case .shipTransfer(let command): command.lines.contains { !$0.sku.isPlain }
        case .receiveTransfer(let command): command.lines.contains { !$0.sku.isPlain }
        case .setOffer(let command): !command.sku.isPlain
        case .grantAllotment(let command): command.lines.contains { !$0.sku.isPlain }
        case .recallAllotment(let command): command.lines.contains { !$0.sku.isPlain }
        case .revokeAllotment(let command): command.skus.contains { !$0.isPlain }
        case .returnAllotment(let command): command.lines.contains { !$0.sku.isPlain }
        case .upsertLocation, .extend, .confirm, .cancelTransfer, .registerStore, .resolveConflict,
            .setAccess, .setRetention, .batch, .submitFacts, .replayFact, .disconnectStore:
            false
        }
    }
}

extension SubmittedFact {
    fileprivate var level: EntryLevel {
        if case .known(let fact) = content { fact.level } else { .first }
    }
}

extension Fact {
    fileprivate var level: EntryLevel { payment == nil ? command.level : .shops }
}

extension SKU {
    /// Whether the first release could read it.
    fileprivate var isPlain: Bool { NameRule.plain.accepts(text) }
}
