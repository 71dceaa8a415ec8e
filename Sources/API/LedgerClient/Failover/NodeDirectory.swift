import LedgerAPI
import NIOCore
import Synchronization

/// The nodes that a client knows, its links to them, and the node that it prefers.
///
/// A link is opened on first use, and concurrent callers wait for the same connection attempt. Only links to the
/// preferred node and to explicitly requested nodes stay open; the others are closed soon.
final class NodeDirectory: Sendable {
    private struct Waiter {
        var continuation: CheckedContinuation<Result<NodeLink, Problem>, Never>
        var mayMoveOn: Bool
    }

    private struct Connecting {
        /// The number of the waiter that started this connection attempt.
        let number: Int
        var waiters: [Int: Waiter]
        /// Whether another node accepted a connection well before this attempt could finish.
        var isOvertaken = false
    }

    private enum Slot {
        case empty
        case connecting(Connecting)
        case linked(NodeLink)

        var link: NodeLink? { if case .linked(let link) = self { link } else { nil } }
    }

    private struct State {
        var nodes: [NodeAddress]
        var slots: [Slot]
        var preferred = 0
        /// The nodes that callers have requested explicitly, whose links stay open.
        var named: Set<Int> = []
        /// Links that are draining, and close when their last call ends.
        var leaving: [ObjectIdentifier: NodeLink] = [:]
        var isSettling = false
        var isGoingHome = false
        var waiterCount = 0
        var isClosed = false
    }

    private let group: any EventLoopGroup
    private let options: ClientOptions
    private let state: Mutex<State>

    /// The maximum number of known nodes, since callers can name addresses that the client wasn't given.
    private static let nodesMax = 64

    init(_ nodes: [NodeAddress], group: any EventLoopGroup, options: ClientOptions) {
        precondition(!nodes.isEmpty, "a client needs the address of a node")
        self.group = group
        self.options = options
        let nodes = NodeOrder.nodes(nodes, for: options.spreadBy)
        state = Mutex(State(nodes: nodes, slots: nodes.map { _ in .empty }))
    }

    /// The number of known nodes.
    var count: Int { state.withLock { $0.nodes.count } }

    /// The node to try first, which is the one that answered last.
    var preferred: Int { state.withLock { $0.preferred } }

    /// Makes a node that has just answered the preferred one.
    func prefer(_ node: Int) {
        state.withLock { $0.preferred = node }
    }

    /// Returns the node to try after `failed`, and prefers it unless another call has already moved the preference.
    func node(after failed: Int) -> Int {
        state.withLock { state in
            if state.preferred == failed { state.preferred = (failed + 1) % state.nodes.count }
            return (failed + 1) % state.nodes.count
        }
    }

    /// Moves the preference to the next node if this address is the preferred one.
    func passOver(_ address: NodeAddress) {
        if let known = state.withLock({ $0.nodes.firstIndex(of: address) }) {
            _ = node(after: known)
        }
    }

    /// Returns the node that a caller has requested explicitly, adding it if it is new; nil if the list is full.
    func node(at address: NodeAddress) -> Int? {
        state.withLock { state in
            let node = state.nodes.firstIndex(of: address) ?? state.nodes.count
            if node == state.nodes.count {
                guard node < Self.nodesMax else { return nil }
                state.nodes.append(address)
                state.slots.append(.empty)
            }
            state.named.insert(node)
            return node
        }
    }

    /// Returns the current link to an address, without opening one.
    func existingLink(to address: NodeAddress) -> NodeLink? {
        state.withLock { state in
            state.nodes.firstIndex(of: address).flatMap { state.slots[$0].link }
        }
    }

    /// Returns a failure detector for a node, or nil if there is no other node to fail over to.
    func detector(at node: Int) -> FailureDetector? {
        state.withLock { state in
            let count = state.nodes.count
            guard count > 1 else { return nil }
            // In a cluster of five, two nodes can fail together, so probe two others.
            let others = (count > 3 ? [1, 2] : [1]).map { state.nodes[(node + $0) % count] }
            return FailureDetector(
                node: node,
                others: others,
                nodes: self,
                group: group,
                options: options
            )
        }
    }

