/// How the program ends: what scripts and service managers go by.
///
/// Wrong use ends with 2, and a second Ctrl-C with 130.
package enum ExitStatus: Int32 {
    /// Refused or failed.
    case failed = 1
    /// Nothing answers; it may later.
    case unavailable = 69
    /// A node or an agent has ended for good: it doesn't help to start it again before a person has looked.
    case halted = 70
}
