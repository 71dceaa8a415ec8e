package import Ledger
package import SwiftProtobuf

/// The fields that every command's request message has.
package protocol RequestMessage: Message {
    var requestID: String { get set }
    var actor: String { get set }
    /// Whether the request is a dry run, which computes the answer but changes nothing.
    var validateOnly: Bool { get set }
}

/// The mapping between a command and its message, in both directions.
protocol CommandMessage: RequestMessage {
    associatedtype Payload: CommandPayload

    init(_ command: Payload)
    /// Returns the command, and reports malformed fields to the reader.
    func payload(_ reader: inout FieldReader) -> Payload
}

extension CommandMessage {
    func command(_ reader: inout FieldReader) -> Command { payload(&reader).command }
}

/// A decoded request, with the dry-run flag that the ledger's `Request` doesn't have.
package struct IncomingRequest: Equatable, Sendable {
    package var request: Request
    /// Whether the request is a dry run, which computes the answer but changes nothing.
    package var validateOnly: Bool

    package init(request: Request, validateOnly: Bool = false) {
        self.request = request
        self.validateOnly = validateOnly
    }
}

extension IncomingRequest {
    /// Parses and validates the message; each violation names its field.
    init(_ message: some CommandMessage) throws(InvalidRequest) {
        self.init(request: try Request(message), validateOnly: message.validateOnly)
    }

    /// Parses and validates one command of a Session or Batch message.
    package init(_ proto: ProtoCommand) throws(InvalidRequest) {
        guard let message = proto.message else {
            throw InvalidRequest(violations: [
                FieldViolation(field: "command", description: ViolationText.missing)
            ])
        }
        try self.init(message)
    }
}

extension Request {
    /// Parses and validates the request id and actor, then the command itself.
    init(_ message: some CommandMessage) throws(InvalidRequest) {
        var reader = FieldReader()
        let id: RequestID = reader.identifier(message.requestID, "request_id")
        let actor: Actor = reader.identifier(message.actor, "actor")
        self.init(id: id, actor: actor, command: message.command(&reader))
        try reader.finish(self)
    }
}