    /// Returns the link to a node, connecting if necessary.
    ///
    /// With `mayMoveOn`, it fails early if the connection stalls while another node accepts one.
    func link(
        to node: Int,
        by deadline: NIODeadline,
        mayMoveOn: Bool
    ) async throws(Problem) -> NodeLink {
        if let link = state.withLock({ $0.slots[node].link }), link.isUsable { return link }
        return try await withCheckedContinuation {
            wait(Waiter(continuation: $0, mayMoveOn: mayMoveOn), for: node, until: deadline)
        }.get()
    }

    private func wait(_ waiter: Waiter, for node: Int, until deadline: NIODeadline) {
        enum Step {
            case resume(Result<NodeLink, Problem>)
            case connect(NodeAddress, number: Int)
            case wait(number: Int)
        }
        let step = state.withLock { state -> Step in
            if state.isClosed { return .resume(.failure(.closed)) }
            state.waiterCount += 1
            let number = state.waiterCount
            switch state.slots[node] {
            case .linked(let link) where link.isUsable: return .resume(.success(link))
            case .linked, .empty:
                state.slots[node] = .connecting(
                    Connecting(number: number, waiters: [number: waiter])
                )
                return .connect(state.nodes[node], number: number)
            case .connecting(let connecting) where connecting.isOvertaken && waiter.mayMoveOn:
                return .resume(.failure(.overtaken(state.nodes[node])))
            case .connecting(var connecting):
                connecting.waiters[number] = waiter
                state.slots[node] = .connecting(connecting)
                return .wait(number: number)
            }
        }
        switch step {
        case .resume(let result): waiter.continuation.resume(returning: result)
        case .connect(let address, let number):
            Task { await connect(node, at: address, by: deadline) }
            guard let detector = detector(at: node) else { return }
            Task {
                guard await detector.isOvertaken({ isConnecting(node, number) }) else { return }
                dismissWaiters(at: node, .overtaken(address)) { connecting in
                    guard connecting.number == number else { return [] }
                    connecting.isOvertaken = true
                    return connecting.waiters.filter(\.value.mayMoveOn).keys.sorted()
                }
            }
        case .wait(let number):
            // By the deadline the waiter has usually been resumed, and then this does nothing.
            group.next().scheduleTask(deadline: deadline) { [self] in
                dismissWaiters(at: node, .neverSent) { _ in [number] }
            }
        }
    }

    private func isConnecting(_ node: Int, _ number: Int) -> Bool {
        state.withLock { state in
            guard !state.isClosed, case .connecting(let connecting) = state.slots[node] else {
                return false
            }
            return connecting.number == number
        }
    }

    private func connect(_ node: Int, at address: NodeAddress, by deadline: NIODeadline) async {
        var options = options
        let rest = Duration.nanoseconds((deadline - .now()).nanoseconds)
        options.connectTimeout = min(options.connectTimeout, max(rest, .milliseconds(1)))
        let result: Result<NodeLink, Problem>
        do {
            result = .success(
                try await NodeLink.connect(to: address, on: group, options: options)
            )
        } catch {
            result = .failure(error)
        }
        let (waiters, isClosed) = state.withLock { state -> ([Int: Waiter], Bool) in
            guard case .connecting(let connecting) = state.slots[node] else { return ([:], true) }
            if case .success(let link) = result, !state.isClosed {
                state.slots[node] = .linked(link)
            } else {
                state.slots[node] = .empty
            }
            return (connecting.waiters, state.isClosed)
        }
        if isClosed, case .success(let link) = result { await link.close() }
        if !isClosed { scheduleIdleLinkCleanup() }
        for (_, waiter) in waiters.sorted(by: { $0.key < $1.key }) {
            waiter.continuation.resume(returning: isClosed ? .failure(.closed) : result)
        }
    }

