import DequeModule
import Ledger
import LedgerStore
import NIOCore

/// Reads of the state that may take long: of items which the view lacks, of requests that only ask, and what
/// all agents of a chain want at the same moment.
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

    /// The three take turns, so that a file's dry run doesn't keep customers' pages waiting.
    var fetches = Deque<Read>()
    var trials = Deque<Read>()
    var chores = Deque<Read>()
    /// Since the loop last rested.
    var spent = TimeAmount.zero

    var count: Int { fetches.count + trials.count + chores.count }
    var isEmpty: Bool { count == 0 }
}

extension ReplicaLoop {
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
                try LedgerRules.validate(request, on: &core.state)
            }
            done(tried.map(\.value))
            return true
        } fail: {
            done(.failure($0))
        }
        add(read, to: \.trials, unlessWaiting: core.settings.readsWaitingMax)
    }

    /// See ``LedgerNode/runChore(_:)``.
    func runChore(_ work: @escaping () -> Void) {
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
        let waiting = slicedReads.fetches + slicedReads.trials + slicedReads.chores
        slicedReads = SlicedReads()
        for read in waiting { read.fail(.notReady) }
    }

    func readSlice() {
        while slicedReads.spent <= .microseconds(limits.readSliceMicroseconds), !slicedReads.isEmpty
        {
            advanceFirst(of: \.fetches)
            advanceFirst(of: \.trials)
            advanceFirst(of: \.chores)
        }
    }

    private func advanceFirst(of queue: SlicedReads.Queue) {
        guard let read = slicedReads[keyPath: queue].popFirst() else { return }
        let begun = NIODeadline.now()
        if isStopped || isStateAway {
            read.fail(.notReady)
        } else if read.deadline <= begun {
            read.fail(.overloaded)
        } else if !read.advance() {
            slicedReads[keyPath: queue].prepend(read)
        }
        slicedReads.spent += .now() - begun
    }

    private func add(_ read: SlicedReads.Read, to queue: SlicedReads.Queue, unlessWaiting most: Int)
    {
        guard !isStopped else { return read.fail(.notReady) }
        guard slicedReads[keyPath: queue].count < most else { return read.fail(.overloaded) }
        slicedReads[keyPath: queue].append(read)
        if slicedReads.count == 1 { readSlice() }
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
