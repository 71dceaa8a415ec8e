import Foundation
import NIOCore
import SwiftProtobuf
import Synchronization
import Testing

@testable import GRPCWire

@Suite
struct ServiceTests {
    private func request(_ service: String) -> ByteBuffer {
        HealthHealthCheckRequest.with { $0.service = service }.buffer
    }

    @Test
    func
        `the health service reports each service's status, and notifies watchers of changes in order`()
        async throws
    {
        let health = GRPCHealthService()
        var router = GRPCRouter()
        health.register(in: &router)
        health.set(.notServing, for: "a.B")
        try await EchoServer.run(router: router) { _, client in
            let overall = try await client.call("/grpc.health.v1.Health/Check", ByteBuffer())
            #expect(Array(buffer: overall.message) == [8, 1])
            let one = try await client.call("/grpc.health.v1.Health/Check", request("a.B"))
            #expect(Array(buffer: one.message) == [8, 2])
            let unknown = await #expect(throws: GRPCCallEnd.self) {
                try await client.call("/grpc.health.v1.Health/Check", request("x"))
            }
            #expect(unknown?.status.code == .notFound)

            let seen = Probe<[UInt8]>()
            let requested = request("a.B")
            let call = try await client.eventLoop.submit {
                let call = client.startCall("/grpc.health.v1.Health/Watch") { event in
                    if case .message(let message) = event { seen.note(Array(buffer: message)) }
                }
                call.send(requested, end: true)
                return call.handle
            }.get()
            try await seen.wait { $0.count == 1 }
            health.set(.serving, for: "a.B")
            health.set(.serving, for: "other")
            health.shutDown()
            health.set(.serving, for: "a.B")
            let reported = try await seen.wait { $0.count == 3 }
            #expect(reported == [[8, 2], [8, 1], [8, 2]])
            call.run { $0.cancel() }
        }
    }

    @Test
    func `the health service accepts as many watchers as the server has connections`() async throws
    {
        var router = GRPCRouter()
        GRPCHealthService().register(in: &router)
        var limits = GRPCLimits()
        let count = limits.connectionsMax
        // One connection with many streams stands in for many connections.
        limits.concurrentStreamsMax = count + 1
        try await EchoServer.run(limits: limits, clientLimits: limits, router: router) {
            _,
            client in
            let path = "/grpc.health.v1.Health/Watch"
            let served = Probe<Bool>()
            let calls = try await client.eventLoop.submit {
                (0..<count).map { _ in
                    let call = client.startCall(path) { event in
                        switch event {
                        case .message: served.note(true)
                        case .finished: served.note(false)
                        default: break
                        }
                    }
                    call.send(ByteBuffer(), end: true)
                    return call.handle
                }
            }.get()
            let answers = try await served.wait { $0.count >= count }
            #expect(answers.count(where: { $0 }) == count)
            let long = await #expect(throws: GRPCCallEnd.self) {
                try await client.call(path, request(String(repeating: "x", count: 257)))
            }
            #expect(long?.status.code == .invalidArgument)
            withExtendedLifetime(calls) {}
        }
    }

    /// A descriptor set in which `a.proto` imports `b.proto`.
    ///
    /// `a.proto` has package p, `message Outer { message Inner; enum E { V }; field f }` and `service S { rpc M }`.
    /// `b.proto` has no package, and `enum Top { W }`.
    private var descriptors: ByteBuffer {
        get throws {
            let text = """
                file {
                  name: "a.proto" package: "p" dependency: "b.proto"
                  message_type {
                    name: "Outer" field { name: "f" } nested_type { name: "Inner" }
                    enum_type { name: "E" value { name: "V" } }
                  }
                  service { name: "S" method { name: "M" } }
                }
                file { name: "b.proto" enum_type { name: "Top" value { name: "W" } } }
                """
            return try Google_Protobuf_FileDescriptorSet(textFormatString: text).buffer
        }
    }

    @Test(arguments: [
        ("p.Outer", 2), ("p.Outer.f", 2), ("p.Outer.Inner", 2), ("p.Outer.E", 2), ("p.Outer.V", 2),
        ("p.S", 2), ("p.S.M", 2), (".p.S", 2), ("Top", 1), ("W", 1), ("p.Top", 0), ("", 0),
    ])
    func `looking up a symbol returns its file together with that file's imports`(
        symbol: String,
        count: Int
    ) throws {
        let index = try DescriptorIndex(fileDescriptorSet: descriptors)
        #expect(index.files(defining: symbol)?.count ?? 0 == count)
    }

    @Test(
        arguments: [[0x0A], [0x0A, 5, 1], [0x0B], [0xFF, 0xFF], [0x0A, 2, 0x0A, 9]] as [[UInt8]]
    )
    func `a malformed descriptor set is rejected`(bytes: [UInt8]) {
        #expect(throws: GRPCReflectionService.MalformedDescriptors.self) {
            try GRPCReflectionService(fileDescriptorSet: ByteBuffer(bytes: bytes))
        }
    }

    @Test
    func `reflection v1 and v1alpha list services and return file descriptors`() async throws {
        var router = EchoServer.router
        try GRPCReflectionService(fileDescriptorSet: descriptors).register(in: &router)
        try await EchoServer.run(router: router) { _, client in
            for version in ["v1", "v1alpha"] {
                let answers = Probe<ByteBuffer>()
                let path = "/grpc.reflection.\(version).ServerReflection/ServerReflectionInfo"
                let call = try await client.eventLoop.submit {
                    client.startCall(path) { event in
                        if case .message(let message) = event { answers.note(message) }
                    }.handle
                }.get()
                let requests: [ReflectionServerReflectionRequest] = [
                    .with { $0.listServices = "" }, .with { $0.fileByFilename = "b.proto" },
                    .with { $0.fileContainingSymbol = "no.Such" },
                ]
                for request in requests { call.run { $0.send(request.buffer) } }
                let seen = try await answers.wait { $0.count == 3 }
                    .compactMap { ReflectionServerReflectionResponse($0) }
                try #require(seen.map(\.originalRequest) == requests)
                let listed = seen[0].listServicesResponse.service.map(\.name)
                #expect(Set(listed).isSuperset(of: GRPCReflectionService.serviceNames))
                #expect(seen[1].fileDescriptorResponse.fileDescriptorProto.count == 1)
                #expect(seen[2].errorResponse.errorMessage == "no symbol no.Such")
                call.run { $0.cancel() }
            }
        }
    }

    @Test
    func `the admission check runs before every handler, and can reject the call`() async throws {
        var router = EchoServer.router
        router.admission = { call in
            call.metadata["x-key"] == "open"
                ? nil : GRPCStatus(.unauthenticated, "no key for \(call.path)")
        }
        try await EchoServer.run(router: router) { _, client in
            let end = await #expect(throws: GRPCCallEnd.self) {
                try await client.call(EchoServer.unary, ByteBuffer())
            }
            #expect(end?.status.code == .unauthenticated)
            let reply = try await client.call(
                EchoServer.unary,
                ByteBuffer(),
                metadata: ["x-key": "open"]
            )
            #expect(reply.initialMetadata["x-key"] == "open")
        }
    }
}
