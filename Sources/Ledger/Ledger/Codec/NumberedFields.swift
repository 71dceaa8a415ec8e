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

    var isEmpty: Bool { fields.isEmpty }

    /// Encodes the fields of `record` that don't have their default value.
    init<Record: HasNumberedFields>(of record: Record) {
        for field in Record.numbered {
            guard let bytes = field.encode(record) else { continue }
            precondition(
                field.number > fields.last?.number ?? 0,
                "fields are numbered upwards from 1"
            )
            fields.append(Field(number: field.number, bytes: bytes))
        }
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

    /// Sets the properties of `record`, which must have their default values, from the fields.
    ///
    /// An unknown field is an error, because skipping it would apply another command than the other nodes apply.
    func load<Record: HasNumberedFields>(into record: inout Record) throws(LedgerCodecError) {
        for field in fields {
            guard let known = Record.numbered.first(where: { $0.number == field.number }) else {
                throw .unknownField(field.number)
            }
            var cursor = ByteCursor()
            try known.decode(&record, &cursor, field.bytes.span.bytes)
        }
        guard self == NumberedFields(of: record) else { throw .notCanonical }
    }
}

/// A record or command that stores some or all of its properties as ``NumberedFields``.
protocol HasNumberedFields {
    /// The fields, in the order of their numbers.
    static var numbered: [NumberedField<Self>] { get }
}

extension HasNumberedFields {
    var numberedFields: NumberedFields { NumberedFields(of: self) }

    mutating func load(_ fields: NumberedFields) throws(LedgerCodecError) {
        try fields.load(into: &self)
    }
}
