import Raft

/// The checks' own record of one node: its issued and durable writes, its votes, and its progress.
struct NodeRecord: Sendable {
    /// A write as it was issued, with the hashes of its entries.
    struct Write: Sendable {
        var ticket: Ticket
        /// The snapshot that this write installs, if any.
        var install: SnapshotInstall?
        /// The log and configurations that replace the node's own when the snapshot is installed.
        var base: (log: LogTrail, configurations: [LoggedConfiguration])?
        var hardState: HardState?
        var truncateFrom: LogIndex?
        var entries: [Item]
    }

    struct Item: Sendable {
        var hash: UInt64
        var term: Term
        var configuration: LoggedConfiguration?
    }

    /// A log and a hard state, as a disk has them.
    struct Disk: Sendable {
        var hardState = HardState()
        var log = LogTrail()
        /// The configurations in the log, not including the bootstrap configuration.
        var configurations: [LoggedConfiguration] = []

        mutating func take(_ write: Write) {
            if let base = write.base { (log, configurations) = base }
            if let hardState = write.hardState { self.hardState = hardState }
            if let from = write.truncateFrom { truncate(from: from) }
            for item in write.entries { append(item) }
        }

        mutating func append(_ item: Item) {
            log.append(item.hash, term: item.term)
            if let configuration = item.configuration { configurations.append(configuration) }
        }

        mutating func truncate(from index: LogIndex) {
            log.truncate(from: index)
            configurations.removeAll { $0.index >= index }
        }
    }

    /// The disk as it will be once all issued writes are durable.
    private(set) var issued = Disk()
    /// The disk as it is guaranteed to be after any crash.
    private(set) var durable = Disk()
    /// The writes that were issued and aren't known to be durable.
    private(set) var writes: [Write] = []

    /// A snapshot install that a crash interrupted, which a restart may have completed before crashing again.
    private var interrupted: SnapshotInstall?

    /// The node's vote in each term, across all its restarts.
    private(set) var votes: [Term: NodeID] = [:]

    // The node's progress since its last start.
    var term: Term = 0
    var commit: LogIndex = 0
    var applied: LogIndex = 0
    /// The node's active configuration at the end of its last turn.
    var configuration: Configuration?

    /// Records and checks a write that the node's core issued.
    mutating func issue(
        _ batch: PersistBatch,
        _ registry: inout LogRegistry,
        _ committed: CommittedLog
    ) throws(Violation) {
        var write = Write(
            ticket: batch.ticket,
            install: batch.install,
            hardState: batch.hardState,
            truncateFrom: batch.truncateFrom,
            entries: []
        )
        if let install = batch.install { write.base = try issue(install, committed) }
        if let from = batch.truncateFrom { issued.truncate(from: from) }
        if let hardState = batch.hardState { issued.hardState = hardState }
        for entry in batch.entries {
            guard entry.index == issued.log.lastIndex.next else {
                throw Violation(
                    .logsMatch,
                    "entry \(entry.position) is appended to a log that ends at "
                        + "\(issued.log.lastIndex)"
                )
            }
            let item = Item(
                hash: try registry.note(entry, after: issued.log.lastHash),
                term: entry.term,
                configuration: LoggedConfiguration(entry)
            )
            issued.append(item)
            write.entries.append(item)
        }
        writes.append(write)
    }

    /// Records a snapshot install, which replaces the log up to the snapshot's position.
    /// - Returns: The resulting log and configurations, or nil if the node keeps its log.
    private mutating func issue(
        _ install: SnapshotInstall,
        _ committed: CommittedLog
    ) throws(Violation) -> (log: LogTrail, configurations: [LoggedConfiguration])? {
        guard committed.trail.term(at: install.last.index) == install.last.term else {
            throw Violation(.snapshots, "the snapshot at \(install.last) was never committed")
        }
        guard !install.keepsSuffix else {
            let kept = issued.log.hash(at: install.last.index)
            guard kept == committed.trail.hash(at: install.last.index) else {
                throw Violation(.snapshots, "a log that differs from \(install.last) was kept")
            }
            return nil
        }
        beginLog(after: install.last.index, committed)
        return (issued.log, issued.configurations)
    }

