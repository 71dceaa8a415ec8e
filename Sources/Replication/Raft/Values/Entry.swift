/// The type of a log entry's payload.
///
/// The set of kinds is open: an unknown kind passes through the codec and the log unchanged, and halts the node only
/// when it is applied (rule 21).
@frozen
public struct EntryKind: RawRepresentable, Hashable, Sendable {
    /// The kind's number on disk and on the wire.
    public var rawValue: UInt8

    /// Wraps any number, including that of a kind which this release does not know.
    @inlinable
    public init(rawValue: UInt8) { self.rawValue = rawValue }

    /// An entry with an empty payload, which a new leader appends to start its term.
    public static let noop = Self(rawValue: 0)
    /// A command for the state machine.
    public static let command = Self(rawValue: 1)
    /// A `Configuration` in its own encoding, active from the moment it is appended.
    public static let configuration = Self(rawValue: 2)
}

/// One entry of the replicated log.
@frozen
public struct Entry: Hashable, Sendable {
    /// The term of the leader that created the entry.
    public var term: Term
    public var index: LogIndex
    public var kind: EntryKind
    /// The entry's data, which is opaque to the Raft core unless it is a configuration.
    public var payload: [UInt8]

    @inlinable
    public init(term: Term, index: LogIndex, kind: EntryKind, payload: [UInt8]) {
        self.term = term
        self.index = index
        self.kind = kind
        self.payload = payload
    }

    /// The size from which a payload may take tens of milliseconds to apply, during which the node handles no messages.
    public static let longPayloadBytes = 64 << 10

    @inlinable public var position: LogPosition { LogPosition(index: index, term: term) }
}
