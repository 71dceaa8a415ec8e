import Ledger
import LedgerDatabase
import LedgerMachine
import NIOCore
import NetSupport
import NodeInterface
import Raft
import Replica

/// Reads the applied state on the node's loop, once it is as fresh as the caller requires.
///
/// Reads go through the run queue, so that a thousand cold items delay no heartbeat.
final class StateReads {
    private unowned let node: NodeLoop
    /// Lookups have their own group because most take microseconds, and shouldn't wait behind long jobs.
    private lazy var lookups = node.makeGroup()
    private lazy var fetches = node.makeGroup()
    private lazy var dryRuns = node.makeGroup()
    private lazy var background = node.makeGroup()
    /// The total encoded size of the dry runs that are in flight.
    var dryRunBytes = 0
    private var readers: [ReadTicket: (ReadFailure?) -> Void] = [:]
    private var lastTicket: UInt64 = 0
    var waitingCount: Int { lookups.count + fetches.count + dryRuns.count }

    init(_ node: NodeLoop) { self.node = node }

    /// Calls `ready` with nil once the state satisfies the consistency level, or with the reason why it doesn't.
    func whenReadable(
        _ consistency: Consistency,
        deadline: NIODeadline,
        _ ready: @escaping (ReadFailure?) -> Void
    ) {
        guard !node.isStopped, !node.health.isDamaged else {
            ready(.notReady)
            return
        }
        switch consistency {
        case .stale:
            ready(node.reporter.hasState ? nil : .notReady)
        case .bounded:
            ready(consistency.failure(atStaleness: node.shared.status().staleness))
        case .session(let position):
            let index = LogIndex(position.rawValue)
            guard index > node.core.appliedIndex else {
                ready(nil)
                return
            }
            let latest = NIODeadline.now() + .milliseconds(node.limits.sessionWaitMilliseconds)
            wait(for: .applied(index), deadline: min(deadline, latest)) { [unowned self] failure in
                ready(
                    failure == nil
                        ? nil
                        : .sessionAhead(applied: Position(node.core.appliedIndex.rawValue))
                )
            }
        case .linearizable where node.reporter.isOutside:
            ready(.noQuorum)
        case .linearizable:
            wait(for: .quorumRound, deadline: deadline, ready)
        }
    }

    /// Calls `ready` with nil once this node has applied the position, or with the reason why it stopped waiting.
    ///
    /// Unlike a session read, it waits until the deadline.
    func whenApplied(
        _ position: Position,
        deadline: NIODeadline,
        _ ready: @escaping (ReadFailure?) -> Void
    ) {
        let index = LogIndex(position.rawValue)
        guard index > node.core.appliedIndex else { return ready(nil) }
        guard !node.isStopped else { return ready(.notReady) }
        wait(for: .applied(index), deadline: deadline, ready)
    }

    private func wait(
        for requirement: ReadRequirement,
        deadline: NIODeadline,
        _ ready: @escaping (ReadFailure?) -> Void
    ) {
        lastTicket += 1
        let ticket = ReadTicket(rawValue: lastTicket)
        readers[ticket] = ready
        node.step(.read(ticket, requirement, deadline: node.instant(of: deadline)))
    }

    /// Resumes the reads that the core has decided in this turn.
    func performEffects() {
        for (ticket, verdict) in node.effects.reads {
            guard let reader = readers.removeValue(forKey: ticket) else { continue }
            switch verdict {
            case .ready: reader(nil)
            case .timedOut: reader(.noQuorum)
            case .overloaded: reader(.overloaded)
            }
        }
    }

    /// Fails all waiting reads because the node has stopped; queued jobs fail when they next run.
    func failAll() {
        failReaders()
        for group in [lookups, fetches, dryRuns, background] { group.liftBudget() }
    }

