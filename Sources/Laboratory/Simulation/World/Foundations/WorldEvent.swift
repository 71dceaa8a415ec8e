import Raft
import Replica

/// Identifies one run of a node's process, so that events for an earlier run are dropped after a restart.
struct Life: Hashable, Sendable {
    /// The node's index in `World.nodes`.
    var slot: Int32
    /// The number of times that the node's process has started.
    var number: Int32
}

/// A message in flight between two nodes, in its wire encoding.
struct Parcel: Sendable {
    enum Kind: UInt8, Sendable {
        case raft = 1
        case replica = 2
    }

    var from: Int32
    var to: Int32
    /// The connection on which the message was sent, whose failure loses the message.
    var connection: UInt32
    var kind: Kind
    var bytes: [UInt8]
}

/// One attempt of a client to send an operation to a node.
struct Attempt: Hashable, Sendable {
    /// The `client` of an attempt by a store or by head office.
    static let outsider: Int32 = -1

    var client: Int32
    /// The attempt's number among this client's attempts.
    var number: Int32
    var slot: Int32
}

/// An event in the cluster simulation.
enum WorldEvent: Sendable {
    // A node's process.
    case start(slot: Int)
    case tick(Life)
    case turn(Life)
    case resume(slot: Int)

    // A node's log storage.
    case logWrite(Life)
    case logSync(Life)
    case logDurable(Life, Ticket)
    case logFailed(Life, Ticket)
    case logRead(Life, LoadRequest)
    case logReadToApply(Life, ClosedRange<LogIndex>)

    case logCompacted(Life, through: LogIndex)

    // A node's database.
    case stateWrite(Life)
    case checkpoint(Life)
    case snapshotInstalled(Life, LogPosition)

    // Snapshot transfers.
    case snapshotTaken(Life, path: String)
    case chunkRead(Life, ChunkRead)
    case fetchBegun(Life, SnapshotFetch)
    case chunkWritten(Life, LogPosition, SnapshotChunk)

    // The network.
    case parcel(Parcel)
    case arriving(Life, peer: Int, Parcel.Kind)
    case unreachable(Life, peer: Int)
    case interrupted(Life, peer: Int)

    // Clients.
    case request(Attempt, ClientIntent)
    case reply(Attempt, ClientReply)
    case clientTimeout(Attempt)
    case nextOperation(client: Int)

    // Faults and operator actions.
    case fault
    case faultEnds(number: Int)
    case operatorActs
    case levelWanted
    case burstExpires
    case faultDuringBurst
    /// Checks whether all nodes have converged.
    case inspection
}

extension WorldEvent {
    /// The event's kind and target as one number, for the run's fingerprint.
    var code: UInt64 {
        let (kind, place): (UInt64, Int) =
            switch self {
            case .start(let slot): (1, slot)
            case .tick(let life): (2, life.code)
            case .turn(let life): (3, life.code)
            case .resume(let slot): (4, slot)
            case .logWrite(let life): (5, life.code)
            case .logSync(let life): (6, life.code)
            case .logDurable(let life, _): (7, life.code)
            case .logFailed(let life, _): (8, life.code)
            case .logRead(let life, _): (9, life.code)
            case .logReadToApply(let life, _): (10, life.code)
            case .stateWrite(let life): (11, life.code)
            case .checkpoint(let life): (12, life.code)
            case .parcel(let parcel): (13, Int(parcel.from) << 16 | Int(parcel.to))
            case .unreachable(let life, let peer): (14, life.code << 8 | peer)
            case .request(let attempt, _): (15, attempt.code)
            case .reply(let attempt, _): (16, attempt.code)
            case .clientTimeout(let attempt): (17, attempt.code)
            case .nextOperation(let client): (18, client)
            case .fault: (19, 0)
            case .faultEnds(let number): (20, number)
            case .inspection: (21, 0)
            case .operatorActs: (28, 0)
            case .levelWanted: (29, 0)
            case .burstExpires: (30, 0)
            case .faultDuringBurst: (31, 0)
            case .arriving(let life, let peer, _): (32, life.code << 8 | peer)
            case .interrupted(let life, let peer): (33, life.code << 8 | peer)
            case .logCompacted(let life, _): (22, life.code)
            case .snapshotInstalled(let life, _): (23, life.code)
            case .snapshotTaken(let life, _): (24, life.code)
            case .chunkRead(let life, _): (25, life.code)
            case .fetchBegun(let life, _): (26, life.code)
            case .chunkWritten(let life, _, _): (27, life.code)
            }
        return kind << 56 ^ UInt64(truncatingIfNeeded: place)
    }
}

extension Life {
    fileprivate var code: Int { Int(slot) << 24 | Int(number) }
}

extension Attempt {
    fileprivate var code: Int { Int(client) << 40 | Int(slot) << 32 | Int(number) }
}

extension WorldEvent {
    /// The node whose process must be running to handle this event, if any.
    var processSlot: Int? {
        switch self {
        case .tick(let life), .turn(let life), .logWrite(let life), .logSync(let life),
            .logDurable(let life, _), .logFailed(let life, _), .logRead(let life, _),
            .logReadToApply(let life, _), .logCompacted(let life, _), .stateWrite(let life),
            .checkpoint(let life), .snapshotInstalled(let life, _), .snapshotTaken(let life, _),
            .chunkRead(let life, _), .fetchBegun(let life, _),
            .chunkWritten(let life, _, _), .unreachable(let life, _), .arriving(let life, _, _),
            .interrupted(let life, _):
            Int(life.slot)
        case .parcel(let parcel): Int(parcel.to)
        case .request(let attempt, _): Int(attempt.slot)
        case .start, .resume, .reply, .clientTimeout, .nextOperation, .fault, .faultEnds,
            .inspection, .operatorActs, .levelWanted, .burstExpires, .faultDuringBurst:
            nil
        }
    }
}

/// The future events of the cluster simulation.
typealias EventQueue = TimedQueue<WorldEvent>
