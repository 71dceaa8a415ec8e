import Raft

/// What a busy leader may hold back for a moment, so that it leaves with what comes later.
///
/// A write waits for the quickest majority only. While writes come thick and fast, the other peers get their entries
/// once a ``hold``, and take them with one turn and one sync; notices of commits wait for the next entries. If one of
/// the quick ones falters, another overtakes it after that hold, and has its place. And a few requests wait for
/// the write before them, since a round to the disks costs as much as a dozen of them.
///
/// It decides only when, never what or in which order: to consensus it is a slower line, and a slower client.
public struct SendPace {
    /// Nanoseconds that a message waits at most.
    public static let hold: UInt64 = 4_000_000
    /// Writes are counted for so many nanoseconds, so that a few in a row hold nothing back.
    private static let period: UInt64 = 100_000_000
    /// So many requests are worth a write of their own, whatever is under way.
    static let worthAWrite = 16

    /// The furthest first, and of equals the one that got there first.
    private var ranking: [(peer: NodeID, match: LogIndex)] = []
    private var term = Term.zero
    /// The commit that a peer is to learn at once: its readers wait for it, or it is of a long entry.
    private var awaited: [NodeID: LogIndex] = [:]
    private var lastWrite: (through: LogIndex, at: NodeInstant)?
    private var writes: UInt64 = 0
    private var countedSince = NodeInstant(nanoseconds: 0)
    /// A hold has lately had more than one write in it.
    private var isBusy = false

    public init(lastWrite: (through: LogIndex, at: NodeInstant)? = nil) {
        self.lastWrite = lastWrite
    }

    public mutating func noteWrite(through index: LogIndex, now: NodeInstant) {
        lastWrite = (index, now)
        writes += 1
        let elapsed = now.nanoseconds(since: countedSince)
        guard elapsed >= Self.period else { return }
        // Requests that wait for each other make fewer writes, which must not end it.
        isBusy = elapsed / writes < (isBusy ? 2 : 1) * Self.hold
        (writes, countedSince) = (0, now)
    }

    public mutating func note(received envelope: Envelope) {
        guard case .appendReply(.accepted(let match, _, _)) = envelope.message,
            envelope.term >= term
        else { return }
        if envelope.term > term { (term, ranking) = (envelope.term, []) }
        if let slot = ranking.firstIndex(where: { $0.peer == envelope.from }) {
            guard match > ranking[slot].match else { return }
            ranking.remove(at: slot)
        }
        let slot = ranking.firstIndex { $0.match < match } ?? ranking.endIndex
        ranking.insert((envelope.from, match), at: slot)
    }

    public mutating func note(sent message: PeerMessage, to peer: NodeID) {
        if case .readIndexReply(_, let index?) = message { hurry(peer, through: index) }
    }

    private mutating func hurry(_ peer: NodeID, through index: LogIndex) {
        awaited[peer] = max(index, awaited[peer] ?? index)
    }

    /// The fewest requests that are proposed now.
    public func proposalMin(among members: Configuration, now: NodeInstant) -> Int {
        guard isBusy, let (index, time) = lastWrite, now.nanoseconds(since: time) < Self.hold
        else { return 1 }
        let holders = ranking.count { $0.match >= index && members.isVoter($0.peer) }
        return holders < members.voters.count / 2 ? Self.worthAWrite : 1
    }

    /// Asked once of each message, in their order.
    public mutating func mayWait(_ envelope: Envelope, among members: Configuration) -> Bool {
        // A notice of its commit that was held back would wait for as long as this node applies it.
        if case .append(let append) = envelope.message,
            let long = append.entries.last(where: { $0.payload.count >= Entry.longPayloadBytes })
        {
            hurry(envelope.to, through: long.index)
        }
        guard isBusy, envelope.term == term else { return false }
        switch envelope.message {
        case .heartbeat(let beat):
            return !isAwaited(beat.commit, by: envelope.to) && beat.sequence == 0
        case .append(let append):
            return !isAwaited(append.commit, by: envelope.to) && !isNeeded(envelope.to, members)
        default:
            return false
        }
    }

    /// So it is up to the message that tells the peer of the commit that is awaited.
    private mutating func isAwaited(_ commit: LogIndex, by peer: NodeID) -> Bool {
        guard let index = awaited[peer] else { return false }
        if commit >= index { awaited[peer] = nil }
        return true
    }

    private func isNeeded(_ peer: NodeID, _ members: Configuration) -> Bool {
        guard members.isVoter(peer) else { return false }
        let ahead = ranking.prefix { $0.peer != peer }.count { members.isVoter($0.peer) }
        return members.isJoint || ahead < members.voters.count / 2
    }
}
