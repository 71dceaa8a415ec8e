import Ledger

/// Where the units of one item's recent deliveries are, if every movement takes the same fraction of each.
///
/// It forgets a delivery as soon as one of the manual's exceptions may apply to it, so what it knows is exact.
struct DeliveryTraces: Sendable {
    enum Source: Hashable {
        case order(PurchaseOrderID)
        case entry(UInt64, at: LocationID)
    }

    enum Place: Hashable {
        case onHand(LocationID)
        case inTransit(TransferID, to: LocationID)
        case sold(LocationID)
        case lost(LocationID)
        /// The units have left one place of a transfer, and reach the next one within the same command.
        case carried
    }

    private struct Trace {
        /// The number of the item's arrivals before the delivery's first.
        let arrival: Int
        var units: [Place: Double] = [:]
    }

    /// The number of deliveries that a level of the ledger follows.
    private static let followed = 8

    private var arrivals: [Source] = []
    private var traces: [Source: Trace] = [:]

    subscript(source: Source) -> [Place: Double]? { traces[source]?.units }

    mutating func add(_ units: Quantity, from source: Source, at location: LocationID) {
        if !arrivals.contains(source) { traces[source] = Trace(arrival: arrivals.count) }
        arrivals.append(source)
        traces[source]?.units[.onHand(location), default: 0] += Double(units)
        traces = traces.filter { [arrivals] in arrivals.count - $1.arrival <= Self.followed }
    }

    /// Moves `part` of the `whole` costed units of a place.
    mutating func move(_ part: Quantity, of whole: Quantity, from old: Place, to new: Place) {
        guard part != 0 else { return }
        // A transfer can bring any of the item's deliveries to a level, and so crowd out the others.
        let isCrowded = old == .carried && Set(arrivals).count > Self.followed
        guard part <= whole, !isCrowded else { return forget() }
        traces = traces.mapValues { trace in
            var trace = trace
            guard let present = trace.units[old] else { return trace }
            let moved = present * Double(part) / Double(whole)
            trace.units[old] = part == whole ? nil : present - moved
            trace.units[new, default: 0] += moved
            return trace
        }
    }

    /// Counts the units of some deliveries as those of a new order.
    mutating func join(_ sources: [Source], into order: Source) {
        let parts = sources.compactMap { traces.removeValue(forKey: $0) }
        arrivals.append(order)
        guard parts.count == sources.count, let first = parts.map(\.arrival).min() else { return }
        let units = parts.reduce(into: [:]) { $0.merge($1.units, uniquingKeysWith: +) }
        traces[order] = Trace(arrival: first, units: units)
    }

    mutating func forget() { traces = [:] }
}
