/// Which requests a connection may make, depending on whether it got a slot when it was accepted.
enum AdmissionClass: Equatable {
    /// Anything.
    case served
    /// One beyond those: the node's health, and nothing else, once. Whoever restarts nodes that don't
    /// answer must get an answer while strangers hold all the places.
    case spare
    /// Nothing: it is told so.
    case rejected

    /// Of one that found none, and is the last of so many.
    init(beyondLimit connections: Int, _ limits: HTTPLimits) {
        let isSpare = connections <= limits.connectionsMax + limits.spareConnectionsMax
        self = isSpare ? .spare : .rejected
    }
}
