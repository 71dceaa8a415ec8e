import Bytes
import Ledger

/// Decodes the payload of a sale, by far the most common fact, without the generated messages.
///
/// It throws `SlowPathRequired` for anything but a sale without a payment.
enum SaleFactReader {
    static func fact(_ bytes: RawSpan) throws(SlowPathRequired) -> Fact {
        var epoch: UInt32?
        var sell: Sell?
        var rights: [Quantity] = []
        var prices: [Money] = []
        var cursor = ProtobufCursor(0..<bytes.byteCount)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.number(1): _ = try cursor.varint(bytes)
            case FieldKey.number(2):
                try setOnce(&epoch, UInt32(truncatingIfNeeded: try cursor.varint(bytes)))
            case FieldKey.block(5):
                let (id, actor, command) = try RequestReader.sell(bytes, cursor.block(bytes))
                guard id == nil, actor == nil else { throw SlowPathRequired() }
                try setOnce(&sell, command)
            case FieldKey.block(6):
                var packed = ProtobufCursor(try cursor.block(bytes))
                while packed.remaining(in: bytes) > 0 {
                    let zigzag = try packed.varint(bytes)
                    rights.append(Quantity(zigzag >> 1) ^ -Quantity(zigzag & 1))
                }
            case FieldKey.block(7): prices.append(try price(bytes, cursor.block(bytes)))
            default: throw SlowPathRequired()
            }
        }
        guard let sell else { throw SlowPathRequired() }
        return Fact(command: .sell(sell), rightsEpoch: epoch ?? 0, rights: rights, prices: prices)
    }

    private static func price(
        _ bytes: RawSpan,
        _ range: Range<Int>
    ) throws(SlowPathRequired) -> Money {
        var amount: UInt64?
        var currency: Reference?
        var cursor = ProtobufCursor(range)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.number(1): try setOnce(&amount, cursor.varint(bytes))
            case FieldKey.block(2): try setOnce(&currency, cursor.identifier(bytes))
            default: throw SlowPathRequired()
            }
        }
        guard let currency else { throw SlowPathRequired() }
        return Money(amount: Int64(bitPattern: amount ?? 0), currency: currency.text)
    }
}
