import Bytes

extension Conflict: HasNumberedFields {
    var numberedFields: NumberedFields {
        var fields = NumberedFields()
        if damaged != 0 { fields.add(1) { $0.append(signed: damaged) } }
        if let cost { fields.add(2) { $0.append(money: cost) } }
        if let sale { fields.add(3) { $0.append(trace: sale) } }
        return fields
    }

    mutating func read(_ fields: NumberedFields) throws(LedgerCodecError) {
        damaged =
            try fields.value(1) { cursor, bytes throws(LedgerCodecError) in try cursor.signed(bytes)
            } ?? 0
        cost = try fields.value(2) { cursor, bytes throws(LedgerCodecError) in
            try cursor.money(bytes)
        }
        sale = try fields.value(3) { cursor, bytes throws(LedgerCodecError) in
            try cursor.trace(bytes)
        }
    }
}
