import Raft

/// Decides which messages and proposals a busy leader may delay briefly, so that they are batched with later ones.
///
/// A write waits only for the fastest majority. So under a high write rate, the other peers get their entries once per
/// ``hold``, and handle them in one turn with one sync. Commit notices wait for the next entries. If a fast peer slows
/// down, another overtakes it after one hold and counts as fast instead. Also, a small batch of requests waits for the
/// previous write, because a round of syncs costs as much as a dozen requests.
///
/// Only the timing changes, never the content or order: to Raft this looks like a slower link and a slower client.
public struct SendPace {
    /// The longest time for which a message is delayed, in nanoseconds.
    public static let hold: UInt64 = 4_000_000
    /// The nanoseconds over which the write rate is measured, so that a short burst doesn't turn on the delays.
    private static let period: UInt64 = 100_000_000
    /// The number of queued requests that are proposed at once, even while another write is in flight.
    static let batchRequestsMin = 16

    /// The peers by match index, highest first; among equals, the peer that got there first comes first.
    private var ranking: [(peer: NodeID, match: LogIndex)] = []
    private var term = Term.zero
    /// For each peer, a commit index to send without delay, because its readers wait for it or the entry is large.
    private var awaited: [NodeID: LogIndex] = [:]
    private var lastWrite: (through: LogIndex, at: NodeInstant)?
    private var writes: UInt64 = 0
    private var countedSince = NodeInstant(nanoseconds: 0)
    /// Whether the recent write rate exceeds one write per `hold`, which turns on the delays.
    private var isBusy = false

    public init(lastWrite: (through: LogIndex, at: NodeInstant)? = nil) {
        self.lastWrite = lastWrite
    }

    public mutating func noteWrite(through index: LogIndex, now: NodeInstant) {
        lastWrite = (index, now)
        writes += 1
        let elapsed = now.nanoseconds(since: countedSince)
        guard elapsed >= Self.period else { return }
        // Hysteresis: batching itself lowers the write rate, which must not switch the batching off.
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

    /// Returns the minimum number of queued requests for which the leader should make a proposal now.
    public func proposalMin(among members: Configuration, now: NodeInstant) -> Int {
        guard isBusy, let (index, time) = lastWrite, now.nanoseconds(since: time) < Self.hold
        else { return 1 }
        let holders = ranking.count { $0.match >= index && members.isVoter($0.peer) }
        return holders < members.voters.count / 2 ? Self.batchRequestsMin : 1
    }

    /// Returns whether a message may be delayed; call it exactly once for each message, in sending order.
    public mutating func mayWait(_ envelope: Envelope, among members: Configuration) -> Bool {
        // Never delay a large entry's commit notice, or it would wait for as long as this node applies the entry.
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

    /// Returns whether the peer awaits a commit index, which holds up to and including the message that carries it.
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
