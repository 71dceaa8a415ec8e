import Testing

@testable import Server

struct LoopbackHostTests {
    @Test(arguments: ["localhost", "LocalHost", "127.0.0.1", "127.0.1.1", "::1", "0:0:0:0:0:0:0:1"])
    func `this machine is known however it is written`(host: String) {
        #expect(LoopbackHost.isOne(host))
    }

    @Test(arguments: ["127.shops.example", "localhost.example", "0.0.0.0", "::", "192.0.2.127"])
    func `what other machines may reach is not taken for it`(host: String) {
        #expect(!LoopbackHost.isOne(host))
    }
}
