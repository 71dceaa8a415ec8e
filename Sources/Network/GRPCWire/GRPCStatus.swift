@_exported public import GRPCCodes

/// The result of a gRPC call: a code, a human-readable message, and optional machine-readable details.
package struct GRPCStatus: Error, Hashable, Sendable, CustomStringConvertible {
    package var code: StatusCode
    /// A human-readable message in any language, which is sent percent-encoded and truncated to `messageBytesMax`.
    package var message: String
    /// A serialized `google.rpc.Status`, or empty.
    ///
    /// It is sent as `grpc-status-details-bin` if it is no longer than `detailsBytesMax`.
    package var details: [UInt8]

    /// The size limit of `message`, which with the details stays well below grpcio's default header limit of 8 KiB.
    package static let messageBytesMax = 1_024
    /// The size limit of `details`; longer details are omitted, because a truncated protobuf message is useless.
    package static let detailsBytesMax = 4_096

    package init(_ code: StatusCode, _ message: String = "", details: [UInt8] = []) {
        self.code = code
        self.message = message
        self.details = details
    }

    package static let ok = GRPCStatus(.ok)

    package var description: String {
        message.isEmpty ? "\(code)" : "\(code): \(message)"
    }
}
