import Bytes
import Ledger

/// Finds lists that are far too long without decoding them.
///
/// 4 MiB have room for two million entries: seconds of work that other long messages would wait for, and 800 MB.
enum LongLists {
    /// One more than the longest list of a command may have, so that it is refused as the whole one would be.
    private static let elementsMax = LedgerLimits.linesMax + 1
    /// No text or payload is longer, so what is can be taken for a message.
    private static let lengthMin = LedgerLimits.factBytesMax
    /// A command of an atomic batch of a `Command` lies so deep.
    private static let depthMax = 3
    /// All lists have lower numbers.
    private static let numbers = 32

    /// Whether a field comes more than so many times.
    static func has(moreThan count: Int, of number: UInt64, in bytes: RawSpan) -> Bool {
        var cursor = ProtobufCursor(0..<bytes.byteCount)
        var found = 0
        while found <= count, let field = try? cursor.field(bytes) {
            if field.number == number { found += 1 }
        }
        return found > count
    }

    /// A long message without the ends of its lists; nil when it has none that is too long.
    ///
    /// It is only good for finding out why the message is refused.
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
        // What can't be read stays, and is refused for that.
        bytes.withUnsafeBytes { short += $0[start..<range.upperBound] }
        return short.count < range.count ? short : nil
    }
}

extension ProtobufCursor {
    /// Goes behind a field of any number; throws at the end of the message too.
    fileprivate mutating func field(
        _ bytes: RawSpan
    ) throws(UnusualMessage) -> (number: UInt64, block: Range<Int>?) {
        let key = try varint(bytes)
        switch key & 7 {
        case 0: _ = try varint(bytes)
        case 1: _ = try skip(8, bytes)
        case 2: return (key >> 3, try block(bytes))
        case 5: _ = try skip(4, bytes)
        default: throw UnusualMessage()
        }
        return (key >> 3, nil)
    }
}
