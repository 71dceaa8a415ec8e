import Bytes

/// Optional fields of a stored record or a command, each with a number and a length.
///
/// This is the only way in which a stored format grows. A later field takes the next number, and a number is never
/// reused. A field that has its default value is left out.
///
/// ```
/// count, then for each field in ascending order: number (one byte), length, bytes
/// ```
struct NumberedFields: Equatable {
    private struct Field: Equatable {
        var number: UInt8
        var bytes: [UInt8]
    }

    /// The byte that announces numbered fields in front of an older layout.
    ///
    /// No command tag, format version or identifier starts with it.
    static var mark: UInt8 { 254 }

    private var fields: [Field] = []

    init() {}

    var isEmpty: Bool { fields.isEmpty }

    /// Adds the field `number`, with the bytes that `write` appends.
    /// - Precondition: The fields are added in ascending order.
    mutating func add(_ number: UInt8, _ write: (inout [UInt8]) -> Void = { _ in }) {
        precondition(number > fields.last?.number ?? 0, "fields are numbered upwards from 1")
        var bytes: [UInt8] = []
        write(&bytes)
        fields.append(Field(number: number, bytes: bytes))
    }

    /// Returns whether the field is present, which is all that a flag needs.
    func has(_ number: UInt8) -> Bool { fields.contains { $0.number == number } }

    /// Decodes the field `number`, or returns nil if it is absent.
    func value<Value>(
        _ number: UInt8,
        _ read: (inout ByteCursor, RawSpan) throws(LedgerCodecError) -> Value
    ) throws(LedgerCodecError) -> Value? {
        guard let bytes = fields.first(where: { $0.number == number })?.bytes else { return nil }
        var cursor = ByteCursor()
        return try read(&cursor, bytes.span.bytes)
    }

    /// Appends the fields as the whole body of a record.
    func write(to bytes: inout [UInt8]) {
        bytes.append(count: fields.count)
        for field in fields {
            bytes.append(field.number)
            bytes.append(count: field.bytes.count)
            bytes.append(contentsOf: field.bytes)
        }
    }

    /// Decodes the output of ``write(to:)``.
    init(_ cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        for _ in 0..<(try cursor.count(ofAtLeast: 2, bytes)) {
            let number = try cursor.byte(bytes)
            guard number > fields.last?.number ?? 0 else { throw .notCanonical }
            let start = try cursor.skip(try cursor.count(ofAtLeast: 1, bytes), bytes)
            let body = bytes.extracting(start..<cursor.offset).withUnsafeBytes { [UInt8]($0) }
            fields.append(Field(number: number, bytes: body))
        }
    }

    /// Appends the fields in front of an older layout; a record without any keeps the bytes that it always had.
    func writeAsPrefix(to bytes: inout [UInt8]) {
        guard !isEmpty else { return }
        bytes.append(Self.mark)
        write(to: &bytes)
    }

    /// Decodes the output of ``writeAsPrefix(to:)``.
    init(prefixAt cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        var ahead = cursor
        guard try ahead.byte(bytes) == Self.mark else { return }
        self = try NumberedFields(&ahead, bytes)
        guard !isEmpty else { throw .notCanonical }
        cursor = ahead
    }

    /// Throws unless these are exactly the fields that this release would write for the value that they gave.
    fileprivate func expect(_ written: NumberedFields) throws(LedgerCodecError) {
        guard self != written else { return }
        let unknown = fields.first { !written.has($0.number) }
        throw unknown.map { .unknownField($0.number) } ?? .notCanonical
    }
}

/// A record or command that stores some or all of its properties as ``NumberedFields``.
protocol HasNumberedFields {
    var numberedFields: NumberedFields { get }
    /// Sets the properties from the fields that are present; decoders call ``load(_:)``, which also checks them.
    mutating func read(_ fields: NumberedFields) throws(LedgerCodecError)
}

extension HasNumberedFields {
    /// Sets the properties from decoded fields.
    ///
    /// An unknown field is an error, because skipping it would apply another command than the other nodes apply.
    mutating func load(_ fields: NumberedFields) throws(LedgerCodecError) {
        try read(fields)
        try fields.expect(numberedFields)
    }
}
