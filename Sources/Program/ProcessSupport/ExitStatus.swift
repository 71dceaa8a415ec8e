/// The program's exit codes for failures, on which scripts and service managers rely.
///
/// In addition, invalid usage exits with 2, and a second Ctrl-C with 130.
package enum ExitStatus: Int32 {
    /// The command was refused, or failed.
    case failed = 1
    /// No node answered.
    ///
    /// A later retry may succeed.
    case unavailable = 69
    /// A node or an agent has halted or has damaged files, and restarting it won't help until a person has investigated.
    case halted = 70
}
