/// The security of a node's listening ports, for display to operators.
package struct PortStatus: Equatable, Sendable {
    /// The time, in Unix seconds, at which the node will have no valid certificate; nil if it has no certificates.
    package var certificatesEnd: Int64?
    /// The addresses that other machines can reach without TLS.
    package var plaintext: [String] = []
    /// The addresses that other machines can reach without access control.
    package var unguarded: [String] = []

    package init() {}
}
