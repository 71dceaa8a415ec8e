/// The core's in-memory view of the log: the term of every entry, the newest entries, and the configurations.
struct CoreLog: Sendable {
    private(set) var terms: TermRuns
    private(set) var window: LogWindow
    /// The base configuration followed by those in the log, in index order; never empty.
    private(set) var configurations: [LoggedConfiguration]

    var last: LogPosition { terms.last }
    var lastIndex: LogIndex { terms.lastIndex }
    var snapshot: LogPosition { terms.snapshot }

    /// A configuration is active when appended, not when committed (rule 9).
    var activeConfiguration: LoggedConfiguration {
        if activatesOnApply, let settled = configurations.last(where: { $0.index <= settledIndex })
        {
            return settled
        }
        return configurations[configurations.count - 1]
    }

    /// Enables `KnownBug.activatesConfigurationOnApply`, which uses `settledIndex` as the applied index.
    var activatesOnApply = false
    var settledIndex: LogIndex = 0

    func term(at index: LogIndex) -> Term? { terms.term(at: index) }

    /// Appends an entry that follows the last one.
    mutating func append(_ entry: Entry) throws(FatalViolation) {
        if entry.kind == .configuration {
            guard let configuration = try? Configuration(payload: entry.payload) else {
                throw .unreadableConfiguration(entry.index)
            }
            configurations.append(
                LoggedConfiguration(index: entry.index, configuration: configuration)
            )
        }
        terms.append(1, of: entry.term)
        window.append(entry)
    }

    /// Appends one command entry for each payload, all in the given term.
    mutating func append(commands payloads: [[UInt8]], term: Term) {
        var index = lastIndex.next
        for payload in payloads {
            window.append(Entry(term: term, index: index, kind: .command, payload: payload))
            index = index.next
        }
        terms.append(payloads.count, of: term)
    }

    /// Drops every entry from the index on, and the configurations that were among them.
    mutating func truncate(from index: LogIndex) {
        terms.truncate(from: index)
        window.truncate(from: index)
        if index < window.first { window.removeAll(next: index) }
        while let newest = configurations.last, configurations.count > 1, newest.index >= index {
            configurations.removeLast()
        }
    }

    /// Drops the log up to an index that the state machine has applied.
    mutating func compact(through index: LogIndex) {
        terms.compact(through: index)
        window.drop(before: index.next)
    }

    /// Restarts the log after a snapshot's position, with the snapshot's configuration (rules 11 and 12).
    ///
    /// Later entries and configurations are kept only if `keepsSuffix` is set, which requires that the log has that
    /// exact position.
    mutating func install(
        _ position: LogPosition,
        _ configuration: LoggedConfiguration,
        keepsSuffix: Bool
    ) {
        settledIndex = position.index
        if keepsSuffix {
            compact(through: position.index)
            configurations = [configuration] + configurations.filter { $0.index > position.index }
        } else {
            terms = TermRuns(after: position)
            window.removeAll(next: position.index.next)
            configurations = [configuration]
        }
    }

    /// Shrinks the window to its limits, but never drops an entry after `index`.
    mutating func trimWindow(through index: LogIndex, limits: Limits) {
        while window.count > limits.windowEntriesMax || window.byteCount > limits.windowBytesMax,
            window.first <= index
        {
            // Drop several entries at a time so that trimming is rare, but not many, because answers wait for it.
            let step = min(max(1, window.count / 8), 64)
            window.drop(before: min(index.next, window.first.advanced(by: step)))
        }
    }

    /// Drops the configurations that an applied one has superseded, since no truncation can bring them back.
    mutating func settleConfigurations(through index: LogIndex) {
        settledIndex = index
        var superseded = 0
        while superseded + 1 < configurations.count, configurations[superseded + 1].index <= index {
            superseded += 1
        }
        if superseded > 0 { configurations.removeFirst(superseded) }
    }
}
