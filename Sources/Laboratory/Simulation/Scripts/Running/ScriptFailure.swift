/// A scenario's failure: the command that failed, what was found instead, and the cluster's state.
struct ScriptFailure {
    let line: Script.Line
    let found: String
    /// The output of `show all` and `show network` at the time of the failure.
    let view: [String]

    func lines(file: String) -> [String] {
        ["\(file):\(line.number): \(line.text)", "  found: \(found)"] + view
    }
}
