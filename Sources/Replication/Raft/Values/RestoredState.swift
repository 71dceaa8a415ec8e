/// The Raft state that a node reads from its disk at startup.
public struct RestoredState: Hashable, Sendable {
    /// The term and vote as last written.
    public var hardState: HardState
    /// The position just before the log's first entry, set by a snapshot or a compaction; zero if there was neither.
    public var snapshot: LogPosition
    /// The last configuration at or below `appliedIndex`, or the one the cluster began with.
    public var configuration: LoggedConfiguration
    /// The configurations in the log after `configuration`, in index order; those within `tail` may be omitted.
    public var laterConfigurations: [LoggedConfiguration]
    /// The terms of all entries after `snapshot`, in index order; those of `tail` may be omitted.
    public var termRuns: [TermRun]
    /// The log's last index; `snapshot.index` if it is empty.
    public var lastIndex: LogIndex
    /// Any number of the log's last entries, ending at `lastIndex`.
    ///
    /// The core requests earlier entries when it needs them.
    public var tail: [Entry]
    /// The index up to which the state machine has applied the log, which is also the initial commit index.
    public var appliedIndex: LogIndex

    public init(
        hardState: HardState,
        snapshot: LogPosition,
        configuration: LoggedConfiguration,
        laterConfigurations: [LoggedConfiguration],
        termRuns: [TermRun],
        lastIndex: LogIndex,
        tail: [Entry],
        appliedIndex: LogIndex
    ) {
        self.hardState = hardState
        self.snapshot = snapshot
        self.configuration = configuration
        self.laterConfigurations = laterConfigurations
        self.termRuns = termRuns
        self.lastIndex = lastIndex
        self.tail = tail
        self.appliedIndex = appliedIndex
    }

    /// Creates a state whose whole log is `entries`, which follow the position `snapshot`.
    ///
    /// `configuration` is the one in force at `snapshot`, and `appliedIndex` defaults to the snapshot's index.
    public init(
        configuration: Configuration,
        hardState: HardState = HardState(),
        snapshot: LogPosition = .zero,
        entries: [Entry] = [],
        appliedIndex: LogIndex? = nil
    ) {
        self.init(
            hardState: hardState,
            snapshot: snapshot,
            configuration: LoggedConfiguration(
                index: snapshot.index,
                configuration: configuration
            ),
            laterConfigurations: [],
            termRuns: [],
            lastIndex: entries.last?.index ?? snapshot.index,
            tail: entries,
            appliedIndex: appliedIndex ?? snapshot.index
        )
    }
}
