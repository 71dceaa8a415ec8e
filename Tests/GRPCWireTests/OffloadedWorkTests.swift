import Dispatch
import GRPCWire
import NIOCore
import Testing

/// The suite is serialized because its tests block the single offload thread that the whole process shares.
@Suite(.serialized)
struct OffloadedWorkTests {
    private static let path = "/test.Aside/Chat"
    private let received = Probe<StreamingTests.Seen>()
    private let happened = Probe<String>()
    private let gate = DispatchSemaphore(value: 0)

    /// A router that echoes messages, and offloads those that begin with "aside" until `gate` is signalled.
    private var router: GRPCRouter {
        var router = EchoServer.router
        router.streaming(Self.path) { call in
            call.onEvent = { [unowned call] event in
                switch event {
                case .message(let message) where String(buffer: message).hasPrefix("aside"):
                    call.offload(on: message) { message in
                        happened.note("working on \(String(buffer: message).prefix(7))")
                        _ = gate.wait(timeout: .now() + 20)
                        return message
                    } then: {
                        happened.note("going on")
                        call.send($0)
                    }
                    happened.note("set aside")
                case .message(let message): call.send(message)
                case .requestsEnded: call.finish()
                case .cancelled: happened.note("cancelled")
                case .writable, .draining: break
                }
            }
        }
        return router
    }

    @discardableResult
    private func chat(
        _ texts: String...,
        on client: GRPCClientConnection
    ) async throws -> GRPCClientCallHandle {
        let call = try await StreamingTests.start(Self.path, on: client, noting: received)
        call.run { call in
            for text in texts { call.send(ByteBuffer(string: text), end: text == texts.last) }
        }
        return call
    }

    @Test
    func
        `while a message is offloaded, other calls continue and its own call's later messages wait`()
        async throws
    {
        try await EchoServer.run(router: router) { _, client in
            try await chat("first", "aside 1", "between", "aside 2", on: client)
            try await happened.wait { $0.contains("working on aside 1") }
            _ = try await client.call(EchoServer.unary, ByteBuffer(string: "meanwhile"))
            #expect(try await received.wait { !$0.isEmpty } == [.message("first")])
            gate.signal()
            gate.signal()
            let texts = ["first", "aside 1", "between", "aside 2"]
            let seen = try await received.wait { $0.last == .end(.ok) }
            #expect(seen == texts.map { .message($0) } + [.end(.ok)])
        }
    }

    @Test func `offloaded work and its completion are dropped when the call ends`() async throws {
        try await EchoServer.run(router: router) { _, client in
            let begun = try await chat("aside 1", on: client)
            try await happened.wait { $0.contains("working on aside 1") }
            let waiting = try await chat("aside 2", on: client)
            try await happened.wait { $0.count { $0 == "set aside" } == 2 }
            for call in [begun, waiting] { call.run { $0.cancel() } }
            try await happened.wait { $0.count { $0 == "cancelled" } == 2 }
            for _ in 1...3 { gate.signal() }
            try await chat("aside 3", on: client)
            try await received.wait { $0.last == .end(.ok) }
            let all = try await happened.wait { _ in true }
            #expect(!all.contains("working on aside 2"))
            #expect(all.count { $0 == "going on" } == 1)
        }
    }

    @Test func `offloaded messages count towards the input limit until their work is done`()
        async throws
    {
        var limits = GRPCLimits()
        limits.bufferedInputBytesMax = 25_000
        let long = "aside" + String(repeating: " ", count: 10_000)
        try await EchoServer.run(limits: limits, router: router) { _, client in
            for _ in 1...3 { try await chat(long, on: client) }
            #expect(try await received.wait { !$0.isEmpty } == [.end(.resourceExhausted)])
            for _ in 1...4 { gate.signal() }
            try await received.wait { $0.count { $0 == .end(.ok) } == 2 }
            for _ in 1...2 { try await chat(long, on: client) }
            try await received.wait { $0.count { $0 == .end(.ok) } == 4 }
        }
    }
}
