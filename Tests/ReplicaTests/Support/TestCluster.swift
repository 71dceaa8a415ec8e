public import Ledger
public import LedgerMachine
import Raft
import RaftTransport

@testable import Node
@testable import Replica

extension InMemoryLedgerState: ReplicaState {
    public typealias Transaction = Position

    public mutating func seal(
        term: UInt64,
        membership: [UInt8]
    ) -> Position { header.position }
}

/// A cluster of `ReplicaCore`s on one thread, in which the test controls every message, log write and clock.
struct TestCluster {
    typealias Core = ReplicaCore<LedgerMachine<InMemoryLedgerState>>

    var nodes: [NodeID: Core] = [:]
    let ids: [NodeID]
    /// The monotonic clock, which all nodes can share because readings of different nodes are never compared.
    var now = NodeInstant(nanoseconds: 1_000_000_000)
    var wall: UInt64 = 1_700_000_000_000_000
    /// The error of each node's wall clock, in microseconds.
    var wallErrors: [NodeID: Int64] = [:]
    /// The nodes that act like the first protocol version, and so get no clock queries.
    var nodesWithoutClockQueries: Set<NodeID> = []
    /// Whether replies to clock queries are dropped.
    var losesTimes = false
    /// The minimum number of queued requests for which a leader makes a proposal.
    var proposalMin = 1
    var verdicts: [SubmitToken: WriteResult<Answer>] = [:]
    /// All write verdicts, in the order in which the nodes gave them.
    var allVerdicts: [WriteVerdict<Answer>] = []
    var reads: [ReadTicket: ReadVerdict] = [:]
    var inbox: [(to: NodeID, input: ReplicaInput)] = []
    var cut: Set<NodeID> = []
    /// The nodes that the others know to be disconnected.
    var disconnected: Set<NodeID> = []
    /// The nodes whose log writes never complete, each with its latest ticket.
    private var stalled: [NodeID: Ticket] = [:]
    /// The links' rate in bytes per second for entries and snapshot chunks; other messages queue behind those.
    var lineRate: UInt64?
    private var lineFreeAt: [[NodeID]: NodeInstant] = [:]
    /// The total bytes that have been sent at `lineRate`.
    private(set) var carriedBytes = 0
    /// Whether every link reports that a lot of data is queued for its socket.
    var isCongested = false
    /// The nodes that ignore all inputs, even ticks.
    var busy: Set<NodeID> = []
    /// The nodes that have time to apply only one entry per turn.
    var overworked: Set<NodeID> = []
    /// The delay of each node's outgoing messages, in nanoseconds.
    var delays: [NodeID: UInt64] = [:]
    private var inFlight: [(due: NodeInstant, to: NodeID, input: ReplicaInput)] = []
    var admin: [AdminToken: AdminResult] = [:]
    /// The snapshots that each node has taken, by position.
    var copies: [NodeID: [LogPosition: InMemoryLedgerState]] = [:]
    /// The numbers of the snapshot chunks to drop, counted in sending order.
    var lostChunks: Set<Int> = []
    var sentChunks = 0
    /// The offsets of all snapshot chunk requests, in order.
    var requestedOffsets: [UInt64] = []
    var installs: [NodeID] = []
    /// The simulated size of a snapshot, whose bytes are only filler for the state in `copies`.
    var copyBytes: UInt64 = 2_500_000
    private var lastToken: UInt64 = 0

    static let tick: UInt64 = 10_000_000

    init(_ count: Int, spares: Int = 0, change: (inout ReplicaSettings) -> Void = { _ in }) throws {
        ids = (1...count + spares).compactMap { NodeID("n\($0)") }
        let configuration = Configuration(voters: Array(ids.prefix(count))) ?? .empty
        for (seed, id) in ids.enumerated() {
            var settings = ReplicaSettings(
                raft: RaftConfiguration(id: id, electionTicks: 30, heartbeatTicks: 5)
            )
            change(&settings)
            nodes[id] = try Core(
                settings: settings,
                restoring: RestoredState(
                    configuration: seed < count ? configuration : .empty
                ),
                appliedIn: 0,
                seed: UInt64(seed),
                machine: LedgerMachine(InMemoryLedgerState())
            )
        }
    }

