import Ledger
import Raft
import RaftLog
import Replica

/// A ring buffer of the latest events, which is cheap to keep because they are formatted only on demand.
struct Trace: Sendable {
    enum Fact: Sendable {
        case sent(Envelope)
        case received(Envelope)
        case heard(PeerMessage, from: Int)
        case unreachable(Int)
        case event(Event)
        case durable(Ticket)
        case logError(LogError)
        case tornTail(bytes: Int)
        case startFailed(String)
        case started(applied: Position, last: LogIndex)
        case crashed(CrashKind)
        case halted(ReplicaHalt)
        case paused
        case resumed
        case fault(FaultKind, [Int])
        case faultEnds(FaultKind)
        case stage(World.Stage)
        case exchanged(SnapshotInstall)
        case fetchFailed(String)
        case change(MembershipChange)
        case administered(AdminResult)
        case called(client: Int, ClientIntent)
        case told(client: Int, ClientReply)
    }

    private struct Line: Sendable {
        var time: WorldTime
        /// The index of the node that the event concerns, or -1 for none.
        var slot: Int
        var fact: Fact
    }

    private static let retainedMax = 400

    private var ring: [Line] = []
    private var oldest = 0
    private let sink: (@Sendable (String) -> Void)?
    /// The nodes' names, by index.
    var names: [NodeID] = []

    init(sink: (@Sendable (String) -> Void)?) { self.sink = sink }

    mutating func add(_ time: WorldTime, _ slot: Int?, _ fact: Fact) {
        let line = Line(time: time, slot: slot ?? -1, fact: fact)
        if let sink { sink(text(line)) }
        if ring.count < Self.retainedMax {
            ring.append(line)
        } else {
            ring[oldest] = line
            oldest = (oldest + 1) % Self.retainedMax
        }
    }

    /// The retained events as text, oldest first.
    var lines: [String] { (ring[oldest...] + ring[..<oldest]).map { text($0) } }

    private func text(_ line: Line) -> String {
        let name = names.indices.contains(line.slot) ? names[line.slot].name : "--"
        return "\(line.time) \(name) \(TraceText.describe(for: line.fact, names))"
    }
}