    func failReaders() {
        let readers = self.readers
        self.readers = [:]
        for reader in readers.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            reader.value(.notReady)
        }
    }

    /// Calls `ready` once the state satisfies the consistency level and earlier lookups have been served.
    ///
    /// The read is queued only after the consistency wait, because all reads that share a quorum round or position wake
    /// up at once.
    func whenScheduled(
        toRead consistency: Consistency,
        deadline: NIODeadline,
        _ ready: @escaping (ReadFailure?) -> Void
    ) {
        whenReadable(consistency, deadline: deadline) { [unowned self] failure in
            if let failure { return ready(failure) }
            let read = Job(deadline: deadline) {
                ready(nil)
                return true
            } fail: {
                ready($0)
            }
            add(read, to: lookups, unlessWaiting: node.core.settings.readsWaitingMax)
        }
    }

    /// Reads items as of one position from the view, first fetching those that aren't cached.
    ///
    /// Each item is fetched only once, because later readers find it in the view.
    func readItems(
        _ skus: [SKU],
        deadline: NIODeadline,
        _ done: @escaping (ReadResult<[ItemView?]>) -> Void
    ) {
        guard !node.isStopped, !node.isStateUnavailable else { return done(.failure(.notReady)) }
        if let items = node.shared.view.read(skus)?.items { return done(stamped { items }) }
        var left = skus[...]
        let read = Job(deadline: deadline) { [unowned self] in
            if let sku = left.popFirst(), !fetch(sku) {
                done(.failure(.notReady))
                return true
            }
            if left.isEmpty { done(fetched(skus)) }
            return left.isEmpty
        } fail: {
            done(.failure($0))
        }
        add(read, to: fetches, unlessWaiting: node.limits.itemFetchesMax)
    }

    /// Dry-runs a request on a temporary overlay of the state, and discards its changes.
    func validate(
        _ request: Request,
        deadline: NIODeadline,
        _ done: @escaping (Result<Answer, ReadFailure>) -> Void
    ) {
        let read = Job(deadline: deadline) { [unowned self] in
            let tried: ReadResult<Answer> = stamped { () throws(SQLiteLedgerState.Failure) in
                try LedgerRules.validate(
                    request,
                    featureVersion: FeatureVersion(active: node.withCore { $0.featureVersion }),
                    on: &node.core.machine.state
                )
            }
            done(tried.map(\.value))
            return true
        } fail: {
            done(.failure($0))
        }
        add(read, to: dryRuns, unlessWaiting: node.core.settings.readsWaitingMax)
    }

    /// See ``LedgerNode/runBackgroundTask(_:)``.
    func runBackgroundTask(_ work: @escaping () -> Void) {
        let read = Job(deadline: .distantFuture) {
            work()
            return true
        } fail: { _ in
            work()
        }
        add(read, to: background, unlessWaiting: node.core.settings.readsWaitingMax)
    }

    private func add(_ read: Job, to group: SchedulingGroup, unlessWaiting countMax: Int) {
        guard !node.isStopped else { return read.fail(.notReady) }
        guard group.count < countMax else { return read.fail(.overloaded) }
        group.add { [node] in
            if node.isStopped || node.isStateUnavailable {
                read.fail(.notReady)
            } else if read.deadline <= .now() {
                read.fail(.overloaded)
            } else {
                return read.advance()
            }
            return true
        }
    }

    /// Ensures that the item is cached in the view, and returns false if the state can't be read.
    private func fetch(_ sku: SKU) -> Bool {
        guard !node.shared.view.keep(sku) else { return true }
        do {
            let key = try node.core.machine.state.itemKey(sku)
            node.shared.view.insert(try node.view.itemView(key), for: sku, key: key)
            node.counters.itemsFetched += 1
            return true
        } catch {
            node.health.stateFailed(error)
            return false
        }
    }

    /// Reads the items that were just fetched, all at the current position.
    private func fetched(_ skus: [SKU]) -> ReadResult<[ItemView?]> {
        stamped { () throws(SQLiteLedgerState.Failure) in
            // If the request is larger than the view, the evicted items are read again here, without yielding.
            try skus.map { sku throws(SQLiteLedgerState.Failure) -> ItemView? in
                if let kept = node.shared.view.read([sku]) { return kept.items[0] }
                return try node.view.itemView(node.core.machine.state.itemKey(sku))
            }
        }
    }

    func find<Row>(_ lookup: Lookup<Row>) -> ReadResult<Row?> {
        stamped { () throws(SQLiteLedgerState.Failure) in
            let row = try lookup.find(in: &node.core.machine.state)
            if row != nil, case .location(let id) = lookup.name { node.shared.note(known: id) }
            return row
        }
    }

    func stamped<Value: Sendable>(
        _ read: () throws(SQLiteLedgerState.Failure) -> Value
    ) -> ReadResult<Value> {
        guard !node.isStateUnavailable else { return .failure(.notReady) }
        do {
            let value = try read()
            let stamp = node.shared.stamp(at: Position(node.core.appliedIndex.rawValue))
            return .success(Stamped(value: value, stamp: stamp))
        } catch {
            node.health.stateFailed(error)
            return .failure(.notReady)
        }
    }
}

typealias ReadResult<Value: Sendable> = Result<Stamped<Value>, ReadFailure>

private struct Job {
    let deadline: NIODeadline
    /// Performs one step of the read, and returns true once the read has been answered.
    let advance: () -> Bool
    let fail: (ReadFailure) -> Void
}
