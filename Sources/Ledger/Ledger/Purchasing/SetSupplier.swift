/// Creates or edits a supplier and its items; a field that is nil keeps its value.
///
/// A new supplier needs a name and a currency. See ``Supplier`` for the fields.
public struct SetSupplier: Equatable, Sendable {
    public var supplier: SupplierID
    public var name: String?
    public var taxID: String?
    public var contact: String?
    public var currency: String?
    public var leadDays: UInt32?
    public var tolerance: UInt32?
    /// The items to store, which replace everything that the supplier had for their SKUs.
    public var items: [SupplierItem]
    /// Changes to single codes, which leave the others as they are; a command has either these or `items`.
    public var edits: [SupplierItemEdit] = []
    /// The items that the supplier has stopped selling.
    public var removing: [SKU]
    /// The version that the supplier must have, where 0 means that it must not exist, or nil for any.
    public var expectedVersion: UInt64?

    public init(
        supplier: SupplierID,
        name: String? = nil,
        taxID: String? = nil,
        contact: String? = nil,
        currency: String? = nil,
        leadDays: UInt32? = nil,
        tolerance: UInt32? = nil,
        items: [SupplierItem] = [],
        edits: [SupplierItemEdit] = [],
        removing: [SKU] = [],
        expectedVersion: UInt64? = nil
    ) {
        self.supplier = supplier
        self.name = name
        self.taxID = taxID
        self.contact = contact
        self.currency = currency
        self.leadDays = leadDays
        self.tolerance = tolerance
        self.items = items
        self.edits = edits
        self.removing = removing
        self.expectedVersion = expectedVersion
    }
}

extension SetSupplier: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setSupplier }
    static var scope: CommandScope { .batchable }
    package var command: Command { .setSupplier(self) }
    var featureVersion: FeatureVersion {
        items.allSatisfy(\.numberedFields.isEmpty) ? .oldestWritten : .fourthRelease
    }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: supplier)) }

    func validate(_ validation: inout Validation) {
        validation.require(name != "", "name", "must not be empty")
        validation.check(name: name ?? "", "name")
        validation.check(name: contact ?? "", "contact")
        validation.check(taxID: taxID ?? "")
        if let currency { validation.check(costCurrency: currency) }
        let leadDaysMax = LedgerLimits.leadDaysMax
        validation.require(leadDays ?? 0 <= leadDaysMax, "lead_days", "must be 0 to \(leadDaysMax)")
        validation.require(tolerance ?? 0 <= 100, "tolerance", "must be 0 to 100 percent")
        validation.require(
            items.isEmpty || edits.isEmpty,
            "edits",
            "must not be combined with items"
        )
        let fits = items.count + edits.count + removing.count <= LedgerLimits.linesMax
        validation.require(fits, "items", "must be at most \(LedgerLimits.linesMax)")
        if fits { validateItems(&validation) }
    }

    private func validateItems(_ validation: inout Validation) {
        var codes: Set<[UInt8]> = []
        var counts: [SKU: Int] = [:]
        // An edit's fields have the same limits as an item's.
        let edited = edits.map { $0.applied(to: SupplierItem(sku: $0.sku)) }
        for (index, item) in (items + edited).enumerated() {
            validation.check(
                code: item.code,
                packSize: item.packSize,
                packUnit: item.packUnit,
                "items[\(index)]"
            )
            validation.check(amount: item.packCost ?? 0, "items[\(index)].pack_cost")
            validation.check(fingerprint: item.fingerprint, "items[\(index)]")
            let half = SupplierItem.fractionsPerMinorUnit / 2
            validation.require(
                (item.packCost ?? 0 > 0 ? -half...half : 0...half).contains(item.packCostFraction),
                "items[\(index)].pack_cost_fraction",
                "must be -\(half) to \(half), and must not make the cost negative"
            )
            validation.require(
                item.code.isEmpty || codes.insert(Array(item.code.utf8)).inserted,
                "items[\(index)].code",
                "must not be repeated"
            )
            counts[item.sku, default: 0] += 1
            validation.require(
                counts[item.sku, default: 0] <= LedgerLimits.supplierCodesMax,
                "items[\(index)].sku",
                "must not occur more than \(LedgerLimits.supplierCodesMax) times"
            )
        }
        for (index, edit) in edits.enumerated() {
            validation.require(edit.packSize != 0, "items[\(index)].pack_size", "must be above 0")
            validation.require(
                edit.entry?.utf8.count ?? 0 <= LedgerLimits.supplierCodeBytesMax,
                "items[\(index)].entry",
                "must be at most \(LedgerLimits.supplierCodeBytesMax) bytes"
            )
        }
        validation.require(
            removing.allSatisfy { counts[$0] == nil },
            "removing",
            "must not name an item that is also in items"
        )
    }
}
