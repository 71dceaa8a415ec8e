import Ledger
import NIOCore
import NodeInterface
import Synchronization

/// One change of one thing at one position of the log: what watchers are told of it.
///
/// A change of stock has two scopes: the availability over all locations, and at the location where it
/// happened. A scope is encoded when the first watcher wants it, and once: all share the bytes.
final class FeedRecord: Sendable {
    enum Content: Equatable, Sendable {
        case stock(StockChange)
        case price(SKU, Money?, version: UInt64)
        case offer(Offer)
        case item(Item)
        case location(Location)
    }

    /// Whether a watcher sees a record over all locations or at one location.
    enum Scope: Equatable, Sendable {
        /// Of the whole thing.
        case overall
        /// At the change's location.
        case atLocation
    }

    private struct Encoded {
        var overall: EncodedEvent?
        var atLocation: EncodedEvent?
    }

    let position: Position
    let content: Content
    private let encoded = Mutex(Encoded())

    init(_ content: Content, at position: Position) {
        self.content = content
        self.position = position
    }

    /// What it is about, by scope; nil when it has no such scope.
    func key(_ scope: Scope) -> FeedKey? {
        switch (content, scope) {
        case (.stock(let stock), .overall):
            return stock.overall == nil ? nil : .availability(stock.sku)
        case (.stock(let stock), .atLocation):
            guard let atLocation = stock.atLocation else { return nil }
            return .availabilityAt(stock.sku, atLocation.location)
        case (.price(let sku, _, version: _), .overall): return .price(sku)
        case (.item(let item), .overall): return .item(item.sku)
        case (.location(let location), .overall): return .location(location.id)
        // A location's own matter: whoever watches that location is told.
        case (.offer(let offer), .atLocation): return .offer(offer.sku, offer.location)
        case (.offer, .overall), (.price, .atLocation), (.item, .atLocation),
            (.location, .atLocation):
            return nil
        }
    }

    /// The item that it is about.
    var sku: SKU? {
        switch content {
        case .stock(let stock): stock.sku
        case .price(let sku, _, version: _): sku
        case .offer(let offer): offer.sku
        case .item(let item): item.sku
        case .location: nil
        }
    }

    /// The location that it is about.
    var location: LocationID? {
        switch content {
        case .stock(let stock): stock.atLocation?.location
        case .offer(let offer): offer.location
        case .location(let location): location.id
        case .price, .item: nil
        }
    }

    /// The bytes of a scope that it has.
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

/// An item's availability after a change, over all locations and at the location that changed.
struct StockChange: Equatable, Sendable {
    struct AtLocation: Equatable, Sendable {
        var location: LocationID
        var availability: Availability
    }

    var sku: SKU
    var version: UInt64
    /// Over all locations that sell online.
    var overall: Availability?
    /// At the location that changed.
    var atLocation: AtLocation?

    /// The facts of an item, over all locations when `overall` is set, and at a location when one is named.
    init(
        _ sku: SKU,
        _ view: ItemView?,
        overall: Bool,
        at location: LocationID?,
        watermark: SalesWatermark? = nil
    ) {
        self.sku = sku
        version = view?.version ?? 0
        self.overall = overall ? Availability(view, watermark: watermark) : nil
        atLocation = location.map {
            AtLocation(location: $0, availability: Availability(view, at: $0, watermark: watermark))
        }
    }
}

extension Item {
    /// What it costs, if it has a price.
    var money: Money? { currency.isEmpty ? nil : Money(amount: price, currency: currency) }
}

/// The bytes of an event that all its watchers share: everything but `prev`, and the `id` behind it.
///
/// ```
/// event: availability
/// data: {"sku":"a", … ,"position":17,"prev":
/// ```
struct EncodedEvent: Sendable {
    let bytes: ByteBuffer
    /// Where the JSON of `data` begins.
    let jsonOffset: Int
    let kind: FeedEventKind
}
