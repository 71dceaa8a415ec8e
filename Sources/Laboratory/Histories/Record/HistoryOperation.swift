package import Ledger

/// A client's request: a write or a read.
package enum HistoryOperation: Equatable, Sendable {
    /// A write, with the request id under which it is applied at most once.
    case command(Request)
    /// A read, with its consistency level.
    case read(ReadSubject, ReadPromise)
}

/// The data that a read asks for.
package enum ReadSubject: Equatable, Sendable {
    /// The exact stock of an item at a location.
    case level(SKU, LocationID)
    /// An item with its stock everywhere, as of one position.
    case item(SKU)
    case location(LocationID)
    case reservation(ReservationID)
    /// The availability of some items, at one location or at all, as of one position.
    case availability([SKU], at: LocationID?)
}

/// The consistency level that a read asks for.
package enum ReadPromise: Equatable, Sendable {
    /// The answer reflects some prefix of the log, however old.
    case stale
    /// The answer is out of date by at most this many nanoseconds.
    case bounded(maxStaleness: UInt64)
    /// The answer includes everything up to a position.
    case session(minPosition: Position)
    /// The answer includes everything acknowledged before the read began.
    case linearizable
}
