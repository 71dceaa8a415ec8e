/// Keeps a leader in office while a long message is in transit.
///
/// On a slow link, one message can take longer than an election timeout, and heartbeats queue behind it. An election
/// would not help, because the next leader would send the same message and be deposed too. So both ends count a partly
/// received message as contact (rule 4).
extension RaftCore {
    mutating func messageArriving(
        from peer: NodeID,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        if role == .leader {
            if let slot = slot(of: peer) { peers[slot].lastSeenAt = now }
        } else if peer == leader, electionElapsedTicks >= settings.heartbeatTicks {
            try noteLeaderContact(from: peer, &effects)
            reply(.appendReply(.stillReceiving), to: peer, &effects)
        }
    }
}

extension AppendReply {
    /// An empty rejection, which leaders of every release treat only as a sign of life.
    ///
    /// A heartbeat reply would not do, because it makes the leader send the long message again.
    static var stillReceiving: AppendReply { .rejected(previous: 0, hint: .zero) }
}
