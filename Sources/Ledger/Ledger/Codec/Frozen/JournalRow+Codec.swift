import Bytes

/// Encodes and decodes a journal row in this layout.
///
/// ```
/// format, kind, sequence, position, log time (8 bytes), movements, reason?, document?
/// the cause, which is one of:
///     request:          id, digest (8 bytes), actor, outcome
///     part of a batch:  id, index, actor, outcome
///     expiry:           reservation
///     fact:             trace, actor, outcome
///     cure:             reservation, fact mark
/// the sale's id, if the client chose one
/// the fact's payment, in formats 2 and 4
/// the changes of value, in formats 3 and 4
/// ```
/// The kind byte also identifies the cause. It has three flags: part of a batch, fact or cure, and explicit sale id.
/// For kinds from 32 up, all three flags are set and the kind follows in a second byte. If bit 0x80 of that byte is
/// set, a third byte holds the real flags. A one-line reservation with UUIDs takes about 140 bytes.
extension JournalRow: LedgerRecord {
    /// Format 2 adds the payment of a fact, format 3 the changes of value, and format 4 both.
    public static var newestFormat: UInt8 { 4 }

    private var payment: Payment? { trace?.payment }

    public func encode(into bytes: inout [UInt8]) {
        appendHead(to: &bytes)
        for movement in movements { bytes.append(movement: movement) }
        bytes.append(identifierIfAny: reason)
        bytes.append(identifierIfAny: document)
        let context = OutcomeContext(time: logTime, movements: movements)
        switch cause {
        case .request(let id, let digest, let actor, let outcome):
            precondition(kind != .expire, "an expiry row is never caused by a request")
            bytes.append(addingCapacity: 2 * FieldBytes.identifier + FieldBytes.fixed64) {
                [id, digest, actor] in
                $0.append(identifier: id)
                $0.append(fixed64: digest)
                $0.append(identifier: actor)
            }
            bytes.append(outcome: outcome, in: context)
        case .part(of: let id, let index, let actor, let outcome):
            precondition(
                kind != .expire && kind != .batch,
                "a part of a batch is neither an expiry nor another batch"
            )
            bytes.append(identifier: id)
            bytes.append(count: index)
            bytes.append(identifier: actor)
            bytes.append(outcome: outcome, in: context)
        case .expiry(let reservation):
            precondition(kind == .expire, "a row caused by an expiry must have the kind expire")
            bytes.append(reservation: reservation, at: logTime)
        case .fact(let trace, let actor, let outcome):
            bytes.append(trace: trace)
            bytes.append(identifier: actor)
            bytes.append(outcome: outcome, in: context)
        case .cure(let reservation, let mark):
            precondition(kind == .release, "a row caused by a cure must have the kind release")
            bytes.append(reservation: reservation, at: logTime)
            bytes.append(mark: mark)
        }
        if let sale { bytes.append(identifier: sale) }
        if let payment { bytes.append(payment: payment) }
        if !values.isEmpty { bytes.append(values: values) }
    }

    private var flags: UInt8 {
        let flags: UInt8 =
            switch cause {
            case .part: RowFlag.part
            case .fact, .cure: RowFlag.fact
            case .request, .expiry: 0
            }
        return sale == nil ? flags : flags | RowFlag.sale
    }

    private func appendHead(to bytes: inout [UInt8]) {
        // Capture only the fields that are used, or the closure would copy the whole row.
        bytes.append(addingCapacity: FieldBytes.rowHead) {
            [
                kind, flags, sequence, position, logTime, count = movements.count,
                format = (payment == nil ? 1 : 2) + (values.isEmpty ? 0 : 2) as UInt8
            ] in
            $0.append(format)
            if kind.rawValue <= RowFlag.kindMax {
                $0.append(kind.rawValue | flags)
            } else {
                let hasFlags = flags != RowFlag.implied(by: kind)
                $0.append(RowFlag.all)
                $0.append(kind.rawValue | (hasFlags ? RowFlag.follow : 0))
                if hasFlags { $0.append(flags) }
            }
            $0.append(varint: sequence)
            $0.append(varint: position.rawValue)
            $0.append(fixed64: logTime.microseconds)
            $0.append(count: count)
        }
    }

    /// Returns the location if the encoded row is a sale or a new hold at one location, and nil otherwise.
    ///
    /// It reads the locations from the stock movements at the start of the row, and doesn't decode the outcome.
    /// A hold that replaces another gives nil, because some of its lines may have no movement. A line whose
    /// units are all waiting doesn't count, because its store has nothing to do until the hold is confirmed.
    public static func soleLocation(of bytes: RawSpan) throws(LedgerCodecError) -> LocationKey? {
        var cursor = try ByteCursor(Self.self, bytes)
        let kind = try cursor.rowHead(bytes).kind
        guard kind == .sell || kind == .reserve else { return nil }
        var sole: LocationKey?
        for _ in 0..<(try cursor.count(ofAtLeast: 3, bytes)) {
            let location = try cursor.movement(bytes).key.location
            guard location == sole ?? location else { return nil }
            sole = location
        }
        guard kind == .reserve else { return sole }
        let _: Reference? = try cursor.identifierIfAny(bytes)
        // A hold that replaces another may keep lines without a movement, so its locations are unknown here.
        let replaced: Reference? = try cursor.identifierIfAny(bytes)
        return replaced == nil ? sole : nil
    }

