package import AgentCore
package import Ledger

/// The agent's rows in memory, for tests and simulation.
///
/// This is a value type, so copying it clones the database. Rows are listed in name order, so the order of the
/// dictionaries has no effect.
package struct InMemoryAgentRows: AgentRows, Equatable, Sendable {
    package typealias Failure = Never

    private var records: [AgentKey.Kind: [String: AgentRecord]] = [:]
    /// The outbox, in sequence order and without gaps.
    private var facts: [OutboxRow] = []
    private var answered: [RequestID: UInt64] = [:]
    private var sold: [SaleID: UInt64] = [:]

    /// Creates the rows of a new database.
    package init(location: LocationID, instance: Reference) {
        let head = AgentHead(location: location, instance: instance)
        records[.head] = [AgentKey.head.name: .head(head)]
    }

    package func record(_ key: AgentKey) -> AgentRecord? { records[key.kind]?[key.name] }

    package func records(
        _ kind: AgentKey.Kind,
        after name: String?,
        limit: Int
    ) -> [AgentEntry] {
        let all = records[kind] ?? [:]
        let names = all.keys.filter { name == nil || $0 > name ?? "" }.sorted().prefix(limit)
        return names.compactMap { name in
            all[name].map { AgentEntry(name: name, record: $0) }
        }
    }

    package func item(withCode code: ItemCode) -> Item? {
        items(after: nil, limit: .max).first { $0.has(code) }
    }

    package func variants(of product: String, limit: Int) -> [Item] {
        let all = items(after: nil, limit: .max)
        return Array(all.filter { $0.product == product && $0.state == .active }.prefix(limit))
    }

    package func items(
        matching text: String,
        after name: String?,
        among count: Int,
        limit: Int
    ) -> AgentSearch.Found {
        let words = AgentSearch.words(text)
        let part = items(after: name, limit: count)
        let found = part.filter { item in
            let title = AgentSearch.withoutAccents(AgentSearch.text(item))
            return item.firstSKU.text.hasPrefix(text) || words.allSatisfy { title.contains($0) }
        }
        return AgentSearch.Found(
            items: Array(found.prefix(limit)),
            last: found.count < limit && part.count == count ? part.last?.firstSKU.text : nil
        )
    }

    private func items(after name: String?, limit: Int) -> [Item] {
        records(.item, after: name, limit: limit).compactMap {
            if case .item(let item) = $0.record { item } else { nil }
        }
    }

    private func index(of sequence: UInt64) -> Int? {
        guard let first = facts.first?.sequence, sequence >= first else { return nil }
        let index = Int(sequence - first)
        return index < facts.count ? index : nil
    }

    package func fact(_ sequence: UInt64) -> OutboxRow? { index(of: sequence).map { facts[$0] } }

    package func facts(after sequence: UInt64, limit: Int) -> [OutboxRow] {
        guard let first = facts.first?.sequence else { return [] }
        let skipped = sequence < first ? 0 : Int(clamping: sequence - first + 1)
        return Array(facts.dropFirst(skipped).prefix(limit))
    }

    package func fact(answering request: RequestID) -> OutboxRow? {
        answered[request].flatMap(fact)
    }

    package func fact(selling sale: SaleID) -> OutboxRow? { sold[sale].flatMap(fact) }

    package mutating func commit(_ writes: AgentWrites) {
        for kind in writes.cleared { records[kind] = nil }
        for (key, record) in writes.records { records[key.kind, default: [:]][key.name] = record }
        for row in writes.facts { put(row) }
        if let through = writes.forgottenThrough { forget(through: through) }
        guard writes.promotesMirror else { return }
        for kind in AgentKey.Kind.next {
            guard let promoted = kind.promoted else { continue }
            records[promoted, default: [:]].merge(records[kind] ?? [:]) { $1 }
            records[kind] = nil
        }
    }

    private mutating func put(_ row: OutboxRow) {
        if let index = index(of: row.sequence) {
            facts[index] = row
        } else {
            let isNext = facts.last.map { $0.sequence + 1 == row.sequence } ?? true
            precondition(isNext, "facts must be appended without gaps")
            facts.append(row)
        }
        guard let till = row.till else { return }
        answered[till.request] = row.sequence
        if case .done(let receipt) = till.answer, let sale = receipt.sale {
            sold[sale] = row.sequence
        }
    }

    private mutating func forget(through sequence: UInt64) {
        let gone = facts.prefix { $0.sequence <= sequence }
        for row in gone {
            guard let till = row.till else { continue }
            answered[till.request] = nil
            if case .done(let receipt) = till.answer, let sale = receipt.sale { sold[sale] = nil }
        }
        facts.removeFirst(gone.count)
    }
}
