import Bytes
import Ledger

/// Detects lists that are far too long, without decoding them.
///
/// A 4 MiB message can hold two million entries. Decoding them would take 800 MB, and would block other large messages
/// for seconds.
enum LongLists {
    /// One more than a command's list limit, so that a truncated list still fails validation as too long.
    private static let elementsMax = LedgerLimits.linesMax + 1
    /// No string or payload is longer than this, so a longer field can be treated as a nested message.
    private static let lengthMin = LedgerLimits.factBytesMax
    /// The deepest nesting to scan: a `Command`, its atomic batch, the inner `Command` and its request.
    private static let depthMax = 3
    /// An upper bound on the field numbers of all repeated fields.
    private static let numbers = 32

    /// Returns whether field `number` occurs more than `count` times in the message.
    static func has(moreThan count: Int, of number: UInt64, in bytes: RawSpan) -> Bool {
        var cursor = ProtobufCursor(0..<bytes.byteCount)
        var found = 0
        while found <= count, let field = try? cursor.field(bytes) {
            if field.number == number { found += 1 }
        }
        return found > count
    }

    /// Returns a copy of the message with overlong lists truncated, or nil if no list is too long.
    ///
    /// Use the copy only to produce the validation error for the original.
    static func shortened(_ bytes: RawSpan, _ range: Range<Int>, depth: Int = 0) -> [UInt8]? {
        guard range.count > lengthMin, depth <= depthMax else { return nil }
        var short: [UInt8] = []
        var counts = [Int](repeating: 0, count: numbers)
        var cursor = ProtobufCursor(range)
        var start = range.lowerBound
        while let field = try? cursor.field(bytes) {
            defer { start = cursor.offset }
            if field.number < numbers {
                counts[Int(field.number)] += 1
                guard counts[Int(field.number)] <= elementsMax else { continue }
            }
            if let block = field.block, let inner = shortened(bytes, block, depth: depth + 1) {
                short.append(addingCapacity: 20) { head in
                    head.append(varint: field.number << 3 | 2)
                    head.append(varint: UInt64(inner.count))
                }
                short += inner
            } else {
                bytes.withUnsafeBytes { short += $0[start..<cursor.offset] }
            }
        }
        // Keeps any unparsable remainder, so that the decoder still rejects the message for it.
        bytes.withUnsafeBytes { short += $0[start..<range.upperBound] }
        return short.count < range.count ? short : nil
    }
}

extension ProtobufCursor {
    /// Skips one field and returns its number, and its range if it is length-delimited; throws at the message's end.
    fileprivate mutating func field(
        _ bytes: RawSpan
    ) throws(SlowPathRequired) -> (number: UInt64, block: Range<Int>?) {
        let key = try varint(bytes)
        switch key & 7 {
        case 0: _ = try varint(bytes)
        case 1: _ = try skip(8, bytes)
        case 2: return (key >> 3, try block(bytes))
        case 5: _ = try skip(4, bytes)
        default: throw SlowPathRequired()
        }
        return (key >> 3, nil)
    }
}
