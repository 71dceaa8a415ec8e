package import Ledger

/// A read of more rows than a sale should wait for: it is made in steps, and tills are answered between them.
package struct AgentWalk<Value: Sendable>: Sendable {
    /// What the steps so far have found.
    package fileprivate(set) var value: Value
    package fileprivate(set) var isDone = false
    /// The name of the last row that it has seen.
    fileprivate var after: String?
    /// The last fact at its first step.
    fileprivate var sequence: UInt64?

    package init(from value: Value) { self.value = value }

    /// Without a name there are no further rows.
    fileprivate mutating func goOn(after name: String?) {
        after = name
        isDone = name == nil
    }
}

/// The steps of walks; each reads for a few milliseconds at most.
extension AgentCore {
    package static var titlesPerStep: Int { 2_000 }
    package static var rightsPerStep: Int { 500 }
    package static var receiptsPerStep: Int { 64 }

    /// Items by words of their title, or the beginning of their SKU; a code finds its item alone.
    package mutating func findItems(
        matching text: String,
        limit: Int,
        _ walk: inout AgentWalk<[AgentStock]>
    ) throws(Rows.Failure) {
        try flush()
        let found =
            if walk.after == nil, let item = try staged.item(withCode: ItemCode(text)) {
                AgentSearch.Found(items: [item], last: nil)
            } else {
                try staged.items(
                    matching: text,
                    after: walk.after,
                    among: Self.titlesPerStep,
                    limit: limit - walk.value.count
                )
            }
        for item in found.items { walk.value.append(try stock(of: item)) }
        walk.goOn(after: found.last)
    }

    /// Units that may be sold without asking, of all items.
    package mutating func addOpenUnits(_ walk: inout AgentWalk<Quantity>) throws(Rows.Failure) {
        try flush()
        let page = try staged.records(.allotment, after: walk.after, limit: Self.rightsPerStep)
        for entry in page { walk.value += rights(in: entry.record) }
        walk.goOn(after: page.last?.name)
    }

    /// The receipts that a day, YYMMDD, had when the walk began.
    package mutating func addTakings(
        of day: String,
        _ walk: inout AgentWalk<Takings>
    ) throws(Rows.Failure) {
        try flush()
        let (prefix, last) = (receiptPrefix(of: day), walk.sequence ?? head.sequence)
        let page =
            try staged.records(.receipt, after: walk.after ?? prefix, limit: Self.receiptsPerStep)
            .prefix { $0.name.hasPrefix(prefix) }
        for case .number(let sequence) in page.map(\.record) where sequence <= last {
            if let receipt = try receipt(at: sequence) { walk.value.add(receipt) }
        }
        walk.sequence = last
        walk.goOn(after: page.last?.name)
    }
}