    /// Restarts a node with only the given entries and term.
    mutating func restart(_ id: NodeID, entries: [Entry] = [], term: Term = 0) throws {
        nodes[id] = try Core(
            settings: ReplicaSettings(
                raft: RaftConfiguration(id: id, electionTicks: 30, heartbeatTicks: 5)
            ),
            restoring: RestoredState(
                configuration: Configuration(voters: ids) ?? .empty,
                hardState: HardState(term: term),
                entries: entries,
                appliedIndex: 0
            ),
            appliedIn: 0,
            seed: 4_711 + UInt64(ids.firstIndex(of: id) ?? 0),
            machine: LedgerMachine(InMemoryLedgerState())
        )
    }

    var leader: NodeID? {
        ids.filter { !cut.contains($0) && nodes[$0]?.raftStatus.role == .leader }
            .max { (nodes[$0]?.raftStatus.term ?? 0) < (nodes[$1]?.raftStatus.term ?? 0) }
    }

    var followers: [NodeID] { ids.filter { $0 != leader && !cut.contains($0) } }

    mutating func step(_ id: NodeID, _ input: ReplicaInput) {
        if !busy.contains(id) { nodes[id]?.step(input, now: now) }
    }

    /// Runs one turn of a node, carries out its effects at once, and queues its messages.
    mutating func flush(_ id: NodeID, until isTimeUp: () -> Bool = { false }) {
        let isOverworked = overworked.contains(id)
        var effects = ReplicaEffects<Answer>()
        let wall = UInt64(Int64(wall) + wallErrors[id, default: 0])
        nodes[id]?.replicate(
            now: now,
            wallMicroseconds: wall,
            proposalMin: proposalMin,
            isConnected: { [disconnected] in !disconnected.contains($0) },
            into: &effects
        )
        nodes[id]?.conclude(
            now: now,
            isCongested: { [isCongested] _ in isCongested },
            until: { isOverworked || isTimeUp() },
            into: &effects
        )
        for batch in effects.persist {
            if let install = batch.install { finish(install, on: id) }
            if stalled[id] != nil {
                stalled[id] = batch.ticket
            } else {
                inbox.append((id, .storageDone(batch.ticket)))
            }
        }
        carryStates(effects, of: id)
        for (token, result) in effects.admin { admin[token] = result }
        for envelope in effects.send where !cut.contains(id) && !cut.contains(envelope.to) {
            deliver(.raft(envelope), from: id, to: envelope.to)
        }
        for (peer, message) in effects.peerMessages where !cut.contains(id) && !cut.contains(peer) {
            if isLost(message) { continue }
            if case .clockQuery = message, nodesWithoutClockQueries.contains(peer) { continue }
            deliver(.peer(message, from: id), from: id, to: peer)
        }
        for verdict in effects.verdicts {
            verdicts[verdict.token] = verdict.result
            allVerdicts.append(verdict)
        }
        for (ticket, verdict) in effects.reads { reads[ticket] = verdict }
    }

    private mutating func deliver(_ input: ReplicaInput, from: NodeID, to: NodeID) {
        var leaves = max(now, lineFreeAt[[from, to]] ?? now)
        if let lineRate, let (count, isOfConsensus) = input.load {
            func after(_ bytes: Int) -> NodeInstant {
                leaves.advanced(byNanoseconds: UInt64(bytes) * 1_000_000_000 / lineRate)
            }
            let chunk = PeerNetworkLimits.progressBytes
            for bytes in stride(from: chunk, to: count, by: chunk) {
                let arriving = ReplicaInput.arriving(from: from, isOfConsensus: isOfConsensus)
                inFlight.append((after(bytes), to, arriving))
            }
            leaves = after(count)
            lineFreeAt[[from, to]] = leaves
            carriedBytes += count
        }
        let due = leaves.advanced(byNanoseconds: delays[from] ?? 0)
        if delays[from] != nil || due > now {
            inFlight.append((due, to, input))
        } else {
            inbox.append((to, input))
        }
    }

