/// How the ways to a node are secured, for those who look after it.
package struct PortStatus: Equatable, Sendable {
    /// When the node has no valid certificate any more, in seconds since 1970; nil without any.
    package var certificatesEnd: Int64?
    /// Addresses that are open to other machines, and where everything passes in the clear.
    package var plaintext: [String] = []
    /// Those where whoever comes may do everything.
    package var unguarded: [String] = []

    package init() {}
}
