import Barcodes
package import Ledger

/// A long read that runs in steps, so that tills are answered between the steps.
package struct AgentScan<Value: Sendable>: Sendable {
    /// The result of the steps so far.
    package fileprivate(set) var value: Value
    package fileprivate(set) var isDone = false
    /// The name of the last row that the scan has read.
    fileprivate var after: String?
    /// The sequence of the agent's last fact when the scan began.
    fileprivate var sequence: UInt64?

    package init(from value: Value, after name: String? = nil) {
        (self.value, after) = (value, name)
    }

    /// Moves the cursor after `name`, or ends the scan if `name` is nil.
    fileprivate mutating func advance(after name: String?) {
        after = name
        isDone = name == nil
    }
}

/// The steps of scans, each of which reads for a few milliseconds at most.
extension AgentCore {
    package static var titlesPerStep: Int { 2_000 }
    package static var allotmentsPerStep: Int { 500 }
    package static var ordersPerStep: Int { 100 }
    package static var receiptsPerStep: Int { 64 }

    /// Runs one step of an item search by title words or SKU prefix.
    ///
    /// A barcode finds only its own item.
    package mutating func findItems(
        matching text: String,
        limit: Int,
        groupsVariants: Bool = false,
        _ scan: inout AgentScan<[AgentStock]>
    ) throws(Rows.Failure) {
        try flush()
        if scan.after == nil, let (item, _) = try item(with: Barcode(text)) {
            scan.value = [try stock(of: item)]
            return scan.advance(after: nil)
        }
        let found = try staged.items(
            matching: text,
            after: scan.after,
            among: Self.titlesPerStep,
            limit: limit
        )
        var products = Set(scan.value.map(\.item.product))
        for item in found.items where scan.value.count < limit {
            let isGrouped = groupsVariants && !item.product.isEmpty
            guard !isGrouped || products.insert(item.product).inserted else { continue }
            var result = try stock(of: item)
            if isGrouped { result.variants = try variants(of: item.product) }
            scan.value.append(result)
        }
        // A step stops at `limit` matches, of which grouping may have dropped some.
        let last = found.items.count < limit ? found.last : found.items.last?.firstSKU.text
        scan.advance(after: scan.value.count < limit ? last : nil)
    }

    private mutating func variants(of product: String) throws(Rows.Failure) -> [AgentStock] {
        try staged.rows.variants(of: product, limit: AgentSearch.variantsMax)
            .map { item throws(Rows.Failure) in try stock(of: item) }
    }

    /// Runs one step of a search among the orders that ``pickUps(after:limit:)`` lists.
    package mutating func findPickUps(
        limit: Int,
        where matches: (Reservation) -> Bool,
        _ scan: inout AgentScan<[Reservation]>
    ) throws(Rows.Failure) {
        try flush()
        let page = try mirroredOrders(after: scan.after, limit: Self.ordersPerStep)
        for order in page where scan.value.count < limit && matches(order) {
            if let view = try tillView(of: order) { scan.value.append(view) }
        }
        scan.advance(after: scan.value.count < limit ? page.last?.id.text : nil)
        if scan.isDone { scan.value = try markingRisks(of: scan.value) }
    }

    /// Runs one step of summing the usable allotments of all items, in whole units.
    package mutating func addOpenUnits(_ scan: inout AgentScan<Quantity>) throws(Rows.Failure) {
        try flush()
        let page = try staged.records(.allotment, after: scan.after, limit: Self.allotmentsPerStep)
        for entry in page {
            let units = openAllotment(in: entry.record) / measures[SKU(unchecked: entry.name)].one
            scan.value = scan.value.clampedSum(units)
        }
        scan.advance(after: page.last?.name)
    }

    /// Runs one step of summing the receipts that a day (YYMMDD) had when the scan began.
    package mutating func addTakings(
        of day: String,
        _ scan: inout AgentScan<Takings>
    ) throws(Rows.Failure) {
        try flush()
        let (prefix, last) = (receiptPrefix(of: day), scan.sequence ?? head.sequence)
        let page =
            try staged.records(.receipt, after: scan.after ?? prefix, limit: Self.receiptsPerStep)
            .prefix { $0.name.hasPrefix(prefix) }
        for case .number(let sequence) in page.map(\.record) where sequence <= last {
            if let receipt = try receipt(at: sequence) { scan.value.add(receipt, measures) }
        }
        scan.sequence = last
        scan.advance(after: page.last?.name)
    }
}
