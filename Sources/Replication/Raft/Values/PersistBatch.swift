/// One atomic write to the log on disk: after a crash, either all of it is there or none of it.
///
/// Batches are written in ticket order. Within a batch the order is: snapshot install, hard state, truncation, entries.
public struct PersistBatch: Hashable, Sendable {
    /// The number under which the driver reports completion (`Input.storageDone`).
    public var ticket: Ticket
    /// A fetched snapshot that replaces the state machine's contents and the log up to its position.
    public var install: SnapshotInstall?
    /// The new term and vote, if they changed.
    public var hardState: HardState?
    /// The index from which all entries are dropped before `entries` are appended.
    public var truncateFrom: LogIndex?
    /// Contiguous entries to append, starting right after the end of the log as truncated.
    public var entries: [Entry]

    public init(
        ticket: Ticket,
        install: SnapshotInstall? = nil,
        hardState: HardState? = nil,
        truncateFrom: LogIndex? = nil,
        entries: [Entry] = []
    ) {
        self.ticket = ticket
        self.install = install
        self.hardState = hardState
        self.truncateFrom = truncateFrom
        self.entries = entries
    }
}

/// An instruction to replace the state machine's contents with a fetched snapshot.
///
/// Once the batch with this instruction is issued, nothing more may be applied to the old contents.
public struct SnapshotInstall: Hashable, Sendable {
    /// The position of the last entry that the snapshot includes; the log restarts after it.
    public var last: LogPosition
    /// The configuration in force at the snapshot's position.
    public var configuration: LoggedConfiguration
    /// Whether the log keeps its entries after the snapshot's position.
    ///
    /// It does if it contains that exact position (rule 12); otherwise the whole log is discarded.
    public var keepsSuffix: Bool

    public init(last: LogPosition, configuration: LoggedConfiguration, keepsSuffix: Bool) {
        self.last = last
        self.configuration = configuration
        self.keepsSuffix = keepsSuffix
    }
}