    private mutating func beginLog(after index: LogIndex, _ committed: CommittedLog) {
        issued.log.replace(with: committed.trail, through: index)
        issued.configurations = committed.configurations.filter { $0.index <= index }
    }

    /// Records that a restart completed a snapshot install that a crash had interrupted.
    mutating func completeInstall(
        _ last: LogPosition,
        _ hardState: HardState,
        _ committed: CommittedLog
    ) throws(Violation) {
        guard committed.trail.term(at: last.index) == last.term else {
            throw Violation(.snapshots, "the snapshot at \(last) was never committed")
        }
        if issued.log.term(at: last.index) != last.term { beginLog(after: last.index, committed) }
        // The install may have raised the term to the snapshot's, without a vote.
        guard hardState == issued.hardState || hardState == HardState(term: last.term) else {
            throw Violation(.oneVote, "an install left term \(hardState.term) with another vote")
        }
        issued.hardState = hardState
        durable = issued
        interrupted = nil
    }

    /// Records that all writes up to a ticket are durable.
    mutating func becameDurable(through ticket: Ticket) {
        var done = 0
        while done < writes.count, writes[done].ticket <= ticket {
            durable.take(writes[done])
            done += 1
        }
        writes.removeFirst(done)
    }

    /// Checks that a recovered disk holds all durable writes, followed by a prefix of the other issued writes.
    ///
    ///
    /// - Parameters:
    ///   - hardState: The recovered hard state.
    ///   - last: The end of the recovered log.
    ///   - hash: The hash of the recovered log.
    ///   - committed: The cluster's committed log, needed if the node was installing a snapshot.
    /// - Returns: The number of issued writes that were lost.
    /// - Throws: `Violation` if the disk holds anything else.
    mutating func recover(
        hardState: HardState,
        last: LogPosition,
        hash: UInt64,
        _ committed: CommittedLog
    ) throws(Violation) -> Int {
        var disk = durable
        var rest = writes[...]
        while !isFound(disk, hardState, last, hash) {
            guard let write = rest.popFirst() else {
                if let completed = completed(hardState, committed),
                    isFound(completed, hardState, last, hash)
                {
                    disk = completed
                    break
                }
                throw Violation(
                    .recovery,
                    "found term \(hardState.term), vote \(hardState.vote?.name ?? "-"), log to "
                        + "\(last); durable were term \(durable.hardState.term), vote "
                        + "\(durable.hardState.vote?.name ?? "-"), log to "
                        + "\(durable.log.lastIndex)@\(durable.log.lastTerm), and "
                        + "\(writes.count) writes more were issued"
                )
            }
            disk.take(write)
        }
        if let lost = rest.last(where: { $0.install != nil }) { interrupted = lost.install }
        durable = disk
        issued = disk
        writes = []
        term = hardState.term
        commit = 0
        applied = 0
        return rest.count
    }

    /// Returns the disk as it would be if an earlier restart had completed an interrupted snapshot install.
    private func completed(_ hardState: HardState, _ committed: CommittedLog) -> Disk? {
        let install = writes.last { $0.install != nil }?.install ?? interrupted
        guard let install,
            hardState == durable.hardState || hardState == HardState(term: install.last.term)
        else { return nil }
        var copy = self
        copy.beginLog(after: install.last.index, committed)
        copy.issued.hardState = hardState
        return copy.issued
    }

    private func isFound(
        _ disk: Disk,
        _ hardState: HardState,
        _ last: LogPosition,
        _ hash: UInt64
    ) -> Bool {
        disk.hardState == hardState && disk.log.lastIndex == last.index
            && disk.log.lastTerm == last.term && disk.log.lastHash == hash
    }

    /// Records a vote that the node sent, and throws if it already voted differently in that term.
    mutating func voted(for candidate: NodeID, in term: Term) throws(Violation) {
        if let earlier = votes[term], earlier != candidate {
            throw Violation(.oneVote, "voted for \(earlier) and for \(candidate) in term \(term)")
        }
        votes[term] = candidate
    }
}

extension LoggedConfiguration {
    /// Decodes the configuration of a configuration entry, or returns nil for any other entry.
    init?(_ entry: Entry) {
        guard entry.kind == .configuration,
            let configuration = try? Configuration(payload: entry.payload)
        else { return nil }
        self.init(index: entry.index, configuration: configuration)
    }
}
