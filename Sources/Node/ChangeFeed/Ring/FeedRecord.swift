import Ledger
import NIOCore
import NodeInterface
import Synchronization

/// One change to one item, price, offer or location, at one log position.
///
/// A stock change has two scopes: the availability over all locations, and at the location that changed. Each scope is
/// encoded once, on first use, and all watchers share the bytes.
final class FeedRecord: Sendable {
    enum Content: Equatable, Sendable {
        case stock(StockChange)
        case price(SKU, Money?, Measure, version: UInt64)
        case offer(Offer, Measure)
        case item(Item)
        case location(Location)
    }

    /// Whether a watcher sees a record over all locations or at one location.
    enum Scope: Equatable, Sendable {
        /// The record as a whole, such as an item's availability over all locations.
        case overall
        /// The record at the location that changed.
        case atLocation
    }

    private struct Encoded {
        var overall: EncodedEvent?
        var atLocation: EncodedEvent?
    }

    let position: Position
    let content: Content
    /// Whether the record repeats another under one of its item's aliases, for the watchers that name this alias.
    let isOfAlias: Bool
    private let encoded = Mutex(Encoded())

    init(_ content: Content, at position: Position, isOfAlias: Bool = false) {
        self.isOfAlias = isOfAlias
        self.content = content
        self.position = position
    }

    /// Returns the record's key in a scope, or nil if the record doesn't have that scope.
    func key(_ scope: Scope) -> FeedKey? {
        switch (content, scope) {
        case (.stock(let stock), .overall):
            return stock.overall == nil ? nil : .availability(stock.sku)
        case (.stock(let stock), .atLocation):
            guard let atLocation = stock.atLocation else { return nil }
            return .availabilityAt(stock.sku, atLocation.location)
        case (.price(let sku, _, _, version: _), .overall): return .price(sku)
        case (.item(let item), .overall): return .item(item.sku)
        case (.location(let location), .overall): return .location(location.id)
        // An offer belongs to one location, so it has only that scope.
        case (.offer(let offer, _), .atLocation): return .offer(offer.sku, offer.location)
        case (.offer, .overall), (.price, .atLocation), (.item, .atLocation),
            (.location, .atLocation):
            return nil
        }
    }

    /// Whether the record has the stock of a later position, because that of its own can't be known.
    var hasLaterStock: Bool { if case .stock(let stock) = content { stock.isLater } else { false } }

    /// The item that the record concerns, if any.
    var sku: SKU? {
        switch content {
        case .stock(let stock): stock.sku
        case .price(let sku, _, _, version: _): sku
        case .offer(let offer, _): offer.sku
        case .item(let item): item.sku
        case .location: nil
        }
    }

    /// The location that the record concerns, if any.
    var location: LocationID? {
        switch content {
        case .stock(let stock): stock.atLocation?.location
        case .offer(let offer, _): offer.location
        case .location(let location): location.id
        case .price, .item: nil
        }
    }

    /// Returns the encoded event for a scope that the record has, encoding it on first use.
    func encoded(_ scope: Scope) -> EncodedEvent {
        encoded.withLock { encoded in
            switch scope {
            case .overall:
                if let event = encoded.overall { return event }
                let event = EncodedEvent(content, scope, position)
                encoded.overall = event
                return event
            case .atLocation:
                if let event = encoded.atLocation { return event }
                let event = EncodedEvent(content, scope, position)
                encoded.atLocation = event
                return event
            }
        }
    }
}

extension [FeedRecord] {
    /// Returns the records under their items' present SKUs, each followed by a copy for every alias.
    func underEverySKU(_ renames: Renames) -> [FeedRecord] {
        guard !renames.isEmpty else { return self }
        return flatMap { record -> [FeedRecord] in
            guard let sku = record.sku, case let aliases = renames.aliases(of: sku),
                !aliases.isEmpty
            else { return [record] }
            let present = renames.present(sku)
            return ([present] + aliases).map {
                FeedRecord(record.content.named($0), at: record.position, isOfAlias: $0 != present)
            }
        }
    }
}

extension FeedRecord.Content {
    fileprivate func named(_ sku: SKU) -> Self {
        switch self {
        case .stock(var stock):
            stock.sku = sku
            return .stock(stock)
        case .price(_, let price, let measure, let version):
            return .price(sku, price, measure, version: version)
        case .offer(let offer, let measure):
            return .offer(offer.replacingSKUs { _ in sku }, measure)
        case .item(var item):
            (item.sku, item.aliases) = (sku, item.skus.filter { $0 != sku })
            return .item(item)
        case .location: return self
        }
    }
}

/// An item's availability after a change, over all locations and at the location that changed.
struct StockChange: Equatable, Sendable {
    struct AtLocation: Equatable, Sendable {
        var location: LocationID
        var availability: Availability
    }

    var sku: SKU
    var measure: Measure
    var version: UInt64
    /// The availability over all locations that sell online.
    var overall: Availability?
    /// The availability at the location that changed.
    var atLocation: AtLocation?
    /// Whether this is the stock at a later position than the record's, which `mode=log` must not send.
    var isLater = false

    /// Computes an item's availability over all locations if `overall` is set, and at `location` if one is given.
    init(
        _ sku: SKU,
        _ view: ItemView?,
        overall: Bool,
        at location: LocationID?,
        watermark: SalesWatermark? = nil
    ) {
        self.sku = sku
        measure = view?.item.measure ?? .piece
        version = view?.version ?? 0
        self.overall = overall ? Availability(view, watermark: watermark) : nil
        atLocation = location.map {
            AtLocation(location: $0, availability: Availability(view, at: $0, watermark: watermark))
        }
    }
}

extension Item {
    /// The item's price, or nil if it has none.
    var money: Money? { currency.isEmpty ? nil : Money(amount: price, currency: currency) }
}

/// The bytes of an event that all watchers share: everything up to the value of `prev`, which differs for each.
///
/// ```
/// event: availability
/// data: {"sku":"a", … ,"position":17,"prev":
/// ```
struct EncodedEvent: Sendable {
    let bytes: ByteBuffer
    /// The offset in `bytes` at which the JSON of `data` begins.
    let jsonOffset: Int
    let kind: FeedEventKind
}
