import Foundation

/// The descriptors of all services, for server reflection.
package enum Descriptors {
    /// A serialized `google.protobuf.FileDescriptorSet`, in which each file follows the files that it imports.
    package static let fileDescriptorSet: [UInt8] = {
        guard
            let bytes = Data(
                base64Encoded: EncodedDescriptors.base64,
                options: .ignoreUnknownCharacters
            )
        else { preconditionFailure("Protos/generate writes the descriptors as base64") }
        return [UInt8](bytes)
    }()
}
