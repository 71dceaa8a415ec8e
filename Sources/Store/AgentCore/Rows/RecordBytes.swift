import Bytes
import Ledger

/// An error for a stored row of the agent that can't be decoded.
package struct AgentCodecError: Error, Equatable, Sendable {
    /// A description of the problem.
    package var what: String
}

/// Encodes a record, with numbers as eight little-endian bytes and variable-length values prefixed by their length.
struct RecordWriter {
    private(set) var bytes: [UInt8]

    /// Starts a record with the format's version number.
    init() { bytes = [RecordReader.format] }

    mutating func add(_ number: UInt64) {
        withUnsafeBytes(of: number.littleEndian) { bytes.append(contentsOf: $0) }
    }
    mutating func add(_ number: Int64) { add(UInt64(bitPattern: number)) }
    mutating func add(_ time: LogTime) { add(time.microseconds) }
    mutating func add(_ chunk: [UInt8]) {
        add(UInt64(chunk.count))
        bytes.append(contentsOf: chunk)
    }
    mutating func add(_ text: String) { add(Array(text.utf8)) }
    mutating func add(_ identifier: some ClientIdentifier) { add(identifier.text) }
    mutating func add(_ hash: FactHash) { bytes.append(contentsOf: hash.bytes) }
    mutating func add(_ record: some LedgerRecord) {
        var chunk: [UInt8] = []
        record.encode(into: &chunk)
        add(chunk)
    }
    mutating func add<Value>(
        ifAny value: Value?,
        _ body: (inout RecordWriter, Value) -> Void
    ) {
        bytes.append(value == nil ? 0 : 1)
        if let value { body(&self, value) }
    }
    mutating func add(_ fact: EncodedFact) {
        add(UInt64(fact.kind))
        add(UInt64(fact.version))
        add(fact.bytes)
    }
    mutating func add(_ money: Money) {
        add(money.amount)
        add(money.currency)
    }
}

/// Decodes the bytes that `RecordWriter` produces.
struct RecordReader {
    static let format: UInt8 = 1
    private var reader: ByteReader

    init(_ bytes: [UInt8]) throws(AgentCodecError) {
        reader = ByteReader(bytes)
        guard try byte() == Self.format else {
            throw AgentCodecError(what: "a row in an unknown format")
        }
    }

    mutating func byte() throws(AgentCodecError) -> UInt8 {
        try take(1)[0]
    }

    private mutating func take(_ count: Int) throws(AgentCodecError) -> [UInt8] {
        guard let bytes = reader.take(count) else {
            throw AgentCodecError(what: "a truncated row")
        }
        return Array(bytes)
    }

    var isAtEnd: Bool { reader.isAtEnd }

    func end() throws(AgentCodecError) {
        guard reader.isAtEnd else { throw AgentCodecError(what: "a row that is too long") }
    }

    mutating func number() throws(AgentCodecError) -> UInt64 {
        try take(8).reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }
    mutating func signed() throws(AgentCodecError) -> Int64 {
        Int64(bitPattern: try number())
    }
    mutating func narrow<Number: FixedWidthInteger>() throws(AgentCodecError) -> Number {
        guard let number = Number(exactly: try number()) else {
            throw AgentCodecError(what: "a number out of range")
        }
        return number
    }
    mutating func time() throws(AgentCodecError) -> LogTime {
        LogTime(microseconds: try number())
    }
    mutating func chunk() throws(AgentCodecError) -> [UInt8] {
        let count: Int = try narrow()
        return try take(count)
    }
    mutating func text() throws(AgentCodecError) -> String {
        guard let text = String(validating: try chunk(), as: UTF8.self) else {
            throw AgentCodecError(what: "text that is not valid UTF-8")
        }
        return text
    }
    mutating func identifier<Identifier: ClientIdentifier>() throws(AgentCodecError)
        -> Identifier
    {
        guard let identifier = Identifier(try text()) else {
            throw AgentCodecError(what: "a bad identifier")
        }
        return identifier
    }
    mutating func hash() throws(AgentCodecError) -> FactHash {
        guard let hash = FactHash(bytes: try take(32)) else {
            throw AgentCodecError(what: "an invalid hash")
        }
        return hash
    }
    mutating func record<Record: LedgerRecord>() throws(AgentCodecError) -> Record {
        guard let record: Record = try recordUnlessEmpty() else {
            throw AgentCodecError(what: "an empty record")
        }
        return record
    }
    mutating func recordUnlessEmpty<Record: LedgerRecord>() throws(AgentCodecError) -> Record? {
        let chunk = try chunk()
        guard !chunk.isEmpty else { return nil }
        do throws(LedgerCodecError) {
            return try Record.decode(chunk.span.bytes)
        } catch {
            throw AgentCodecError(what: "a bad record: \(error)")
        }
    }
    /// Reads the marker in front of an optional value, and returns whether the value follows.
    mutating func hasValue() throws(AgentCodecError) -> Bool {
        switch try byte() {
        case 0: return false
        case 1: return true
        default: throw AgentCodecError(what: "an invalid marker for an optional value")
        }
    }
    mutating func fact() throws(AgentCodecError) -> EncodedFact {
        EncodedFact(kind: try narrow(), version: try narrow(), bytes: try chunk())
    }
    mutating func money() throws(AgentCodecError) -> Money {
        Money(amount: try signed(), currency: try text())
    }
}
