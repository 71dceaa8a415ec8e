import DequeModule
import Raft

/// The way back of a forwarded request.
///
/// A short request can have an answer of megabytes, such as that to a batch that extends large holds. What would
/// crowd consensus out of the line is not sent: the follower applies the same entry, and looks it up.
extension ReplicaCore {
    struct AwaitedAnswer {
        /// Its key in `forwarded`, where it stays until it is told or given up.
        let id: UInt64
        let key: String
        let index: LogIndex
    }

    /// Heartbeats wait behind it, and over a thin line the follower would lose its leader.
    private static var sentAnswerBytesMax: Int { 64 << 10 }

    /// Tells a follower what came of the entry that it had forwarded.
    mutating func reply(
        _ answer: Machine.Output,
        of entry: Entry,
        to peer: NodeID,
        id: UInt64,
        isCongested: (NodeID) -> Bool
    ) {
        let bytes = Machine.encode(answer)
        var reply = PeerMessage.forwardReply(id: id, .answered(bytes))
        if bytes.count > settings.shortAnswerBytes,
            bytes.count > Self.sentAnswerBytesMax || isCongested(peer),
            let key = Machine.lookupKey(for: answer, of: entry.payload)
        {
            let short = PeerMessage.forwardReply(id: id, .remembered(key: key, at: entry.index))
            if short.version <= versions[peer] ?? 0 { reply = short }
        }
        peerMessages.append((peer, reply))
    }

    mutating func receive(
        _ result: ForwardResult,
        id: UInt64,
        from sender: NodeID,
        now: NodeInstant
    ) {
        guard let requested = forwarded[id], requested.leader == sender else { return }
        let origin = requested.queued.origin
        switch result {
        case .answered(let bytes):
            if let answer = Machine.decode(bytes) {
                finish(origin, .answered(answer), at: Machine.logIndex(of: answer))
            } else {
                malformedMessages += 1
                finish(origin, .unknown)
            }
        case .remembered(let key, let index):
            return awaitedAnswers.append(AwaitedAnswer(id: id, key: key, index: index))
        case .applied(let index): finish(origin, .applied(index), at: index)
        case .noLeader: takeBack(requested, id: id, now: now)
        case .overloaded: finish(origin, .overloaded)
        case .unknown: finish(origin, .unknown)
        }
        forwarded[id] = nil
    }

    /// Tells of those whose entries are applied here, one at least.
    mutating func recallAnswers(until isTimeUp: () -> Bool) {
        while let awaited = awaitedAnswers.first, halted == nil {
            guard let requested = forwarded[awaited.id] else {
                awaitedAnswers.removeFirst()
                continue
            }
            guard awaited.index <= applied, damage == nil, !isInstalling else { return }
            awaitedAnswers.removeFirst()
            forwarded[awaited.id] = nil
            finish(requested.queued.origin, lookUp(awaited), at: awaited.index)
            if isTimeUp() { return }
        }
    }

    private mutating func lookUp(_ awaited: AwaitedAnswer) -> WriteResult<Machine.Output> {
        do {
            return try machine.lookUp(awaited.key, at: awaited.index).map { .answered($0) }
                ?? .unknown
        } catch {
            fail(error)
            return .unknown
        }
    }
}
