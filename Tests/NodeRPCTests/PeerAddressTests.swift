import Replica
import Testing

@testable import NodeRPC

@Suite struct PeerAddressTests {
    @Test(arguments: [
        ("10.0.0.4:7001", true), ("host:1", true), ("[::1]:7001", true), ("", false),
        ("host", false), ("host:0", false), ("host:65536", false), (":1", false),
        ("ho st:1", false), (String(repeating: "h", count: 254) + ":1", false),
    ])
    func `a peer address must be HOST:PORT with a valid, nonzero port`(
        text: String,
        isAddress: Bool
    ) {
        #expect(AdminRequest.isPeerAddress(text) == isAddress)
    }
}
