extension Route {
    /// When a route shows and moves the items that are sold by weight, length or volume.
    enum MeasuredItems: Sendable {
        /// The route has nothing to do with items.
        case never
        /// Programs that know only whole pieces may call the route, so a caller must send `measured=true`.
        case onRequest
        /// The route is newer than measured items, so every caller knows about them.
        case always
    }

    /// The commands that take SKUs and quantities, and that existed before measured items did.
    private static let olderCommands: Set = [
        "sell", "receiveGoods", "takeBack", "count", "markDamaged", "writeOff", "adjust",
        "setPrice", "handOver", "createTransfer", "shipTransfer", "receiveTransfer", "upsertItem",
    ]

    /// The switch has no default, so that a new route doesn't compile until it is listed.
    var measuredItems: MeasuredItems {
        switch self {
        case .availability, .availabilityBatch, .item, .itemLocations, .items, .stock, .offer,
            .movements, .reservation, .transfer, .sale, .conflicts, .changes, .changesPoll, .holds,
            .hold:
            .onRequest
        case .staff(let index):
            Self.olderCommands.contains(StaffRoute.all[index].id) ? .onRequest : .always
        case .location, .locations, .stores, .store, .cluster, .clusterHistory, .session, .page,
            .pageFile, .openAPI, .docs, .docsStyle, .live, .ready, .caughtUp, .readyForWrites,
            .metrics, .other:
            .never
        }
    }
}
