/// What the connector reports about the store's own database, from which it books the store's facts.
public struct SourceHealth: Equatable, Sendable {
    /// The number of rows that made no sense, and have been neither booked again nor dismissed.
    public var quarantinedRows: UInt64 = 0
    /// The number of items whose stock in the ledger differs from the store's own balance.
    public var differingItems: UInt64 = 0
    /// The configured tables that get no events, although others do.
    public var silentTables: [String] = []
    /// Whether the database is not read until a person intervenes, as after a restore.
    public var isHalted = false

    public static let silentTablesMax = 8
    public static let tableNameBytesMax = 256

    public init() {}

    public init(
        quarantinedRows: UInt64 = 0,
        differingItems: UInt64 = 0,
        silentTables: [String] = [],
        isHalted: Bool = false
    ) {
        self.quarantinedRows = quarantinedRows
        self.differingItems = differingItems
        self.silentTables = silentTables
        self.isHalted = isHalted
    }

    public var isHealthy: Bool { self == SourceHealth() }
}

extension SourceHealth: NumberedRecord {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.quarantinedRows, default: 0), .init(2, \.differingItems, default: 0),
        .init(3, \.silentTables, default: []), .init(4, flag: \.isHalted),
    ]
}

extension Validation {
    mutating func check(_ health: SourceHealth) {
        require(
            health.silentTables.count <= SourceHealth.silentTablesMax
                && health.silentTables.allSatisfy {
                    $0.utf8.count <= SourceHealth.tableNameBytesMax
                },
            "source_health.silent_tables",
            "must be at most \(SourceHealth.silentTablesMax) names of at most \(SourceHealth.tableNameBytesMax) bytes"
        )
    }
}