    private mutating func isLost(_ message: PeerMessage) -> Bool {
        switch message {
        case .snapshotRequest(_, let offset):
            requestedOffsets.append(offset)
            return false
        case .snapshotChunk:
            sentChunks += 1
            return lostChunks.remove(sentChunks) != nil
        case .clockReply:
            return losesTimes
        default:
            return false
        }
    }

    /// Simulates the driver's disk work for snapshots and their chunks, which completes at once.
    private mutating func carryStates(_ effects: ReplicaEffects<Answer>, of id: NodeID) {
        guard let node = nodes[id] else { return }
        for peer in effects.takeSnapshots {
            copies[id, default: [:]][node.appliedPosition] = node.machine.state
            inbox.append(
                (id, .snapshotTaken(peer: peer, node.appliedPosition, node.appliedConfiguration))
            )
        }
        if let fetch = effects.beginFetch {
            inbox.append((id, .fetchBegun(fetch.last, offset: 0)))
        }
        for chunk in effects.readChunks {
            let read = copies[id]?[chunk.position] == nil ? nil : self.chunk(for: chunk)
            inbox.append((id, .chunkRead(peer: chunk.peer, chunk.position, read)))
        }
        for (position, chunk) in effects.writeChunks {
            inbox.append(
                (
                    id,
                    chunk.end == chunk.totalBytes
                        ? .fetchCompleted(position) : .chunkWritten(position, offset: chunk.end)
                )
            )
        }
    }

    private func chunk(for chunk: ChunkRead) -> SnapshotChunk {
        let count = Int(min(chunk.bytesMax, copyBytes - chunk.offset))
        return SnapshotChunk(
            offset: chunk.offset,
            totalBytes: copyBytes,
            totalChecksum: 1,
            checksum: 2,
            bytes: [UInt8](repeating: 3, count: count)
        )
    }

    private mutating func finish(_ install: SnapshotInstall, on id: NodeID) {
        let copy = ids.lazy.compactMap { [copies] in copies[$0]?[install.last] }.first
        guard let copy else { return }
        installs.append(id)
        nodes[id]?.finishInstall(LedgerMachine(copy))
    }

    /// Kills a node; each other node is notified `times` times that it is unreachable.
    mutating func kill(_ node: NodeID, noticed times: Int) {
        cut.insert(node)
        disconnected.insert(node)
        for id in ids where id != node {
            for _ in 0..<times { step(id, .peerUnreachable(node)) }
        }
    }

    mutating func stallLog(of id: NodeID) { stalled[id] = 0 }

    mutating func releaseLog(of id: NodeID) {
        if let ticket = stalled.removeValue(forKey: id) { step(id, .storageDone(ticket)) }
        settle()
    }

    /// Compacts the log of every reachable node up to its applied index.
    mutating func compactAll() {
        for id in ids where !cut.contains(id) {
            guard let applied = nodes[id]?.appliedIndex, applied > 0 else { continue }
            step(id, .compacted(through: applied))
        }
        settle()
    }

    /// Sends an admin request to a node, and runs until that node answers.
    mutating func administer(_ request: AdminRequest, at id: NodeID) -> AdminResult? {
        lastToken += 1
        let token = AdminToken(rawValue: lastToken)
        step(
            id,
            .administer(token, request, deadline: now.advanced(byNanoseconds: 2_000_000_000))
        )
        settle()
        for _ in 0..<300 where admin[token] == nil { run(ticks: 1) }
        return admin[token]
    }

    /// Delivers queued inputs and runs turns until no input is left.
    mutating func settle() {
        for id in ids { flush(id) }
        while !inbox.isEmpty {
            let batch = inbox
            inbox = []
            for (id, input) in batch { step(id, input) }
            for id in ids { flush(id) }
        }
    }

    /// Advances the clocks tick by tick, delivering all due messages after each tick.
    mutating func run(ticks: Int) {
        for _ in 0..<ticks {
            now = now.advanced(byNanoseconds: Self.tick)
            wall += Self.tick / 1_000
            for id in ids { step(id, .tick) }
            for message in inFlight where message.due <= now {
                inbox.append((message.to, message.input))
            }
            inFlight.removeAll { $0.due <= now }
            settle()
        }
    }

