import Raft

/// A message in flight, together with the state if it offers a snapshot, which a real transport would send separately.
struct ScriptPacket {
    let envelope: Envelope
    var state: ScriptMachine?
}
