import Base64Text
import NIOHPACK

/// Builds and parses the header blocks of responses, including the status that they carry.
enum StatusHeaders {
    /// The headers that begin a normal response.
    static let answer: HPACKHeaders = [":status": "200", "content-type": "application/grpc"]
    /// The trailers of a successful response.
    static let okTrailers: HPACKHeaders = ["grpc-status": "0"]

    /// Returns the trailers that follow a response's headers and messages.
    static func trailers(_ status: GRPCStatus, _ metadata: GRPCMetadata) -> HPACKHeaders {
        if status.code == .ok && status.message.isEmpty && metadata.isEmpty { return okTrailers }
        var headers = HPACKHeaders()
        append(status, metadata, to: &headers)
        return headers
    }

    /// Returns the single header block of a "Trailers-Only" response, which has no messages.
    static func trailersOnly(
        httpStatus: String = "200",
        _ status: GRPCStatus,
        _ metadata: GRPCMetadata
    ) -> HPACKHeaders {
        var headers: HPACKHeaders = [":status": httpStatus, "content-type": "application/grpc"]
        append(status, metadata, to: &headers)
        return headers
    }

    private static func append(
        _ status: GRPCStatus,
        _ metadata: GRPCMetadata,
        to headers: inout HPACKHeaders
    ) {
        headers.add(name: "grpc-status", value: String(status.code.rawValue))
        if !status.message.isEmpty {
            let message = PercentEncoding.encode(
                status.message,
                bytesMax: GRPCStatus.messageBytesMax
            )
            headers.add(name: "grpc-message", value: message, indexing: .nonIndexable)
        }
        if !status.details.isEmpty && status.details.count <= GRPCStatus.detailsBytesMax {
            headers.add(
                name: "grpc-status-details-bin",
                value: Base64.encode(status.details),
                indexing: .nonIndexable
            )
        }
        if status.code == .unimplemented {
            // Tell a client that compressed its message which encodings this server accepts.
            headers.add(name: "grpc-accept-encoding", value: "identity")
        }
        metadata.write(to: &headers)
    }

    /// Reads the status from received trailers, or returns `fallback` if they have no `grpc-status`.
    static func status(in headers: HPACKHeaders, fallback: GRPCStatus) -> GRPCStatus {
        var status = fallback
        var message: String?
        var details: [UInt8] = []
        var hasStatus = false
        for (name, value, _) in headers {
            switch name {
            case "grpc-status":
                hasStatus = true
                status.code = Int(value).flatMap(StatusCode.init(rawValue:)) ?? .unknown
            case "grpc-message": message = PercentEncoding.decode(value)
            case "grpc-status-details-bin": details = Base64.decode(value) ?? []
            default: break
            }
        }
        guard hasStatus else { return fallback }
        return GRPCStatus(status.code, message ?? "", details: details)
    }

    /// Maps the HTTP status of a non-gRPC response to a gRPC status.
    ///
    /// The mapping is from gRPC's "HTTP to gRPC Status Code Mapping".
    static func status(forHTTP httpStatus: String) -> GRPCStatus {
        let code: StatusCode =
            switch httpStatus {
            case "400": .internal
            case "401": .unauthenticated
            case "403": .permissionDenied
            case "404": .unimplemented
            case "429", "502", "503", "504": .unavailable
            default: .unknown
            }
        return GRPCStatus(code, "the server answered with HTTP status \(httpStatus)")
    }
}
