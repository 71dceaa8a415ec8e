import HTTPSupport
import Ledger

extension Route {
    /// What it is for; who may ask follows from that.
    var need: AccessNeed {
        switch self {
        case .availability, .availabilityBatch, .item, .itemLocations, .items, .location,
            .locations, .stock, .offer, .changes, .changesPoll:
            .goods
        case .reservation: .holds
        case .holds, .hold: .carts
        // What exactly is asked is looked at once it is read.
        case .command: .commands
        case .movements, .transfer, .sale, .stores, .store, .conflicts: .books
        case .cluster, .clusterHistory, .metrics: .operations
        // Pages have nothing in them but what they ask for; probes come from machines.
        case .page, .pageFile, .openAPI, .docs, .docsStyle, .live, .ready, .caughtUp,
            .readyForWrites,
            .session, .other:
            .nothing
        }
    }
}

extension RequestTarget {
    /// The route's need, unless the query asks for more than the route usually shows.
    var need: AccessNeed {
        let isHistorical = route == .stock && QueryParameters(query).contains { $0.name == "as_of" }
        return isHistorical ? .named : route.need
    }
}
