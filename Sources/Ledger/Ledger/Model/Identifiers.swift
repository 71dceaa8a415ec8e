/// A name that a client chose, in 1 to 64 bytes.
///
/// Every concrete identifier is a type of its own, so that a SKU is never taken for a location.
public protocol ClientIdentifier: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// What clients may write in it.
    static var rule: NameRule { get }

    /// What the ledger itself may have written in it.
    static var storedRule: NameRule { get }

    var text: String { get }

    /// Wraps text that is known to be valid.
    init(unchecked text: String)

    /// The 128 bits, when the text is the canonical one of a UUID.
    var uuid: PackedUUID? { get }

    /// Wraps the canonical text of a UUID.
    init(uuid: PackedUUID)
}

extension ClientIdentifier {
    /// Most names are made by programs.
    public static var rule: NameRule { .plain }

    /// The same as for clients.
    public static var storedRule: NameRule { rule }

    /// Found in the text.
    public var uuid: PackedUUID? { PackedUUID(text) }

    /// Makes the text.
    public init(uuid: PackedUUID) { self.init(unchecked: uuid.text) }

    /// Wraps `text`, or nil when a client may not write that.
    public init?(_ text: String) {
        guard Self.rule.accepts(text) else { return nil }
        self.init(unchecked: text)
    }

    /// Wraps `text`, or nil when the ledger can't have written that.
    public init?(stored text: String) {
        guard Self.storedRule.accepts(text) else { return nil }
        self.init(unchecked: text)
    }

    public var description: String { text }

    /// Order by bytes, the same on every node.
    public static func < (left: Self, right: Self) -> Bool { left.text < right.text }
}

/// Names an item of the catalogue (a stock-keeping unit); never changes.
public struct SKU: ClientIdentifier {
    /// Shops have had theirs for years.
    public static var rule: NameRule { .article }
    public let text: String
    public init(unchecked text: String) { self.text = text }
}

/// Names a store or a warehouse.
public struct LocationID: ClientIdentifier {
    public let text: String
    public init(unchecked text: String) { self.text = text }
}

/// Names a reservation; chosen by the client, a UUID by custom.
public struct ReservationID: ClientIdentifier {
    private let minted: MintedText

    public var text: String { minted.text }
    public var uuid: PackedUUID? { minted.uuid }
    public init(unchecked text: String) { minted = MintedText(text) }
    public init(uuid: PackedUUID) { minted = .uuid(uuid) }
    public static func < (left: Self, right: Self) -> Bool { left.minted < right.minted }
}

/// Names one attempt to change something; the same id is answered with the same answer.
public struct RequestID: ClientIdentifier {
    fileprivate let minted: MintedText

    public var text: String { minted.text }
    public var uuid: PackedUUID? { minted.uuid }
    public init(unchecked text: String) { minted = MintedText(text) }
    public init(uuid: PackedUUID) { minted = .uuid(uuid) }
    public static func < (left: Self, right: Self) -> Bool { left.minted < right.minted }
}

/// Names a sale, so that what comes back can be held against what was sold; by default the id of the
/// request that sold it.
public struct SaleID: ClientIdentifier {
    private let minted: MintedText

    public var text: String { minted.text }
    public var uuid: PackedUUID? { minted.uuid }
    public init(unchecked text: String) { minted = MintedText(text) }
    public init(uuid: PackedUUID) { minted = .uuid(uuid) }
    /// The name of a sale whose request gave it no other.
    public init(_ request: RequestID) { minted = request.minted }
    /// The name of a sale inside a batch that gave it no other.
    ///
    /// - Precondition: it fits, which validation has seen to.
    public init(_ request: RequestID, index: Int) {
        self.init(unchecked: Self.text(request, index: index))
    }
    public static func < (left: Self, right: Self) -> Bool { left.minted < right.minted }

    /// Whether a sale at this place of a batch can be named after the batch.
    static func fits(_ request: RequestID, index: Int) -> Bool {
        SaleID(text(request, index: index)) != nil
    }

    private static func text(_ request: RequestID, index: Int) -> String {
        "\(request.text)#\(index)"
    }
}

/// Names a movement of goods from one location to another; chosen by the client, a UUID by custom.
public struct TransferID: ClientIdentifier {
    private let minted: MintedText

    public var text: String { minted.text }
    public var uuid: PackedUUID? { minted.uuid }
    public init(unchecked text: String) { minted = MintedText(text) }
    public init(uuid: PackedUUID) { minted = .uuid(uuid) }
    public static func < (left: Self, right: Self) -> Bool { left.minted < right.minted }
}

/// Who asked: a till, a user, a service.
public struct Actor: ClientIdentifier {
    public let text: String
    public init(unchecked text: String) { self.text = text }
}

/// A free reference to a document elsewhere (an order, a delivery note, a receipt), or a reason code.
public struct Reference: ClientIdentifier {
    /// The journal names items by references, too.
    public static var storedRule: NameRule { .article }
    public let text: String
    public init(unchecked text: String) { self.text = text }
}

/// The small integer that stands for a SKU inside the ledger, given in log order from 1.
public struct ItemKey: Hashable, Comparable, Sendable {
    /// 1, 2, 3, … in the order of creation.
    public let rawValue: UInt32
    public init(_ rawValue: UInt32) { self.rawValue = rawValue }
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// The small integer that stands for a location inside the ledger, given in log order from 1.
public struct LocationKey: Hashable, Comparable, Sendable {
    /// 1, 2, 3, … in the order of creation.
    public let rawValue: UInt32
    public init(_ rawValue: UInt32) { self.rawValue = rawValue }
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// The key of a stock level: location in the upper half, item in the lower, one integer in SQLite.
public struct LevelKey: Hashable, Comparable, Sendable {
    /// `location << 32 | item`; positive as a signed integer while locations stay below 2³¹.
    public let rawValue: UInt64

    /// Joins the two keys.
    public init(location: LocationKey, item: ItemKey) {
        rawValue = UInt64(location.rawValue) << 32 | UInt64(item.rawValue)
    }

    public init(rawValue: UInt64) { self.rawValue = rawValue }

    /// The location, in the upper half.
    public var location: LocationKey { LocationKey(UInt32(truncatingIfNeeded: rawValue >> 32)) }
    /// The item, in the lower half.
    public var item: ItemKey { ItemKey(UInt32(truncatingIfNeeded: rawValue)) }
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}
