import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NIOPosix
import NodeInterface
import NodeRoutes
import Synchronization

/// Answers reads, at once from the in-memory view if possible, and otherwise through the node.
final class ReadService: Sendable {
    let node: any LedgerNode
    /// The node's database queries, or nil if the node doesn't support them.
    let queries: (any LedgerQueryService)?
    let configuration: NodeHTTPConfiguration
    private let waiting = Atomic<Int>(0)
    private let compressing = Atomic<Int>(0)
    private let queriesPerClient: ClientQueues
    private let pages: ReplyCache

    init(node: any LedgerNode, configuration: NodeHTTPConfiguration) {
        self.node = node
        queries = node as? any LedgerQueryService
        self.configuration = configuration
        queriesPerClient = ClientQueues(
            runningMax: configuration.limits.queriesPerClientMax,
            waitingMax: configuration.limits.queuedQueriesPerClientMax
        )
        pages = ReplyCache(bytesMax: configuration.limits.replyCacheBytesMax)
    }

    /// Returns the cached reply for this request target with a fresh stamp, if its items haven't changed.
    func cachedReply(for target: String) -> Reply? {
        guard let page = pages[target] else { return nil }
        let startedAt = NIODeadline.now()
        guard let stamp = stamp(ifUnchanged: page) else { return nil }
        let freshness = Freshness(stamp: stamp, since: startedAt)
        if let refusal = refusal(of: page.request.consistency, freshness) { return refusal }
        var reply = page.reply
        reply.freshness = freshness
        return reply
    }

    private func stamp(ifUnchanged page: ReplyCache.Page) -> ReadStamp? {
        if page.request.isSearch { return node.stamp(ifCatalogueUnchangedSince: page.position) }
        let stamp = node.stamp(ifUnchanged: page.request.skus, since: page.position)
        // The body includes the time up to which the stores' sales are known, so that must be unchanged too.
        return stamp?.watermark?.time == page.reply.freshness?.stamp.watermark?.time ? stamp : nil
    }

    /// Caches the successful reply to a search, or a long reply about items whose target has been requested before.
    func cache(_ reply: inout Reply, to request: ReadRequest, for target: String) {
        switch request.consistency {
        case .stale, .bounded: break
        // A session read's position makes its target unlikely to recur.
        case .session, .linearizable: return
        }
        guard reply.status == 200, request.isCacheable, let stamp = reply.freshness?.stamp
        else { return }
        let isLong = reply.body.readableBytes >= configuration.limits.compressedBytesMin
        guard request.isSearch || isLong && !request.skus.isEmpty && pages.isRepeated(target)
        else { return }
        reply.compression = CompressionCache()
        pages.cache(
            ReplyCache.Page(
                target: target,
                request: request,
                position: stamp.position,
                reply: reply
            )
        )
    }

    /// Answers from the in-memory view on the caller's thread; nil if the view lacks the data or isn't fresh enough.
    func immediateReply(to request: ReadRequest) -> Reply? {
        if request.consistency == .linearizable || request.skus.isEmpty { return nil }
        let startedAt = NIODeadline.now()
        guard let items = node.itemsInView(request.skus) else { return nil }
        if case .session(let position) = request.consistency, items.stamp.position < position {
            return nil
        }
        if unverifiedLocation(request, items.value) != nil { return nil }
        return reply(to: request, with: ReadResult(outcome: .items(items), at: startedAt))
    }

    /// Returns the requested location if neither the items nor the node's memory prove that it exists.
    private func unverifiedLocation(_ request: ReadRequest, _ items: [ItemView?]) -> LocationID? {
        guard let location = request.location,
            !items.contains(where: { $0?.isKnown(at: location) ?? false }),
            !node.knowsLocation(location)
        else { return nil }
        return location
    }

