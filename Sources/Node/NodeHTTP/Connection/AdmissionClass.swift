import NodeRoutes

/// The class of a connection, which limits the requests that it may make once the server is full.
enum AdmissionClass: Equatable {
    /// The connection has a slot, and may make any request.
    case served
    /// The connection is over the limit, and may make one health probe.
    ///
    /// A supervisor that restarts unresponsive nodes must get a reply even while other clients hold every slot.
    case spare
    /// The connection is over the spare limit too, and only gets a `TOO_MANY_CONNECTIONS` error.
    case rejected

    /// Classifies a connection that got no slot, given the number of open connections including itself.
    init(beyondLimit connections: Int, _ limits: HTTPLimits) {
        let isSpare = connections <= limits.connectionsMax + limits.spareConnectionsMax
        self = isSpare ? .spare : .rejected
    }
}
