import Bytes

/// A value that the database stores as a format version byte followed by its fields.
///
/// A value is written in the oldest format that can represent it, so it has the same bytes and digest in every release.
/// A newer format appears only after a log entry whose feature version all members support.
public protocol LedgerRecord: Equatable, Sendable {
    /// The newest format version; every version from 1 up to this one can be decoded.
    static var newestFormat: UInt8 { get }
    func encode(into bytes: inout [UInt8])
    /// Decodes a value that must occupy all of `bytes`.
    static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Self
}

extension LedgerRecord {
    /// The default for record types whose format has never changed.
    public static var newestFormat: UInt8 { 1 }
}

extension ByteCursor {
    /// Starts decoding a record, and throws if its format version is unknown.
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
