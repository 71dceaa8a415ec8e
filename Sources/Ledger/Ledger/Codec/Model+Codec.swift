import Bytes

/// The rows that a store keeps, as bytes: the version of their kind, then the value.
///
/// A value is written in the oldest version that holds it. So it has the same bytes, and the same digest, in every
/// program; and a newer version appears only behind an entry of a level that all members read.
public protocol LedgerRecord: Equatable, Sendable {
    /// All from 1 up to this one are read.
    static var newestFormat: UInt8 { get }
    func encode(into bytes: inout [UInt8])
    /// The value that exactly these bytes are.
    static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Self
}

extension LedgerRecord {
    /// Of a kind that has never changed.
    public static var newestFormat: UInt8 { 1 }
}

extension ByteCursor {
    /// Begins a record: its version must be known.
    init<Record: LedgerRecord>(_ kind: Record.Type, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init()
        let format = try byte(bytes)
        guard (1...Record.newestFormat).contains(format) else { throw .unknownVersion(format) }
    }
}

extension StockLevel: LedgerRecord {
    public func encode(into bytes: inout [UInt8]) {
        bytes.append(Self.newestFormat)
        bytes.append(level: self)
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> StockLevel {
        var cursor = try ByteCursor(Self.self, bytes)
        let level = try cursor.level(bytes)
        try cursor.expectEnd(bytes)
        return level
    }
}

extension Reservation: LedgerRecord {
    public func encode(into bytes: inout [UInt8]) {
        bytes.append(Self.newestFormat)
        bytes.append(reservation: self, at: LogTime(microseconds: 0))
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Reservation {
        var cursor = try ByteCursor(Self.self, bytes)
        let reservation = try cursor.reservation(bytes, at: LogTime(microseconds: 0))
        try cursor.expectEnd(bytes)
        return reservation
    }
}
