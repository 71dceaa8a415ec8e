import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

extension LedgerServices {
    func registerOnlineStock(in router: inout GRPCRouter) {
        router.method { (request: ProtoGetOnlineStockRequest, call) throws(InvalidRequest) in
            let wanted = try selection(of: request)
            node.items(
                wanted.map(\.sku),
                consistency: try Consistency(request.consistency),
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read, response: inout ProtoGetOnlineStockResponse) in
                    for (item, view) in zip(wanted, read.value) {
                        guard let view else { continue }
                        let levels = item.locations?.compactMap(view.level) ?? view.levels
                        response.levels += levels.map { ProtoOnlineLevel($0, of: view) }
                    }
                }
            )
        }
    }

    /// Returns each requested item with its locations, which are nil for all.
    private func selection(
        of request: ProtoGetOnlineStockRequest
    ) throws(InvalidRequest) -> [(sku: SKU, locations: [LocationID]?)] {
        guard !request.levels.isEmpty else {
            var ids = Set<LocationID>()
            for text in request.locationIds { ids.insert(try identifier(text, "location_ids")) }
            let locations = ids.isEmpty ? nil : ids.sorted()
            return try skus(request.skus).map { ($0, locations) }
        }
        guard request.skus.isEmpty, request.locationIds.isEmpty else {
            throw InvalidRequest(field: "levels", "must come without skus and location_ids")
        }
        return try levelNames(request.levels).map { ($0.sku, [$0.location]) }
    }
}

extension ProtoOnlineLevel {
    fileprivate init(_ located: LocatedLevel, of view: ItemView) {
        self.init()
        let location = located.place.location
        var stock = located.online
        if view.item.state != .active { stock.isOffered = false }
        level = ProtoStockLevel(sku: view.item.sku, location: location, level: located.level)
        if let units = stock.allotment { allotment = units }
        (offered, connected) = (stock.isOffered, stock.isConnected)
        (available, guaranteed) = (stock.available, stock.guaranteed)
        if let money = view.price(at: location) { price = ProtoMoney(money) }
    }
}
