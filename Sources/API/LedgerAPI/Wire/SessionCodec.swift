package import Ledger

/// One decoded command of a Session or a Batch, as a node receives it.
package struct TaggedRequest: Sendable {
    /// The client's tag in a Session, the index in a Batch.
    package var tag: UInt64
    /// The request, or its validation error, which doesn't affect the other commands in the message.
    package var request: Result<IncomingRequest, InvalidRequest>
}

/// The result of one command of a Session or a Batch, as a client receives it.
package struct TaggedResult: Equatable, Sendable {
    package var tag: UInt64
    package var result: CommandResult

    package init(tag: UInt64, result: CommandResult) {
        self.tag = tag
        self.result = result
    }
}

/// Encodes and decodes the messages of the Session and Batch methods.
///
/// Each message is a single repeated field, so it can be built by appending entries to a buffer. A node appends answers
/// as they arrive, and sends the buffer when it flushes.
package enum SessionCodec {
    /// Appends an answer to a `SessionResponse` or a `BatchResponse`.
    package static func append(
        _ result: CommandResult,
        tag: UInt64,
        to bytes: inout [UInt8]
    ) {
        guard case .answered(let answer) = result, answer.isPlain else {
            let message = ProtoTaggedAnswer(tag: tag, result).wireBytes
            bytes.append(addingCapacity: FieldBytes.message + message.count) {
                $0.append(field: 1, bytes: message)
            }
            return
        }
        let bytesMax = 2 * FieldBytes.message + FieldBytes.number + answer.bytesMax
        bytes.append(addingCapacity: bytesMax) {
            $0.append(field: 1) {
                $0.append(field: 1, number: tag)
                $0.append(field: 2) { answer.write(to: &$0) }
            }
        }
    }

    /// Appends a command to a `SessionRequest`.
    package static func append(
        _ request: Request,
        tag: UInt64,
        to bytes: inout [UInt8]
    ) {
        let field = CommandMethod(request.command).field
        let message = request.methodBytes
        let bytesMax = 3 * FieldBytes.message + FieldBytes.number + message.count
        bytes.append(addingCapacity: bytesMax) {
            $0.append(field: 1) {
                $0.append(field: 1, number: tag)
                $0.append(field: 2) { $0.append(field: field, bytes: message) }
            }
        }
    }

    /// Appends a command to a `BatchRequest`.
    package static func append(_ request: Request, to bytes: inout [UInt8]) {
        let field = CommandMethod(request.command).field
        let message = request.methodBytes
        bytes.append(addingCapacity: 2 * FieldBytes.message + message.count) {
            $0.append(field: 1) { $0.append(field: field, bytes: message) }
        }
    }
}
