public import Ledger
package import LedgerAPI
import SwiftProtobuf

/// What a sales channel may show of one item at one location.
public struct OnlineLevel: Equatable, Sendable {
    /// The item's present SKU.
    public var sku: SKU
    /// The location that has the stock.
    public var location: LocationID
    /// The quantities, from which the available and the promisable units follow.
    public var stock: OnlineStock
    /// The location's price, or else the item's, or nil if neither has one.
    public var price: Money?

    /// Creates a level from its parts.
    public init(sku: SKU, location: LocationID, stock: OnlineStock, price: Money? = nil) {
        (self.sku, self.location, self.stock, self.price) = (sku, location, stock, price)
    }
}

extension OnlineLevel {
    /// Returns nil if the SKU or the location id is invalid.
    fileprivate init?(_ proto: ProtoOnlineLevel) {
        guard let view = LevelView(proto.level) else { return nil }
        let stock = OnlineStock(
            view.level,
            allotment: proto.hasAllotment ? proto.allotment : nil,
            isOffered: proto.offered,
            isConnected: proto.connected
        )
        let price = proto.hasPrice ? Money(proto.price) : nil
        self.init(sku: view.sku, location: view.location, stock: stock, price: price)
    }
}

extension EstoqueClient {
    /// Returns what a channel may show of up to 100 items, at these locations or at all, as of one position.
    ///
    /// Unknown items, and locations that never had an item, are omitted.
    public func onlineStock(
        of skus: [SKU],
        at locations: [LocationID] = [],
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<[OnlineLevel]> {
        var query = ProtoGetOnlineStockRequest()
        query.skus = skus.map(\.text)
        query.locationIds = locations.map(\.text)
        return try await read(query, consistency, timeout) { $0.levels.mapAll(OnlineLevel.init) }
    }

    /// Reads any number of levels, and passes those that exist to `body` in chunks.
    package func onlineStock(
        ofLevels levels: [LevelIdentifiers],
        minPosition: Position,
        body: ([OnlineLevel], Measures) -> Void
    ) async throws(EstoqueError) {
        for start in stride(from: 0, to: levels.count, by: APILimits.skusPerReadMax) {
            var query = ProtoGetOnlineStockRequest()
            query.levels = levels[start...].prefix(APILimits.skusPerReadMax).map { level in
                .with { ($0.sku, $0.locationID) = (level.sku.text, level.location.text) }
            }
            let found = try await read(query, .session(minPosition: minPosition), nil) {
                $0.levels.mapAll(OnlineLevel.init)
            }
            body(found.value, found.measures)
        }
    }
}

/// A change of what is available online that no movement shows.
package enum OfferingChange: Equatable, Sendable {
    /// The item was archived or restored.
    case item(SKU)
    /// The location began or stopped selling online.
    case location(LocationID)
    /// The store's agent may have a new epoch, which freezes its allotments.
    case agent(LocationID)
    /// The store went offline or came back.
    case link(LocationID)
}

extension JournalEntry {
    package var offeringChange: OfferingChange? {
        guard let subject = document?.text else { return nil }
        let location = LocationID(unchecked: subject)
        if reason == .offered || reason == .withdrawn {
            if isOf(.upsertItem) { return .item(SKU(unchecked: subject)) }
            if isOf(.upsertLocation) { return .location(location) }
        }
        if isOf(.revokeAllotment), case .done = result { return .agent(location) }
        guard connectsStore != nil else { return nil }
        return isOf(.registerStore) ? .agent(location) : .link(location)
    }

    /// Whether the store that `document` names is connected after this row, or nil if the row doesn't change that.
    package var connectsStore: Bool? {
        switch result {
        case .done(.facts) where isOf(.submitFacts) && reason == .storeConnected: true
        case .done(.store) where isOf(.disconnectStore): false
        // A store's first agent, like one that takes over, is offline until it has reported.
        case .done(.store(let agent))
        where isOf(.registerStore) && agent.knownThrough.microseconds == 0:
            false
        case .refused(let problem) where isOf(.submitFacts) && problem.reason == .forked: false
        default: nil
        }
    }

    package func isOf(_ kind: JournalRow.Kind) -> Bool { self.kind == kind.word }
}
