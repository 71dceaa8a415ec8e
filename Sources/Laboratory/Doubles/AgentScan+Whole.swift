package import AgentCore

extension AgentScan {
    /// What a walk comes to when nothing happens between its steps.
    package static func whole(from value: Value, by step: (inout Self) -> Void) -> Value {
        var walk = Self(from: value)
        while !walk.isDone { step(&walk) }
        return walk.value
    }
}
