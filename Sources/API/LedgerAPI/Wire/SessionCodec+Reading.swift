import Bytes
import Ledger
import SwiftProtobuf

extension SessionCodec {
    /// Decodes a `SessionRequest`, or throws the `Problem` with which to end the call.
    package static func sessionRequests(
        from bytes: RawSpan
    ) throws(Problem) -> [TaggedRequest] {
        try checkCount(bytes)
        if let requests = try? entries(bytes, taggedRequest) { return requests }
        let proto: ProtoSessionRequest = try message(bytes)
        guard proto.commands.count <= APILimits.commandsPerMessageMax else { throw tooMany }
        return proto.commands.map { TaggedRequest(tag: $0.tag, $0.command) }
    }

    /// Decodes a `BatchRequest` and tags each command with its index, or throws the `Problem` to reply with.
    package static func batchRequests(
        from bytes: RawSpan
    ) throws(Problem) -> [TaggedRequest] {
        try checkCount(bytes)
        var index: UInt64 = 0
        let requests = try? entries(bytes) { (bytes, range) throws(SlowPathRequired) in
            defer { index += 1 }
            return TaggedRequest(tag: index, request: try command(bytes, range))
        }
        if let requests { return requests }
        let proto: ProtoBatchRequest = try message(bytes)
        guard proto.commands.count <= APILimits.commandsPerMessageMax else { throw tooMany }
        return proto.commands.enumerated().map { TaggedRequest(tag: UInt64($0), $1) }
    }

    /// Decodes a `SessionResponse` or a `BatchResponse`, or returns nil if it or any answer in it is invalid.
    package static func results(from bytes: RawSpan) -> [TaggedResult]? {
        if let results = try? entries(bytes, taggedResult) { return results }
        guard let proto: ProtoSessionResponse = try? message(bytes) else { return nil }
        var results: [TaggedResult] = []
        results.reserveCapacity(proto.answers.count)
        for answer in proto.answers {
            guard let result = CommandResult(answer) else { return nil }
            results.append(TaggedResult(tag: answer.tag, result: result))
        }
        return results
    }
}

extension SessionCodec {
    private static func message<Content: Message>(
        _ bytes: RawSpan
    ) throws(Problem) -> Content {
        let copy = bytes.withUnsafeBytes { [UInt8]($0) }
        do {
            return try Content(serializedBytes: copy)
        } catch {
            throw .notAMessage
        }
    }

    /// Rejects a message with too many commands before decoding it; counting stops at the first malformed field.
    private static func checkCount(_ bytes: RawSpan) throws(Problem) {
        if LongLists.has(moreThan: APILimits.commandsPerMessageMax, of: 1, in: bytes) {
            throw tooMany
        }
    }

    private static var tooMany: Problem {
        let most = "must be at most \(APILimits.commandsPerMessageMax)"
        let violation = FieldViolation(field: "commands", description: most)
        return Problem(InvalidRequest(violations: [violation]))
    }

    /// Decodes a message that consists only of a repeated field with the number 1.
    private static func entries<Entry>(
        _ bytes: RawSpan,
        _ read: (RawSpan, Range<Int>) throws(SlowPathRequired) -> Entry
    ) throws(SlowPathRequired) -> [Entry] {
        var entries: [Entry] = []
        // Estimates 128 bytes per entry, which suits small commands.
        entries.reserveCapacity(bytes.byteCount / 128 + 1)
        var cursor = ProtobufCursor(0..<bytes.byteCount)
        while let key = try cursor.key(bytes) {
            guard key == FieldKey.block(1) else { throw SlowPathRequired() }
            entries.append(try read(bytes, cursor.block(bytes)))
        }
        return entries
    }

    private static func taggedRequest(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> TaggedRequest {
        var tag: UInt64?
        var block: Range<Int>?
        var cursor = ProtobufCursor(range)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.number(1): try setOnce(&tag, cursor.varint(bytes))
            case FieldKey.block(2): try setOnce(&block, cursor.block(bytes))
            default: throw SlowPathRequired()
            }
        }
        guard let block else { throw SlowPathRequired() }
        return TaggedRequest(tag: tag ?? 0, request: try command(bytes, block))
    }

    /// Decodes one `Command`, by the fast path if possible; throws only if the bytes aren't a `Command` at all.
    private static func command(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> Result<IncomingRequest, InvalidRequest> {
        if let short = LongLists.shortened(bytes, range),
            case .failure(let invalid) = try slowCommand(short)
        {
            return .failure(invalid)
        }
        if let request = try? RequestReader.command(bytes, range) {
            return .success(IncomingRequest(request: request))
        }
        return try slowCommand(bytes.withUnsafeBytes { [UInt8]($0[range]) })
    }

    private static func slowCommand(
        _ bytes: [UInt8]
    ) throws(SlowPathRequired) -> Result<IncomingRequest, InvalidRequest> {
        guard let proto = try? ProtoCommand(serializedBytes: bytes) else {
            throw SlowPathRequired()
        }
        return Result { () throws(InvalidRequest) in try IncomingRequest(proto) }
    }

    private static func taggedResult(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> TaggedResult {
        var tag: UInt64?
        var answer: Answer?
        var cursor = ProtobufCursor(range)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.number(1): try setOnce(&tag, cursor.varint(bytes))
            case FieldKey.block(2):
                try setOnce(&answer, AnswerReader.answer(bytes, cursor.block(bytes)))
            default: return try slowResult(bytes, range)
            }
        }
        guard let answer else { throw SlowPathRequired() }
        return TaggedResult(tag: tag ?? 0, result: .answered(answer))
    }

    private static func slowResult(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> TaggedResult {
        let copy = bytes.withUnsafeBytes { [UInt8]($0[range]) }
        guard let proto = try? ProtoTaggedAnswer(serializedBytes: copy),
            let result = CommandResult(proto)
        else { throw SlowPathRequired() }
        return TaggedResult(tag: proto.tag, result: result)
    }
}

extension TaggedRequest {
    fileprivate init(tag: UInt64, _ proto: ProtoCommand) {
        self.init(
            tag: tag,
            request: Result { () throws(InvalidRequest) in try IncomingRequest(proto) }
        )
    }
}