    /// Starts a read on the node, or returns an error if too many reads are in flight, in total or for this client.
    ///
    /// If the read starts, the completion runs once, on any thread: by the deadline, or when its turn comes.
    func load(
        _ request: ReadRequest,
        of client: String,
        deadline: NIODeadline,
        completion: @escaping @Sendable (ReadResult) -> Void
    ) -> HTTPProblem? {
        let limits = configuration.limits
        guard waiting.add(1, ordering: .relaxed).newValue <= limits.waitingReadsMax else {
            waiting.subtract(1, ordering: .relaxed)
            return HTTPProblem(.overloaded)
        }
        let finish = { @Sendable [self] (outcome: ReadResult.Outcome) in
            waiting.subtract(1, ordering: .relaxed)
            if request.isDatabaseQuery { queriesPerClient.leave(client) }
            completion(ReadResult(outcome: outcome, at: .now()))
        }
        if request.isDatabaseQuery {
            let isAccepted = queriesPerClient.enter(client) { [self] in
                guard .now() < deadline else { return finish(.failed(.overloaded)) }
                queryDatabase(request, deadline, finish)
            }
            guard isAccepted else {
                waiting.subtract(1, ordering: .relaxed)
                return HTTPProblem(.tooManyRequests)
            }
        } else if request.skus.isEmpty {
            loadDocument(request, deadline, finish)
        } else {
            loadItems(request, deadline, finish)
        }
        return nil
    }

    private func loadItems(
        _ request: ReadRequest,
        _ deadline: NIODeadline,
        _ finish: @escaping Finish
    ) {
        node.items(request.skus, consistency: request.consistency, deadline: deadline) {
            [self] result in
            switch result {
            case .failure(let failure): finish(.failed(failure))
            case .success(let items):
                guard let location = unverifiedLocation(request, items.value) else {
                    return finish(.items(items))
                }
                // A session read at this position never waits. A second quorum round would add time that the items'
                // staleness bound doesn't include.
                let asNew = Consistency.session(minPosition: items.stamp.position)
                node.find(.location(location), consistency: asNew, deadline: deadline) {
                    result in
                    switch result {
                    case .failure(let failure): finish(.failed(failure))
                    case .success(let found): finish(.located(items: items, location: found))
                    }
                }
            }
        }
    }

    /// Returns the deadline for a read that starts now.
    func deadline(for request: ReadRequest) -> NIODeadline {
        let limits = configuration.limits
        if case .session = request.consistency { return .now() + limits.sessionWait }
        return .now() + limits.readTimeout
    }

    /// Compresses a reply's body on another thread, or returns false if too many compressions are in flight.
    func compress(
        _ reply: Reply,
        completion: @escaping @Sendable (ByteBuffer?) -> Void
    ) -> Bool {
        let limit = configuration.limits.compressionsMax
        guard compressing.add(1, ordering: .relaxed).newValue <= limit else {
            compressing.subtract(1, ordering: .relaxed)
            return false
        }
        NIOThreadPool.singleton.submit { [self] state in
            let compressed = state == .active ? reply.compressedBody() : nil
            compressing.subtract(1, ordering: .relaxed)
            completion(compressed)
        }
        return true
    }

    /// Builds the reply for a read that was rejected before it started.
    func reply(with problem: HTTPProblem) -> Reply {
        if problem.reason == .overloaded { return reply(to: .overloaded) }
        return problem.reply
    }

    /// Builds the reply for a failed read, with the node's current position and staleness in its headers.
    func reply(to failure: ReadFailure) -> Reply {
        let status = node.status
        var stamp = ReadStamp(
            position: status.applied,
            staleness: status.staleness,
            node: status.id,
            role: status.role
        )
        var problem: HTTPProblem
        switch failure {
        case .tooStale(let staleness):
            problem = HTTPProblem(.stale)
            problem.members = ["stalenessMs": .number(staleness?.millisecondsRoundedUp)]
            stamp.staleness = staleness
        case .sessionAhead(let applied):
            problem = HTTPProblem(.sessionAhead)
            problem.members = ["position": .number(applied.rawValue)]
        case .noQuorum: problem = HTTPProblem(.noQuorum)
        case .volumeMissing: problem = HTTPProblem(.volumeMissing)
        case .notReady: problem = HTTPProblem(.notReady)
        case .overloaded: problem = HTTPProblem(.overloaded)
        }
        var reply = problem.reply
        reply.freshness = Freshness(stamp: stamp, since: .now())
        return reply
    }
}

extension ReadFailure {
    /// Returns the failure to report when the node hasn't answered by the deadline.
    static func timeout(of consistency: Consistency) -> ReadFailure {
        consistency == .linearizable ? .noQuorum : .overloaded
    }
}

extension ItemView {
    /// Returns whether the item has a stock level or an offer at the location, which proves that the location exists.
    fileprivate func isKnown(at location: LocationID) -> Bool {
        level(at: location) != nil || offer(at: location) != nil
    }
}
