/// A line that a run prints.
enum ScriptOutput {
    /// A line of a `show` command, which is compared with the golden file.
    case shown(String)
    /// A line of the trace, which is only printed.
    case traceLine(String)
}
