package import Ledger
package import SwiftProtobuf

/// The message of a command: what all of them have, and how one is read.
package protocol RequestMessage: Message {
    var requestID: String { get set }
    var actor: String { get set }
    /// It is only asked what the answer would be.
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

/// A request as it came, with what a request of the ledger doesn't say.
package struct IncomingRequest: Equatable, Sendable {
    package var request: Request
    /// It is only asked what the answer would be.
    package var validateOnly: Bool

    package init(request: Request, validateOnly: Bool = false) {
        self.request = request
        self.validateOnly = validateOnly
    }
}

extension IncomingRequest {
    /// Every field is checked, and a violation names its field.
    init(_ message: some CommandMessage) throws(InvalidRequest) {
        self.init(request: try Request(message), validateOnly: message.validateOnly)
    }

    /// The one command of a Session's or a Batch's message.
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
    /// Checks the identity that every command carries, then the command itself.
    init(_ message: some CommandMessage) throws(InvalidRequest) {
        var reader = FieldReader()
        let id: RequestID = reader.identifier(message.requestID, "request_id")
        let actor: Actor = reader.identifier(message.actor, "actor")
        self.init(id: id, actor: actor, command: message.command(&reader))
        try reader.finish(self)
    }
}
