import ConnectSupport

/// The setting `where`: the values that columns must have for a row of Debezium's to belong to the store.
struct RowFilter: Sendable {
    private var values: [String: Set<String>] = [:]
    private(set) var namesLocation = false

    init(_ table: SettingsTable?, at location: String?) throws(SettingsError) {
        guard let table else { return }
        for column in table.keys {
            let one = try? table.text(column)
            var texts: [String]
            if let one { texts = [one] } else { texts = try table.required(column, table.texts) }
            guard !texts.isEmpty else { throw table.error(column, "must list at least one value") }
            if texts.contains(":location") {
                guard let location else {
                    throw table.error(
                        column,
                        "has :location, which needs the store's key locations"
                    )
                }
                texts = texts.map { $0 == ":location" ? location : $0 }
                namesLocation = true
            }
            values[column] = Set(texts)
        }
    }

    var columns: [String] { values.keys.sorted() }

    func admits(_ row: SourceRow) -> Bool {
        values.allSatisfy { column, allowed in row[column].map(allowed.contains) ?? false }
    }
}
