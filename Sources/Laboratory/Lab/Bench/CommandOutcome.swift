import GRPCWire
import Ledger
import LedgerAPI
import NIOCore

/// The load generator's classification of a reply.
enum CommandOutcome: Equatable {
    /// The reservation is in the ledger.
    case acknowledged
    /// The reservation was refused for good, for the given reason.
    case refused(String)
    /// The outcome is unknown or the failure is temporary, for the given reason, so the request must be retried.
    case open(String)
}

extension CommandOutcome {
    /// Classifies the status of a failed call.
    init(_ status: GRPCStatus) {
        self = Self.isFinal(status.code.rawValue) ? .refused("\(status)") : .open("\(status)")
    }

    /// Returns whether a status code is final, so that a retry would get the same result.
    private static func isFinal(_ code: Int) -> Bool {
        switch StatusCode(rawValue: code) {
        case .invalidArgument, .notFound, .alreadyExists, .permissionDenied, .failedPrecondition,
            .aborted, .outOfRange, .unimplemented, .unauthenticated:
            true
        default: false
        }
    }

    /// Classifies a fully decoded command result.
    fileprivate init(_ result: CommandResult) {
        switch result {
        case .answered(let answer):
            if case .refused(let refusal) = answer.outcome {
                self = .refused(Problem(refusal).message)
            } else {
                self = .acknowledged
            }
        case .failed(let problem):
            let text = "\(problem.reason): \(problem.message)"
            self = Self.isFinal(problem.code.rawValue) ? .refused(text) : .open(text)
        }
    }
}

/// Decodes only as much of a Session or Batch response as the load generator needs.
enum AnswerScan {
    /// Calls `body` with each entry's tag and outcome, and returns false if the message is malformed.
    static func entries(
        _ bytes: RawSpan,
        _ body: (UInt64, CommandOutcome) -> Void
    ) -> Bool {
        var offset = 0
        let end = bytes.byteCount
        while offset < end {
            let start = offset
            guard bytes[offset] == 0x0A else { return false }
            offset += 1
            guard let length = varint(bytes, &offset, end), length <= UInt64(end - offset) else {
                return false
            }
            let entryEnd = offset + Int(length)
            if let tag = tagOfAnswer(bytes, offset..<entryEnd) {
                body(tag, .acknowledged)
            } else {
                // Refusals and errors are rare, so they are decoded in full.
                let message = bytes.extracting(start..<entryEnd)
                guard let results = SessionCodec.results(from: message) else { return false }
                for result in results { body(result.tag, CommandOutcome(result.result)) }
            }
            offset = entryEnd
        }
        return true
    }

    /// Returns the tag of a successful entry (an optional tag followed only by field 2, the answer), or nil for any
    /// other.
    private static func tagOfAnswer(_ bytes: RawSpan, _ range: Range<Int>) -> UInt64? {
        var offset = range.lowerBound
        var tag: UInt64 = 0
        if offset < range.upperBound, bytes[offset] == 0x08 {
            offset += 1
            guard let number = varint(bytes, &offset, range.upperBound) else { return nil }
            tag = number
        }
        guard offset < range.upperBound, bytes[offset] == 0x12 else { return nil }
        offset += 1
        guard let length = varint(bytes, &offset, range.upperBound),
            length == UInt64(range.upperBound - offset)
        else { return nil }
        return tag
    }

    private static func varint(_ bytes: RawSpan, _ offset: inout Int, _ end: Int) -> UInt64? {
        var value: UInt64 = 0
        var shift: UInt64 = 0
        while offset < end, shift < 64 {
            let byte = bytes[offset]
            offset += 1
            value |= UInt64(byte & 0x7F) << shift
            if byte & 0x80 == 0 { return value }
            shift += 7
        }
        return nil
    }
}

extension RawSpan {
    /// Reads one byte, with a bounds check.
    fileprivate subscript(offset: Int) -> UInt8 {
        unsafeLoad(fromByteOffset: offset, as: UInt8.self)
    }
}
