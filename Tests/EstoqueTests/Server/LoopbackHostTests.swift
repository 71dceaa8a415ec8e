import Testing

@testable import Server

struct LoopbackHostTests {
    @Test(arguments: ["localhost", "LocalHost", "127.0.0.1", "127.0.1.1", "::1", "0:0:0:0:0:0:0:1"])
    func `every spelling of a loopback host is recognized`(host: String) {
        #expect(LoopbackHost.isLoopback(host))
    }

    @Test(arguments: ["127.shops.example", "localhost.example", "0.0.0.0", "::", "192.0.2.127"])
    func `a host that other machines can reach is not treated as loopback`(host: String) {
        #expect(!LoopbackHost.isLoopback(host))
    }
}
