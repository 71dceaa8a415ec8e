import Raft

/// A command that advances the scenario.
enum ScriptStep {
    // Time.
    case tick([ScriptNodes], Int)
    case heartbeat([ScriptNodes])
    case timeout([ScriptNodes])
    case campaign([ScriptNodes])
    case lapse([ScriptNodes])

    // The network.
    case deliver([ScriptLinks], limit: Int)
    case stabilize
    case converge(turnsMax: Int)
    case drop([ScriptLinks], limit: Int)
    case duplicate([ScriptLinks])
    case delay([ScriptLinks])
    case shuffle([ScriptLinks], seed: UInt64)
    case cut([ScriptLinks])
    case isolate([ScriptNodes])
    case partition([[ScriptNodes]])
    case heal([ScriptLinks], [ScriptNodes])

    // Disks and state machines.
    case mode(ScriptMode, isManual: Bool, [ScriptNodes])
    case deliverMode(isManual: Bool)
    case persist([ScriptNodes], limit: Int)
    case persistFail([ScriptNodes])
    /// Applies all entries, or those up to an index, or that many entries if the index is already applied.
    case apply([ScriptNodes], LogIndex?)
    case crash([ScriptNodes])
    case restart([ScriptNodes], applied: LogIndex?)
    case compact([ScriptNodes], through: LogIndex)

    // Requests and injected messages.
    case request(ScriptNodes, ScriptRequest)
    case inject(from: ScriptNodes, to: ScriptNodes, ScriptMadeUp)
}

/// An activity of a node that is either automatic or controlled by the script.
enum ScriptMode {
    case persist
    case apply
}

/// A request from a client or an administrator to a node.
enum ScriptRequest {
    case propose(String, label: String?)
    case read(label: String?)
    case transfer(to: ScriptNodes?)
    case change(ScriptChange)
}

/// A membership change, whose node references (such as `leader`) are resolved when it runs.
enum ScriptChange {
    case add(ScriptNodes)
    case remove(ScriptNodes)
    case promote(ScriptNodes)
    case demote(ScriptNodes)
    case replace(ScriptNodes, with: ScriptNodes)
    case exactly(voters: [ScriptNodes], learners: [ScriptNodes])
}

/// A message that the script injects, which no node sent.
struct ScriptMadeUp {
    let kind: ScriptMessageKind
    let values: [ScriptField: ScriptValue]

    subscript(field: ScriptField) -> ScriptValue? { values[field] }
}
