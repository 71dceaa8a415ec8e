import DequeModule
import Ledger
import LedgerDatabase
import NIOCore
import NodeInterface
import Raft

/// Reads of the state that may take long, alone or together: callers' lookups, items which the view lacks, requests
/// that only ask, and the news that all agents of a chain want at the same moment.
///
/// The loop does them slice by slice, so that they never hold up the cluster's own traffic.
struct SlicedReads {
    struct Read {
        let deadline: NIODeadline
        /// Does a little; true once it has answered.
        let advance: () -> Bool
        let fail: (ReadFailure) -> Void
    }

    typealias Queue = WritableKeyPath<SlicedReads, Deque<Read>>

    struct Spent {
        var onLookups = TimeAmount.zero
        var onOthers = TimeAmount.zero
    }

    /// They have a slice of their own: most take microseconds, and would get one turn for each long read of the others.
    var lookups = Deque<Read>()
    /// The three take turns, so that a file's dry run doesn't keep customers' pages waiting.
    var fetches = Deque<Read>()
    var trials = Deque<Read>()
    var chores = Deque<Read>()
    /// Since the loop last rested.
    var spent = Spent()
    /// What a read adds is left to the slice that is under way.
    var isInSlice = false

    var count: Int { lookups.count + fetches.count + trials.count + chores.count }
    var isEmpty: Bool { count == 0 }
}

extension ReplicaLoop {
    /// Calls back once the state may be read at that level, and the readers who came before have been served.
    ///
    /// The wait for the level comes first, since all who wait for one quorum round or position end it together.
    func whenItsTurn(
        toRead consistency: Consistency,
        deadline: NIODeadline,
        _ ready: @escaping (ReadFailure?) -> Void
    ) {
        whenReadable(consistency, deadline: deadline) { [unowned self] failure in
            if let failure { return ready(failure) }
            let read = SlicedReads.Read(deadline: deadline) {
                ready(nil)
                return true
            } fail: {
                ready($0)
            }
            add(read, to: \.lookups, unlessWaiting: core.settings.readsWaitingMax)
        }
    }

    /// The items as of one position: from the view, or fetched into it first.
    ///
    /// Each is fetched once however many wait for it, since whoever comes later finds it in the view.
    func readItems(
        _ skus: [SKU],
        deadline: NIODeadline,
        _ done: @escaping (ReadResult<[ItemView?]>) -> Void
    ) {
        guard !isStopped, !isStateAway else { return done(.failure(.notReady)) }
        if let items = shared.view.read(skus)?.items { return done(stamped { items }) }
        var left = skus[...]
        let read = SlicedReads.Read(deadline: deadline) { [unowned self] in
            if let sku = left.popFirst(), !fetch(sku) {
                done(.failure(.notReady))
                return true
            }
            if left.isEmpty { done(fetched(skus)) }
            return left.isEmpty
        } fail: {
            done(.failure($0))
        }
        add(read, to: \.fetches, unlessWaiting: limits.itemFetchesMax)
    }

    /// Tries a request on rows over the state's, which are dropped.
    func validate(
        _ request: Request,
        deadline: NIODeadline,
        _ done: @escaping (Result<Answer, ReadFailure>) -> Void
    ) {
        let read = SlicedReads.Read(deadline: deadline) { [unowned self] in
            let tried: ReadResult<Answer> = stamped { () throws(SQLiteLedgerState.Failure) in
                try LedgerRules.validate(
                    request,
                    usingStoreLinks: withCore { $0.usesStoreLinks },
                    on: &core.state
                )
            }
            done(tried.map(\.value))
            return true
        } fail: {
            done(.failure($0))
        }
        add(read, to: \.trials, unlessWaiting: core.settings.readsWaitingMax)
    }

    /// See ``LedgerNode/runBackgroundTask(_:)``.
    func runBackgroundTask(_ work: @escaping () -> Void) {
        let read = SlicedReads.Read(deadline: .distantFuture) {
            work()
            return true
        } fail: { _ in
            work()
        }
        add(read, to: \.chores, unlessWaiting: core.settings.readsWaitingMax)
    }

    /// Those who wait are told that there is nothing to be read here now.
    func failSlicedReads() {
        let waiting =
            slicedReads.lookups + slicedReads.fetches + slicedReads.trials + slicedReads.chores
        slicedReads = SlicedReads()
        for read in waiting { read.fail(.notReady) }
    }

    func readSlice() {
        slicedReads.isInSlice = true
        defer { slicedReads.isInSlice = false }
        while true {
            let (spent, begun) = (slicedReads.spent, NIODeadline.now())
            if !slicedReads.lookups.isEmpty,
                spent.onLookups <= .microseconds(limits.lookupSliceMicroseconds)
            {
                advanceFirst(of: \.lookups, at: begun)
                slicedReads.spent.onLookups += .now() - begun
            } else if slicedReads.count > slicedReads.lookups.count,
                spent.onOthers <= .microseconds(limits.readSliceMicroseconds)
            {
                advanceFirst(of: \.fetches, at: begun)
                advanceFirst(of: \.trials, at: begun)
                advanceFirst(of: \.chores, at: begun)
                slicedReads.spent.onOthers += .now() - begun
            } else {
                return
            }
        }
    }

    private func advanceFirst(of queue: SlicedReads.Queue, at now: NIODeadline) {
        guard let read = slicedReads[keyPath: queue].popFirst() else { return }
        if isStopped || isStateAway {
            read.fail(.notReady)
        } else if read.deadline <= now {
            read.fail(.overloaded)
        } else if !read.advance() {
            slicedReads[keyPath: queue].prepend(read)
        }
    }

    private func add(_ read: SlicedReads.Read, to queue: SlicedReads.Queue, unlessWaiting most: Int)
    {
        guard !isStopped else { return read.fail(.notReady) }
        guard slicedReads[keyPath: queue].count < most else { return read.fail(.overloaded) }
        slicedReads[keyPath: queue].append(read)
        guard !slicedReads.isInSlice else { return }
        readSlice()
        goOnAfterRest()
    }

    /// Sees to it that the view has an item; false when the state has failed.
    private func fetch(_ sku: SKU) -> Bool {
        guard !shared.view.keep(sku) else { return true }
        do {
            let key = try core.state.itemKey(sku)
            shared.view.insert(try itemView(key), for: sku, key: key)
            counters.itemsFetched += 1
            return true
        } catch {
            stateFailed(error)
            return false
        }
    }

    /// Reads what was fetched, all as of now.
    private func fetched(_ skus: [SKU]) -> ReadResult<[ItemView?]> {
        stamped { () throws(SQLiteLedgerState.Failure) in
            // Where more was asked for than the view holds, what it has lost is read in one go.
            try skus.map { sku throws(SQLiteLedgerState.Failure) -> ItemView? in
                if let kept = shared.view.read([sku]) { return kept.items[0] }
                return try itemView(core.state.itemKey(sku))
            }
        }
    }
}
