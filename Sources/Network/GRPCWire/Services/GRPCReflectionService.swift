import Foundation
package import NIOCore
import SwiftProtobuf

/// Server reflection, v1 and v1alpha, from the descriptors that `protoc --descriptor_set_out --include_imports` writes.
///
/// Both versions use the same few messages, so the types of v1 serve both.
package struct GRPCReflectionService: Sendable {
    /// The bytes aren't a `FileDescriptorSet`.
    package struct MalformedDescriptors: Error {}

    /// The services that ``register(in:)`` adds.
    package static let serviceNames = [
        "grpc.reflection.v1.ServerReflection", "grpc.reflection.v1alpha.ServerReflection",
    ]

    private let index: DescriptorIndex

    /// Creates a service that describes the files of a serialized `google.protobuf.FileDescriptorSet`.
    package init(fileDescriptorSet: ByteBuffer) throws(MalformedDescriptors) {
        do {
            index = try DescriptorIndex(fileDescriptorSet: fileDescriptorSet)
        } catch {
            throw MalformedDescriptors()
        }
    }

    /// Adds reflection to a router; call this last, because it lists the services that are already registered.
    package func register(in router: inout GRPCRouter) {
        let listed = Set(router.serviceNames + Self.serviceNames).sorted()
        for service in Self.serviceNames {
            router.streaming("/\(service)/ServerReflectionInfo") { [self] call in
                call.onEvent = { [unowned call] event in
                    switch event {
                    case .message(let bytes):
                        guard let request = ReflectionServerReflectionRequest(bytes) else {
                            call.fail(
                                GRPCStatus(.invalidArgument, "malformed ServerReflectionRequest")
                            )
                            return
                        }
                        call.send(answer(to: request, listing: listed).buffer)
                        if !call.isWritable { call.pauseReading() }
                    case .writable: call.resumeReading()
                    case .requestsEnded, .draining: call.finish()
                    case .cancelled: break
                    }
                }
            }
        }
    }

    private func answer(
        to request: ReflectionServerReflectionRequest,
        listing services: [String]
    ) -> ReflectionServerReflectionResponse {
        var response = ReflectionServerReflectionResponse()
        response.validHost = request.host
        response.originalRequest = request
        func fail(_ code: StatusCode, _ message: String) {
            response.errorResponse.errorCode = Int32(code.rawValue)
            response.errorResponse.errorMessage = message
        }
        func send(_ files: [Data]?, otherwise message: String) {
            guard let files else { return fail(.notFound, message) }
            response.fileDescriptorResponse.fileDescriptorProto = files
        }
        switch request.messageRequest {
        case .fileByFilename(let name): send(index.files(named: name), otherwise: "no file \(name)")
        case .fileContainingSymbol(let symbol):
            send(index.files(defining: symbol), otherwise: "no symbol \(symbol)")
        case .listServices:
            response.listServicesResponse.service = services.map { name in .with { $0.name = name }
            }
        default: fail(.unimplemented, "extensions are not supported")
        }
        return response
    }
}
