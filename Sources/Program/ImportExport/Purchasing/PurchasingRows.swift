import Ledger
import LedgerAPI
import LedgerClient

/// A kind of file about suppliers, purchase orders, minimums or costs.
///
/// The ledger lists these records cheaply, so an import reads them once, and compares all of its lines with that copy.
protocol PurchasingRows: RowMapping {
    /// Whether lines depend on each other, so that the whole file must be planned at once.
    static var needsWholeFile: Bool { get }

    /// Reads the records with which this kind of file is compared.
    static func load(_ state: inout PurchasingState, from client: EstoqueClient) async throws

    /// Joins the lines that form one command, and describes what each command would change.
    ///
    /// Every line of `entries` is in exactly one of the results.
    mutating func plan(_ entries: [ImportEntry]) -> [PlannedEntry]

    /// A remark for the user about the lines that were planned so far.
    var note: String? { get }
}

extension PurchasingRows {
    var note: String? { nil }
}

extension RowMapping {
    /// Whether this is a purchasing file whose column of locations `--at` can replace.
    static var isPurchasingByLocation: Bool {
        self is any PurchasingRows.Type && columns.contains { $0.name == "location" }
    }
}

/// The ledger's records at the start of an import; each kind of file fills in those that it needs.
struct PurchasingState: Sendable {
    var suppliers = SupplierNames()
    var supplierItems: [SupplierID: [SKU: [SupplierItem]]] = [:]
    var orders: [PurchaseOrder] = []
    var points: [LevelIdentifiers: ReorderPoint] = [:]
    /// For each item, the locations that have it on hand, and whether some of their units lack a cost.
    var stock: [SKU: [(location: LocationID, lacksCost: Bool)]] = [:]
    var costCurrency: String?
    /// Whether orders are placed unless their file says that they are drafts.
    var placesOrders = false
}

/// An entry with the record that it would create or change.
struct PlannedEntry: Sendable {
    /// The fields of a record, as a dry run shows them.
    typealias Facts = [(name: String, value: String)]

    struct Record: Sendable {
        var noun: String
        var name: String
        var next: PlannedEntry.Facts
        var present: PlannedEntry.Facts?
    }

    var entry: ImportEntry
    var record: Record?

    /// Passes on an entry that has its outcome already.
    init(_ entry: ImportEntry) { self.entry = entry }

    init(_ entry: ImportEntry, _ outcome: EntryOutcome) {
        self.entry = entry
        self.entry.content = .settled(outcome)
    }

    /// Plans a command, unless the record would stay as it is.
    init(_ entry: ImportEntry, _ command: Command, _ record: Record) {
        self.entry = entry
        if record.present?.map({ $0.value }) == record.next.map({ $0.value }) {
            self.entry.content = .settled(.alreadyThere)
        } else if let violation = command.firstViolation {
            let message = "\(violation.field) \(violation.description)"
            self.entry.content = .settled(.refused(Rejection(.malformed, message)))
        } else {
            self.entry.content = .parsed(command)
            self.record = record
        }
    }
}

extension ImportEntry {
    /// Returns one entry that covers all of `entries`, which must not be empty.
    init(joining entries: [ImportEntry]) {
        self = entries[0]
        rows = entries.count
        fields = entries.flatMap(\.fields)
    }
}

/// Groups values by a key, in the order in which the keys first occur.
package struct Groups<Key: Hashable, Value> {
    package private(set) var all: [(key: Key, values: [Value])] = []
    private var indexes: [Key: Int] = [:]

    package init() {}

    package mutating func add(_ value: Value, to key: Key) {
        if let index = indexes[key] { return all[index].values.append(value) }
        indexes[key] = all.count
        all.append((key, [value]))
    }
}