    /// Advances all clocks without ticks or turns, as if every node were paused.
    mutating func pass(seconds: UInt64) {
        now = now.advanced(byNanoseconds: seconds * 1_000_000_000)
        wall += seconds * 1_000_000
    }

    /// Runs until a reachable node leads and has applied an entry, and returns that node.
    mutating func electLeader() throws -> NodeID {
        for _ in 0..<500 {
            run(ticks: 1)
            if let leader, nodes[leader]?.appliedIndex ?? 0 > 0 { return leader }
        }
        throw NoLeader()
    }

    struct NoLeader: Error {}

    mutating func submit(
        _ command: Command,
        id: String,
        at node: NodeID,
        timeout: UInt64 = 30_000_000_000
    ) -> SubmitToken {
        lastToken += 1
        let token = SubmitToken(rawValue: lastToken)
        let request = Request(
            id: RequestID(unchecked: id),
            actor: Actor(unchecked: "test"),
            command: command
        )
        var entry: [UInt8] = []
        LedgerEntry.encode(request, into: &entry)
        step(
            node,
            .submit(
                Write(token, commands: [entry], deadline: now.advanced(byNanoseconds: timeout))
            )
        )
        return token
    }

    /// Submits a command, and runs until it has a verdict.
    mutating func execute(_ command: Command, id: String, at node: NodeID) -> WriteResult<Answer>? {
        let token = submit(command, id: id, at: node)
        settle()
        for _ in 0..<600 where verdicts[token] == nil { run(ticks: 1) }
        return verdicts[token]
    }

    /// Returns the staleness bound that a node would report now, in nanoseconds.
    func age(_ id: NodeID) -> UInt64? {
        nodes[id]?.completeAsOf.map { now.nanoseconds(since: $0) }
    }
}

extension ReplicaInput {
    /// The payload size of a message that can be large, and whether it is a Raft message; nil for other inputs.
    fileprivate var load: (count: Int, isOfConsensus: Bool)? {
        switch self {
        case .peer(.snapshotChunk(_, let chunk), _): return (chunk.bytes.count, false)
        case .peer(.forward(_, let entry), _): return (entry.count, false)
        case .raft(let envelope):
            guard case .append(let append) = envelope.message else { return nil }
            return (append.entries.reduce(0) { $0 + $1.payload.count }, true)
        default: return nil
        }
    }
}

extension Int {
    /// The backlog at which applying pauses.
    static let pausing = 65_536
}

extension WriteResult<Answer> {
    var answer: Answer? {
        if case .answered(let answer) = self { answer } else { nil }
    }
}

extension Command {
    static func item(_ sku: String) -> Command {
        .upsertItem(UpsertItem(sku: SKU(unchecked: sku), title: sku))
    }

    static func place(_ id: String) -> Command {
        .upsertLocation(UpsertLocation(id: LocationID(unchecked: id), name: id))
    }

    static func receive(_ quantity: Quantity, _ sku: String, at location: String) -> Command {
        .receive(Receive(lines: [.init(sku, location, quantity)]))
    }

    static func reserve(
        _ id: String,
        _ quantity: Quantity,
        _ sku: String,
        at location: String,
        ttl: UInt64 = 60_000
    ) -> Command {
        .reserve(
            Reserve(
                reservation: ReservationID(unchecked: id),
                owner: Owner(kind: .customer, reference: Reference(unchecked: "c1")),
                lines: [.init(sku, location, quantity)],
                ttl: Milliseconds(ttl)
            )
        )
    }
}

extension StockLine {
    init(_ sku: String, _ location: String, _ quantity: Quantity) {
        self.init(
            sku: SKU(unchecked: sku),
            location: LocationID(unchecked: location),
            quantity: quantity
        )
    }
}

/// Works like `#require` for the result of a mutating call, which that macro can't take as its argument.
func unwrap<Value>(_ value: Value?) throws -> Value {
    guard let value else { throw MissingValue() }
    return value
}

struct MissingValue: Error {}
