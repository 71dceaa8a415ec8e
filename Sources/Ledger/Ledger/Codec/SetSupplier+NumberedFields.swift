import Bytes

extension SetSupplier {
    static var numbered: [NumberedField<Self>] { [NumberedField(1, \.edits, default: [])] }
}

/// An edit is stored as its SKU, followed by its numbered fields.
extension SupplierItemEdit: HasNumberedFields {
    static var numbered: [NumberedField<Self>] {
        [
            NumberedField(1, \.entry), NumberedField(2, \.code), NumberedField(3, \.packSize),
            NumberedField(4, \.packUnit), NumberedField(5, \.packCost),
            NumberedField(6, flag: \.clearsCost), NumberedField(7, flag: \.removes),
            NumberedField(8, \.packCostFraction, default: 0),
        ]
    }
}

extension SupplierItemEdit: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        numberedFields.write(to: &bytes)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(sku: try cursor.identifier(bytes))
        try load(NumberedFields(&cursor, bytes))
    }
}