    /// Fails the waiters whose numbers `choose` returns, while the connection attempt continues.
    private func dismissWaiters(
        at node: Int,
        _ problem: Problem,
        _ choose: (inout Connecting) -> [Int]
    ) {
        let waiters = state.withLock { state -> [Waiter] in
            guard case .connecting(var connecting) = state.slots[node] else { return [] }
            defer { state.slots[node] = .connecting(connecting) }
            return choose(&connecting).compactMap { connecting.waiters.removeValue(forKey: $0) }
        }
        for waiter in waiters { waiter.continuation.resume(returning: .failure(problem)) }
    }

    /// Closes every link, after which requests for a link fail with `Problem.closed`.
    func close() async {
        let links = state.withLock { state in
            state.isClosed = true
            let links = state.slots.compactMap(\.link) + state.leaving.values
            for index in state.slots.indices {
                if case .linked = state.slots[index] { state.slots[index] = .empty }
            }
            return links
        }
        for link in links { await link.close() }
    }
}

extension NodeDirectory {
    // MARK: - One connection

    /// Schedules the closing of links to nodes that are neither preferred nor explicitly requested.
    ///
    /// The delay keeps them open during an election, when calls move from node to node.
    private func scheduleIdleLinkCleanup() {
        let isFirst = state.withLock { state in
            defer { state.isSettling = true }
            return !state.isSettling
        }
        guard isFirst else { return }
        group.next().scheduleTask(in: TimeAmount(options.settleTime)) { [weak self] in
            self?.settle()
        }
    }

    /// Drains the links to nodes that are neither preferred nor explicitly requested.
    private func settle() {
        let (links, isAway) = state.withLock { state -> ([NodeLink], Bool) in
            state.isSettling = false
            guard !state.isClosed else { return ([], false) }
            var links: [NodeLink] = []
            for (node, slot) in state.slots.enumerated() {
                guard node != state.preferred, !state.named.contains(node), let link = slot.link
                else { continue }
                state.slots[node] = .empty
                state.leaving[ObjectIdentifier(link)] = link
                links.append(link)
            }
            return (links, options.spreadBy != nil && state.preferred != 0)
        }
        for link in links {
            Task {
                await link.drain()
                state.withLock { $0.leaving[ObjectIdentifier(link)] = nil }
            }
        }
        if isAway { scheduleReturnToFirstNode() }
    }

    /// Schedules a return to the client's first node, with jitter because all of that node's clients left together.
    private func scheduleReturnToFirstNode() {
        let isFirst = state.withLock { state in
            defer { state.isGoingHome = true }
            return !state.isGoingHome
        }
        guard isFirst else { return }
        let pause = options.homeAfter * Double.random(in: 0.5...1.5)
        group.next().scheduleTask(in: TimeAmount(pause)) { [weak self] in
            guard let self else { return }
            Task { await self.goHome() }
        }
    }

    /// Prefers the client's first node again, if it accepts a connection and doesn't report having no leader.
    private func goHome() async {
        state.withLock { $0.isGoingHome = false }
        let deadline = NIODeadline.now() + TimeAmount(options.connectTimeout)
        let link = try? await link(to: 0, by: deadline, mayMoveOn: false)
        if let link, await link.health(within: options.attemptTimeout)?.hasLeader != false {
            prefer(0)
        }
        // Closes whichever link is no longer preferred, and schedules another return if this one failed.
        scheduleIdleLinkCleanup()
    }
}

extension Problem {
    fileprivate static func overtaken(_ node: NodeAddress) -> Problem {
        .unreachable("\(node): this node accepts no connection, while another node does")
    }

    static var closed: Problem {
        Problem(code: .failedPrecondition, reason: .cancelled, message: "the client is closed")
    }
}
