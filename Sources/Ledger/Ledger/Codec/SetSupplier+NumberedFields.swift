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
        ]
    }
}

extension [SupplierItemEdit]: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(count: count)
        for edit in self {
            bytes.append(identifier: edit.sku)
            edit.numberedFields.write(to: &bytes)
        }
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init()
        for _ in 0..<(try cursor.count(ofAtLeast: 2, bytes)) {
            var edit = SupplierItemEdit(sku: try cursor.identifier(bytes))
            try edit.load(try NumberedFields(&cursor, bytes))
            append(edit)
        }
    }
}
