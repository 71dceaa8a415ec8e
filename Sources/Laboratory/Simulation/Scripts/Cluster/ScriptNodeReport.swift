import Raft

/// The messages, writes, events and outcomes that a node's step produced.
struct ScriptNodeReport {
    var packets: [ScriptPacket] = []
    var written: [PersistBatch] = []
    var events: [Event] = []
    var proposals: [ProposalOutcome] = []
    var reads: [ReadOutcome] = []
    var transfers: [TransferOutcome] = []
    var memberships: [MembershipOutcome] = []
    /// A description of behaviour that no correct core would show.
    var fault: String?
    /// The trace of inputs and effects, or nil if tracing is off.
    var trace: [String]?
}
