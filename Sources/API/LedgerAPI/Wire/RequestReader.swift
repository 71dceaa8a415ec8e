import Bytes
import Ledger

/// Decodes Reserve and Sell, the most frequent commands, in a fifth of the time that the generated messages take.
///
/// It throws `SlowPathRequired` for other commands, invalid requests and uncommon fields.
enum RequestReader {
    /// Decodes and validates the request message of a unary method.
    static func request(
        _ method: CommandMethod,
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> Request {
        let request =
            switch method {
            case .reserve: try reserve(bytes, range)
            case .sell: try sale(bytes, range)
            default: throw SlowPathRequired()
            }
        guard request.validate().isEmpty else { throw SlowPathRequired() }
        return request
    }

    /// Decodes and validates the request inside a `Command` message.
    static func command(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> Request {
        var cursor = ProtobufCursor(range)
        let method: CommandMethod =
            switch try cursor.key(bytes) {
            case FieldKey.block(6): .reserve
            case FieldKey.block(5): .sell
            default: throw SlowPathRequired()
            }
        let inner = try cursor.block(bytes)
        try cursor.expectEnd(bytes)
        return try request(method, bytes, inner)
    }

    private static func reserve(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> Request {
        var id: RequestID?
        var actor: Actor?
        var reservation: ReservationID?
        var owner: Owner?
        var lines: [StockLine] = []
        var ttl: UInt64?
        var replaces: ReservationID?
        var cursor = ProtobufCursor(range)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.block(1): try setOnce(&id, cursor.identifier(bytes))
            case FieldKey.block(2): try setOnce(&actor, cursor.identifier(bytes))
            case FieldKey.block(3): try setOnce(&reservation, cursor.identifier(bytes))
            case FieldKey.block(4): try setOnce(&owner, self.owner(bytes, cursor.block(bytes)))
            case FieldKey.block(5): lines.append(try line(bytes, cursor.block(bytes)))
            case FieldKey.number(6): try setOnce(&ttl, cursor.varint(bytes))
            case FieldKey.block(7): try setOnce(&replaces, cursor.identifier(bytes))
            default: throw SlowPathRequired()
            }
        }
        guard let id, let actor, let reservation, let owner, let ttl else {
            throw SlowPathRequired()
        }
        return Request(
            id: id,
            actor: actor,
            command: .reserve(
                Reserve(
                    reservation: reservation,
                    owner: owner,
                    lines: lines,
                    ttl: Milliseconds(ttl),
                    replaces: replaces
                )
            )
        )
    }

    private static func sale(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> Request {
        guard case (let id?, let actor?, let command) = try sell(bytes, range) else {
            throw SlowPathRequired()
        }
        return Request(id: id, actor: actor, command: .sell(command))
    }

    /// Decodes a `SellRequest`; the id and actor are optional because a fact's payload has neither.
    static func sell(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> (id: RequestID?, actor: Actor?, command: Sell) {
        var id: RequestID?
        var actor: Actor?
        var lines: [StockLine] = []
        var document: Reference?
        var sale: SaleID?
        var cursor = ProtobufCursor(range)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.block(1): try setOnce(&id, cursor.identifier(bytes))
            case FieldKey.block(2): try setOnce(&actor, cursor.identifier(bytes))
            case FieldKey.block(3): lines.append(try line(bytes, cursor.block(bytes)))
            case FieldKey.block(4): try setOnce(&document, cursor.identifier(bytes))
            case FieldKey.block(5): try setOnce(&sale, cursor.identifier(bytes))
            default: throw SlowPathRequired()
            }
        }
        return (id, actor, Sell(lines: lines, document: document, sale: sale))
    }

    private static func line(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> StockLine {
        var sku: SKU?
        var location: LocationID?
        var quantity: UInt64?
        var cursor = ProtobufCursor(range)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.block(1): try setOnce(&sku, cursor.identifier(bytes))
            case FieldKey.block(2): try setOnce(&location, cursor.identifier(bytes))
            case FieldKey.number(3): try setOnce(&quantity, cursor.varint(bytes))
            default: throw SlowPathRequired()
            }
        }
        guard let sku, let location, let quantity else { throw SlowPathRequired() }
        return StockLine(
            sku: sku,
            location: location,
            quantity: Quantity(bitPattern: quantity)
        )
    }

    /// Decodes an `Owner` message, for both requests and answers.
    static func owner(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> Owner {
        var kind: Owner.Kind?
        var reference: Reference?
        var cursor = ProtobufCursor(range)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.number(1): try setOnce(&kind, cursor.choice(bytes))
            case FieldKey.block(2): try setOnce(&reference, cursor.identifier(bytes))
            default: throw SlowPathRequired()
            }
        }
        guard let kind, let reference else { throw SlowPathRequired() }
        return Owner(kind: kind, reference: reference)
    }
}
