import DequeModule
import Raft

/// Returns the answers of forwarded requests from the leader to the follower.
///
/// A short request can have an answer of megabytes, such as a batch that extends large holds. An answer that would
/// delay Raft's messages on the link is not sent: the follower applies the same entry, and looks the answer up.
extension ReplicaCore {
    struct AwaitedAnswer {
        /// The request's key in `forwarded`, where the request stays until it is answered or abandoned.
        let id: UInt64
        let key: String
        let index: LogIndex
    }

    /// The largest answer that is sent in full; heartbeats queue behind it, and could time out on a slow link.
    private static var sentAnswerBytesMax: Int { 64 << 10 }

    /// Sends a follower the answer to the entry that it forwarded, or just a lookup key if the answer is large.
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
            reply = .forwardReply(id: id, .remembered(key: key, at: entry.index))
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

    /// Looks up and delivers the awaited answers whose entries are applied here, at least one and then until
    /// `isTimeUp`.
    mutating func lookUpAwaitedAnswers(until isTimeUp: () -> Bool) {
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
