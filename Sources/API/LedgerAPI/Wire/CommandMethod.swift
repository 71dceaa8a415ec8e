package import Ledger
import SwiftProtobuf

/// The unary gRPC method of a command.
package struct CommandMethod: Hashable, Sendable {
    /// One row of the table of methods, from which names, paths and mappings are derived.
    struct Declaration: Sendable {
        typealias Member = ProtoCommand.OneOf_Command

        let field: UInt8
        let name: String
        let path: String
        let messageType: any CommandMessage.Type
        /// Wraps a message in the `Command` oneof; nil if the method can only be called as a unary RPC.
        private(set) var member: (@Sendable (any CommandMessage) -> Member?)?

        /// Declares a method that can only be called as a unary RPC; its `field` number is reserved in `Command`.
        init(_ field: UInt8, _ type: any CommandMessage.Type, _ service: (String) -> String) {
            self.field = field
            name = String(
                type.protoMessageName.trimmingPrefix("estoque.v1.").dropLast("Request".count)
            )
            path = service(name)
            messageType = type
        }

        /// Declares a method of the LedgerService, which is also a member of `Command`.
        init<Content: CommandMessage>(
            _ field: UInt8,
            member: @escaping @Sendable (Content) -> Member
        ) {
            self.init(field, Content.self, ServicePath.ledger)
            self.member = { ($0 as? Content).map(member) }
        }
    }

    /// The declarations, indexed by the raw value of `JournalRow.Kind`.
    private static let declarations = (0...UInt8.max).map {
        JournalRow.Kind(rawValue: $0).flatMap(Declaration.of)
    }

    package static let allCases = JournalRow.Kind.allCases.compactMap(Self.init(kind:))
    package static var sell: Self { Self(journalKind: .sell) }
    package static var reserve: Self { Self(journalKind: .reserve) }
    package static var submitFacts: Self { Self(journalKind: .submitFacts) }
    package static var replayFact: Self { Self(journalKind: .replayFact) }

    private let journalKind: JournalRow.Kind

    var declaration: Declaration {
        guard let declaration = Self.declarations[Int(journalKind.rawValue)] else {
            preconditionFailure("no client can send \(journalKind)")
        }
        return declaration
    }

    /// The method's name in the service.
    package var name: String { declaration.name }
    /// The method's path in HTTP/2.
    package var path: String { declaration.path }
    /// The command's field number in the `Command` message.
    package var field: UInt8 { declaration.field }
    /// Whether the command can only be sent as a unary call, not in a Session or a Batch.
    package var isOnlyUnary: Bool { declaration.member == nil }
    /// The name of the command, as ``Request/described()`` gives it.
    package var kind: String { "\(journalKind)" }
}

extension CommandMethod {
    /// The method of a command, which must be one that clients can send.
    package init(_ command: Command) { journalKind = command.kind }

    /// The method of a kind of command, or nil if no client can send it.
    package init?(kind: JournalRow.Kind) {
        guard Self.declarations[Int(kind.rawValue)] != nil else { return nil }
        journalKind = kind
    }

    /// Builds the command's message with the id and actor of `request`, which is nil inside a batch.
    func message(_ command: Command, of request: Request?) -> any CommandMessage {
        func message<Content: CommandMessage>(_ type: Content.Type) -> any CommandMessage {
            guard let payload = command.payload as? Content.Payload else {
                preconditionFailure("\(name) is declared with the message of another command")
            }
            var message = Content(payload)
            message.requestID = request?.id.text ?? ""
            message.actor = request?.actor.text ?? ""
            return message
        }
        return message(declaration.messageType)
    }
}

/// Decodes the request messages of unary commands.
extension CommandMethod {
    /// Decodes and validates the method's request, or throws the `Problem` to reply with.
    package func request(from bytes: RawSpan) throws(Problem) -> IncomingRequest {
        if let short = LongLists.shortened(bytes, 0..<bytes.byteCount) {
            _ = try slowRequest(from: short)
        }
        if let request = try? RequestReader.request(
            self,
            bytes,
            0..<bytes.byteCount
        ) {
            return IncomingRequest(request: request)
        }
        return try slowRequest(from: bytes.withUnsafeBytes { [UInt8]($0) })
    }

    /// Reads the method's request from protobuf's JSON, as ``Request/described()`` writes it.
    package func request(json: String) throws -> Request {
        let bytes: [UInt8] = try declaration.messageType.init(jsonString: json).serializedBytes()
        return try request(from: bytes.span.bytes).request
    }

    private func slowRequest(from bytes: [UInt8]) throws(Problem) -> IncomingRequest {
        do {
            return try Self.read(declaration.messageType, from: bytes)
        } catch let invalid as InvalidRequest {
            throw Problem(invalid)
        } catch {
            throw .notAMessage
        }
    }

    private static func read<Content: CommandMessage>(
        _ type: Content.Type,
        from bytes: [UInt8]
    ) throws -> IncomingRequest {
        try IncomingRequest(Content(serializedBytes: bytes))
    }
}