    /// Whether the encoded row is of a kind that can contain a recipient, which is cheaper to learn than its contents.
    package static func mayHaveRecipient(_ bytes: RawSpan) -> Bool {
        guard var cursor = try? ByteCursor(Self.self, bytes) else { return false }
        return (try? cursor.rowHead(bytes))?.kind.mayHaveRecipient == true
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> JournalRow {
        var cursor = try ByteCursor(Self.self, bytes)
        let (kind, flags, sequence, position, time) = try cursor.rowHead(bytes)
        let movements = try cursor.movements(bytes)
        let reason: Reference? = try cursor.identifierIfAny(bytes)
        let document: Reference? = try cursor.identifierIfAny(bytes)
        var cause = try cursor.cause(
            bytes,
            of: kind,
            flags: flags,
            in: OutcomeContext(time: time, movements: movements)
        )
        var sale: SaleID?
        if flags & RowFlag.sale != 0 {
            guard kind == .sell else { throw .unknownKind(flags) }
            sale = try cursor.identifier(bytes)
        }
        let format = bytes.unsafeLoad(as: UInt8.self)
        if format.isMultiple(of: 2) {
            guard case .fact(var trace, let actor, let outcome) = cause else { throw .notCanonical }
            trace.payment = try cursor.payment(bytes)
            cause = .fact(trace, actor: actor, outcome: outcome)
        }
        let values = format > 2 ? try cursor.values(bytes) : []
        try cursor.expectEnd(bytes)
        var row = JournalRow(
            sequence: sequence,
            position: position,
            logTime: time,
            kind: kind,
            cause: cause,
            movements: movements,
            reason: reason,
            document: document,
            sale: sale
        )
        row.values = values
        return row
    }
}

private enum RowFlag {
    static let part: UInt8 = 0x80
    static let sale: UInt8 = 0x40
    static let fact: UInt8 = 0x20
    static let all = part | sale | fact
    /// The largest kind that fits into one byte together with the flags.
    static let kindMax = ~all
    /// The bit that is set in a kind above `kindMax` when a separate byte of flags follows.
    static let follow: UInt8 = 0x80

    /// Returns the default flags of a kind above `kindMax`, which apply when no byte of flags follows.
    static func implied(by kind: JournalRow.Kind) -> UInt8 { kind == .reopen ? part : 0 }
}

extension FieldBytes {
    fileprivate static let rowHead = 4 + 2 * varint + fixed64 + varint
}

extension ByteCursor {
    fileprivate typealias RowHead = (
        kind: JournalRow.Kind, flags: UInt8, sequence: UInt64, position: Position, time: LogTime
    )

    fileprivate mutating func rowHead(_ bytes: RawSpan) throws(LedgerCodecError) -> RowHead {
        var flags = try byte(bytes)
        let hasOwnByte = flags == RowFlag.all
        let tag = hasOwnByte ? try byte(bytes) : flags & ~RowFlag.all
        let number = tag & ~RowFlag.follow
        guard hasOwnByte == (number > RowFlag.kindMax) else { throw .notCanonical }
        guard let kind = JournalRow.Kind(rawValue: number) else { throw .unknownKind(tag) }
        if tag != number {
            flags = try byte(bytes)
            guard flags != RowFlag.implied(by: kind), flags & ~RowFlag.all == 0 else {
                throw .notCanonical
            }
        } else if hasOwnByte {
            flags = RowFlag.implied(by: kind)
        }
        return (
            kind, flags, sequence: try varint(bytes), position: Position(try varint(bytes)),
            time: LogTime(microseconds: try fixed64(bytes))
        )
    }

    fileprivate mutating func movements(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> [Movement] {
        let count = try count(ofAtLeast: 3, bytes)
        var movements: [Movement] = []
        movements.reserveCapacity(count)
        for _ in 0..<count { movements.append(try movement(bytes)) }
        return movements
    }

    fileprivate mutating func cause(
        _ bytes: RawSpan,
        of kind: JournalRow.Kind,
        flags: UInt8,
        in context: OutcomeContext
    ) throws(LedgerCodecError) -> JournalRow.Cause {
        let isPart = flags & RowFlag.part != 0
        if flags & RowFlag.fact != 0 {
            guard !isPart else { throw .unknownKind(flags) }
            return try factCause(bytes, of: kind, in: context)
        }
        switch (kind, isPart) {
        case (.expire, true), (.batch, true), (.setAsideFact, _), (.returnAllotment, _):
            throw .unknownKind(kind.rawValue | RowFlag.part)
        case (.expire, false): return .expiry(try reservation(bytes, at: context.time))
        case (_, true):
            let id: RequestID = try identifier(bytes)
            guard let index = Int(exactly: try varint(bytes)) else { throw .outOfRange }
            return .part(
                of: id,
                index: index,
                actor: try identifier(bytes),
                outcome: try outcome(bytes, in: context)
            )
        case (_, false):
            return .request(
                try identifier(bytes),
                digest: try fixed64(bytes),
                actor: try identifier(bytes),
                outcome: try outcome(bytes, in: context)
            )
        }
    }

    private mutating func factCause(
        _ bytes: RawSpan,
        of kind: JournalRow.Kind,
        in context: OutcomeContext
    ) throws(LedgerCodecError) -> JournalRow.Cause {
        if kind == .release {
            return .cure(try reservation(bytes, at: context.time), try mark(bytes))
        }
        return .fact(
            try trace(bytes),
            actor: try identifier(bytes),
            outcome: try outcome(bytes, in: context)
        )
    }
}
