package import AgentCore

extension AgentScan {
    /// Runs all steps of a scan with nothing in between, and returns its result.
    package static func whole(
        from value: Value,
        after name: String? = nil,
        by step: (inout Self) -> Void
    ) -> Value {
        var walk = Self(from: value, after: name)
        while !walk.isDone { step(&walk) }
        return walk.value
    }
}
