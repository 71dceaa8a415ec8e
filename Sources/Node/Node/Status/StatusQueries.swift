import Bytes
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import Replica

/// Fetches another node's status, which includes its staleness bound and, from a leader, each member's progress.
///
/// A query is sent once and is never forwarded. The reply is that node's own view, which no quorum confirms.
final class StatusQueries {
    private unowned let node: NodeLoop
    private struct Waiting {
        var node: NodeID
        var done: (NodeStatus?) -> Void
    }

    private static let waitingMax = 256
    private var waiting: [UInt64: Waiting] = [:]
    /// The last query id, which starts at random so that a late reply to an earlier run of this node matches no query.
    private var lastID = UInt64.random(in: .min ... .max)
    lazy var leaderQueries = RequestCoalescer<NodeStatus?>(on: node.eventLoop)

    init(_ node: NodeLoop) { self.node = node }

    func leaderStatus(deadline: NIODeadline, _ done: @escaping (NodeStatus?) -> Void) {
        guard let leader = node.core.raftStatus.leader else {
            done(nil)
            return
        }
        status(of: leader, deadline: deadline) { status in
            done(status?.role == .leader ? status : nil)
        }
    }

    func status(
        of member: NodeID,
        deadline: NIODeadline,
        _ done: @escaping (NodeStatus?) -> Void
    ) {
        guard !node.isStopped, waiting.count < Self.waitingMax else {
            done(nil)
            return
        }
        guard member != node.core.raftStatus.id else {
            node.reporter.publishStatus()
            done(node.shared.status())
            return
        }
        lastID &+= 1
        let id = lastID
        // Fail at once if the peer isn't connected, because the query would never arrive.
        guard send(StatusFrame(id: id, status: nil), to: member) == .queued else {
            done(nil)
            return
        }
        waiting[id] = Waiting(node: member, done: done)
        let bound = NIOLoopBound(node, eventLoop: node.eventLoop)
        node.eventLoop.scheduleTask(deadline: deadline) {
            bound.value.statusQueries.finishStatusQuery(id, nil)
        }
    }

    func receiveStatus(_ payload: RawSpan, from peer: NodeID) {
        guard let frame = StatusFrame(decoding: payload) else {
            node.counters.malformedFrames += 1
            return
        }
        guard var status = frame.status else {
            node.reporter.publishStatus()
            send(StatusFrame(id: frame.id, status: node.shared.status()), to: peer)
            return
        }
        guard waiting[frame.id]?.node == peer, status.id == peer else { return }
        // The encoded status omits clocks, versions and the ledger id, so fill them in from this node's knowledge.
        status.ledger = node.connections.ledger
        status.versions = node.rollback.versions
        status.clocks = node.reporter.clockStatus
        finishStatusQuery(frame.id, status)
    }

    /// Fails the queries to a peer whose connection broke, because they will never be answered.
    func abandonStatusQueries(to peer: NodeID) {
        let lost = waiting.filter { $0.value.node == peer }
        for id in lost.keys.sorted() { finishStatusQuery(id, nil) }
    }

    func abandonStatusQueries() {
        for id in waiting.keys.sorted() { finishStatusQuery(id, nil) }
    }

    private func finishStatusQuery(_ id: UInt64, _ status: NodeStatus?) {
        waiting.removeValue(forKey: id)?.done(status)
    }

    @discardableResult
    private func send(_ frame: StatusFrame, to peer: NodeID) -> SendOutcome {
        defer { node.network.flush() }
        return node.network.sendEncoded(kind: FrameKinds.status, to: peer, frame.encode)
    }
}

/// A status query or its reply, matched by `id`.
struct StatusFrame {
    var id: UInt64
    /// The status in a reply; nil in a query.
    var status: NodeStatus?

    init(id: UInt64, status: NodeStatus?) {
        self.id = id
        self.status = status
    }

    func encode(into bytes: inout [UInt8]) {
        bytes.appendNumber(id)
        status?.encode(into: &bytes)
    }

    init?(decoding bytes: RawSpan) {
        var reader = ByteReader(bytes)
        guard let id = reader.number() else { return nil }
        self.id = id
        guard !reader.isAtEnd else { return }
        guard let status = NodeStatus(decoding: bytes.extracting(droppingFirst: 8)) else {
            return nil
        }
        self.status = status
    }
}
