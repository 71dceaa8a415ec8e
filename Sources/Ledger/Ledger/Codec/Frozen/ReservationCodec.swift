import Bytes

/// The bit in a reservation's state byte that says that each line includes a count of returned units.
private let returnsFlag: UInt8 = 0x80
/// The bit in a reservation's state byte that says that a recipient follows.
private let recipientFlag: UInt8 = 0x40
/// The bit in a reservation's state byte that says that an order's details follow, after any recipient.
private let detailsFlag: UInt8 = 0x20
/// The address that is stored for a redacted recipient whose order is delivered.
private let redactedAddress = "*"

/// Encodes reservations, with times stored as offsets because offsets take fewer bytes than timestamps.
extension [UInt8] {
    mutating func append(reservation: Reservation, at time: LogTime) {
        guard let fields = ReservationFields(ifAny: reservation) else {
            return append(frozen: reservation, at: time)
        }
        fields.numberedFields.writeAsPrefix(to: &self)
        append(frozen: reservation.frozen, at: time)
    }

    private mutating func append(frozen reservation: Reservation, at time: LogTime) {
        let lines = reservation.lines.count * FieldBytes.reservationLine
        append(addingCapacity: FieldBytes.reservation + lines) {
            $0.append(reservation: reservation, at: time)
        }
        if let recipient = reservation.recipient { append(recipient: recipient) }
        if reservation.box != nil { append(details: reservation.details, at: time) }
    }

    mutating func append(recipient: Recipient) {
        let address =
            recipient.isRedacted && recipient.isDelivery ? redactedAddress : recipient.address
        for text in [recipient.name, recipient.contact, address] { append(text: text) }
    }

    mutating func append(distanceFrom start: LogTime, to end: LogTime) {
        append(addingCapacity: FieldBytes.varint) { $0.append(distanceFrom: start, to: end) }
    }
}

extension OutputSpan<UInt8> {
    /// Encodes the reservation without its recipient and its order's details.
    fileprivate mutating func append(reservation: Reservation, at time: LogTime) {
        let lines = reservation.lines
        let hasReturns = lines.contains { $0.returned != 0 }
        let flags =
            (hasReturns ? returnsFlag : 0) | (reservation.recipient == nil ? 0 : recipientFlag)
            | (reservation.box == nil ? 0 : detailsFlag)
        append(identifier: reservation.id)
        append(owner: reservation.owner)
        append(reservation.state.rawValue | flags)
        append(count: lines.count)
        for line in lines {
            append(identifier: line.sku)
            append(identifier: line.location)
            append(signed: line.requested)
            append(signed: line.fulfilled)
            append(signed: line.released)
            if hasReturns { append(signed: line.returned) }
        }
        append(distanceFrom: time, to: reservation.expireTime)
        append(distanceFrom: reservation.expireTime, to: reservation.maxExpireTime)
        append(identifierIfAny: reservation.orderReference)
        append(varint: reservation.version)
    }

    /// Encodes `end − start` modulo 2⁶⁴, which is lossless for any two times.
    mutating func append(distanceFrom start: LogTime, to end: LogTime) {
        append(signed: Int64(bitPattern: end.microseconds &- start.microseconds))
    }
}

extension FieldBytes {
    /// The maximum encoded size of a reservation without its lines, recipient and details.
    fileprivate static let reservation = 2 * identifier + owner + 1 + 4 * varint
    fileprivate static let reservationLine = 2 * identifier + 4 * varint
}

extension ByteCursor {
    mutating func reservation(
        _ bytes: RawSpan,
        at time: LogTime
    ) throws(LedgerCodecError) -> Reservation {
        let numbered = try NumberedFields(prefixAt: &self, bytes)
        let id: ReservationID = try identifier(bytes)
        let owner = try owner(bytes)
        let flaggedState = try byte(bytes)
        let flags = returnsFlag | recipientFlag | detailsFlag
        guard let state = Reservation.State(rawValue: flaggedState & ~flags) else {
            throw .unknownKind(flaggedState)
        }
        let hasReturns = flaggedState & returnsFlag != 0
        let lines = try reservationLines(bytes, hasReturns: hasReturns)
        guard !hasReturns || lines.contains(where: { $0.returned != 0 }) else {
            throw .notCanonical
        }
        let expireTime = try self.time(bytes, after: time)
        var reservation = Reservation(
            id: id,
            owner: owner,
            state: state,
            lines: lines,
            expireTime: expireTime,
            maxExpireTime: try self.time(bytes, after: expireTime),
            orderReference: try identifierIfAny(bytes),
            version: try varint(bytes)
        )
        if flaggedState & recipientFlag != 0 { reservation.recipient = try recipient(bytes) }
        if flaggedState & detailsFlag != 0 {
            reservation.details = try orderDetails(bytes, at: time)
            guard reservation.terms?.prices.count ?? lines.count == lines.count else {
                throw .outOfRange
            }
            guard [0, lines.count].contains(reservation.costs.count) else { throw .outOfRange }
        }
        guard !numbered.isEmpty else { return reservation }
        var fields = ReservationFields()
        try fields.load(numbered)
        try fields.add(to: &reservation)
        return reservation
    }

    mutating func recipient(_ bytes: RawSpan) throws(LedgerCodecError) -> Recipient {
        let (name, contact, address) = (try text(bytes), try text(bytes), try text(bytes))
        return (name, contact, address) == ("", "", redactedAddress)
            ? Recipient(redactedForDelivery: true)
            : Recipient(name: name, contact: contact, address: address)
    }

    mutating func time(
        _ bytes: RawSpan,
        after start: LogTime
    ) throws(LedgerCodecError) -> LogTime {
        let distance = UInt64(bitPattern: try signed(bytes))
        return LogTime(microseconds: start.microseconds &+ distance)
    }

    private mutating func reservationLines(
        _ bytes: RawSpan,
        hasReturns: Bool
    ) throws(LedgerCodecError) -> [ReservationLine] {
        let count = try count(ofAtLeast: 7, bytes)
        var lines: [ReservationLine] = []
        lines.reserveCapacity(count)
        for _ in 0..<count {
            var line = ReservationLine(
                sku: try identifier(bytes),
                location: try identifier(bytes),
                requested: try signed(bytes)
            )
            line.fulfilled = try signed(bytes)
            line.released = try signed(bytes)
            if hasReturns { line.returned = try signed(bytes) }
            // Invariant: requested = open + fulfilled + released, each ≥ 0; returned ≤ fulfilled.
            guard (0...LedgerLimits.bucketMax).contains(line.requested),
                (0...line.requested).contains(line.fulfilled),
                (0...line.requested - line.fulfilled).contains(line.released),
                (0...line.fulfilled).contains(line.returned)
            else { throw .outOfRange }
            lines.append(line)
        }
        return lines
    }
}
