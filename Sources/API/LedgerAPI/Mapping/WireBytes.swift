package import SwiftProtobuf

extension Message {
    /// The message in protobuf's binary format.
    package var wireBytes: [UInt8] {
        do {
            return try serializedBytes()
        } catch {
            // Serialization fails only for a missing proto2 `required` field or 2 GiB of content. These messages have
            // no required fields, and every list has a limit.
            preconditionFailure("a proto3 message of bounded size always serializes: \(error)")
        }
    }
}
