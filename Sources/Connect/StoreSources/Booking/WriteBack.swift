import AgentCore
import CLIOutput
import Foundation
import Ledger
import ODBC
import StoreAgent

/// The values that the statement for prices can have as parameters.
enum PriceField: String, CaseIterable {
    case sku, title, price, currency
}

/// Writes the store's open web orders and its prices into its database, with the user's statements.
///
/// A statement runs before the record that says so is committed, so after a crash it may run again.
struct WriteBack {
    /// The seconds for which closed orders and hand-overs are remembered, for a restore or a void.
    private static let retention: Int64 = 35 * 86_400

    private let settings: SourceSettings
    private let database: ODBCDatabase
    private let destination: AgentDestination
    /// The SKU after which the current pass over the prices goes on, or nil between two passes.
    private var lastPriced: String?
    private var nextPass = ContinuousClock.now
    private var nextCleanUp = ContinuousClock.now
    private var areStatementsChecked = false

    init(_ settings: SourceSettings, database: ODBCDatabase, destination: AgentDestination) {
        self.settings = settings
        self.database = database
        self.destination = destination
    }

    /// Writes the orders that have changed, and the changed prices among the next page of items.
    mutating func write() async throws {
        try await forgetOldOrders()
        try await prepareRewrite()
        var written: [String: String?] = [:]
        var failure: (any Error)?
        do {
            try await writeOrders(&written, &failure)
            try await writePrices(&written, &failure)
            if !areStatementsChecked { try await settings.checkStatements(in: database) }
            areStatementsChecked = true
        } catch {
            failure = error
        }
        await database.finish()
        if !written.isEmpty { try await destination.store(written) }
        if let failure { throw failure }
    }

    private mutating func forgetOldOrders() async throws {
        guard nextCleanUp <= .now else { return }
        let horizon = Date().milliseconds / 1_000 - Self.retention
        for prefix in [Record.closedOrder, SourceHandOver.prefix] {
            let old = try await destination.records(prefixed: prefix).filter { _, text in
                Int64(text.prefix { $0 != " " }) ?? 0 < horizon
            }
            guard !old.isEmpty else { continue }
            try await destination.store(
                Dictionary(uniqueKeysWithValues: old.keys.map { (prefix + $0, nil) })
            )
        }
        nextCleanUp = .now + .seconds(86_400)
    }

    /// Marks every line as unwritten if the store may have lost some, including those of orders that have been closed.
    private func prepareRewrite() async throws {
        guard try await destination.record(Record.rewrite) != nil else { return }
        var lines = try await WrittenOrderLine.all(in: destination)
        for (name, text) in try await destination.records(prefixed: Record.closedOrder)
        where lines[name] == nil {
            lines[name] = try WrittenOrderLine(record: text.drop { $0 != " " })
        }
        var records: [String: String?] = [Record.rewrite: nil]
        for (name, var line) in lines {
            line.isLost = true
            records[Record.order + name] = try line.record
        }
        try await destination.store(records)
    }

    private func writeOrders(
        _ written: inout [String: String?],
        _ failure: inout (any Error)?
    ) async throws {
        guard let statement = settings.orderStatement else { return }
        let before = try await WrittenOrderLine.all(in: destination)
        let measures = destination.measures
        var lines = before
        for name in lines.keys {
            lines[name]?.quantity = 0
            lines[name]?.isLost = nil
        }
        let orders = try await destination.agent.openOrders()
        let sourceSKU = try await destination.sourceSKUs(of: orders.flatMap { $0.lines.map(\.sku) })
        // A number that two orders share would make them one at the till, so both get their ids, for good.
        let numbers = Dictionary(grouping: orders, by: \.orderReference)
        let byID = Set(before.values.filter { $0.order == $0.reservation }.map(\.reservation))
        for order in orders.replacingSKUs(sourceSKU) {
            let isShared = numbers[order.orderReference]?.count != 1 || byID.contains(order.id.text)
            let number = (isShared ? nil : order.orderReference?.text) ?? order.id.text
            for line in order.lines where line.location == settings.location && line.open > 0 {
                let name = "\(order.id) \(line.sku)"
                // The row under the order's former name is closed like that of another order.
                if let former = lines[name], former.order != number {
                    lines["\(name) \(former.order)"] = former
                }
                lines[name] = WrittenOrderLine(
                    order: number,
                    reservation: order.id.text,
                    sku: line.sku.text,
                    quantity: line.open,
                    isPaid: order.payment != nil
                )
            }
        }
        // A closed line may have had the same row as an open one, so it comes first, and the open one is written again.
        let changed = lines.filter { before[$0.key] != $0.value || $0.value.quantity == 0 }
        let closed = Set(changed.values.filter { $0.quantity == 0 }.map(\.order))
        let due = lines.filter { changed[$0.key] != nil || closed.contains($0.value.order) }
        for (name, line) in due.sorted(by: {
            ($0.value.quantity.signum(), $0.key) < ($1.value.quantity.signum(), $1.key)
        }) {
            let parameters = statement.parameters {
                line.value($0, in: measures[SKU(unchecked: line.sku)])
            }
            guard try await run(statement.sql, parameters, for: "order \(line.order)", &failure)
            else { continue }
            let (record, isOpen) = (try line.record, line.quantity > 0)
            let closed = "\(Date().milliseconds / 1_000) \(record)"
            written.updateValue(isOpen ? record : nil, forKey: Record.order + name)
            written.updateValue(isOpen ? nil : closed, forKey: Record.closedOrder + name)
        }
    }

    private mutating func writePrices(
        _ written: inout [String: String?],
        _ failure: inout (any Error)?
    ) async throws {
        guard let statement = settings.priceStatement, lastPriced != nil || nextPass <= .now else {
            return
        }
        // A mirror that lacks the store's own last prices would write older ones over them.
        let lastOffer = try await destination.record(Record.lastOffer).flatMap { UInt64($0) } ?? 0
        guard let mirror = try await destination.agent.status().head.mirror,
            mirror.position.rawValue >= lastOffer
        else { return }
        let page = try await destination.agent.stock(after: lastPriced)
        let sourceSKU = try await destination.sourceSKUs(of: page.map(\.item.sku))
        let before = try await destination.records(
            named: page.map { Record.price + sourceSKU($0.item.sku).text }
        )
        for stock in page where stock.item.state == .active {
            let sku = sourceSKU(stock.item.sku)
            let name = Record.price + sku.text
            guard let price = stock.price, price.currency == settings.currency,
                before[name] != price.record
            else { continue }
            let parameters = statement.parameters { field in
                switch field {
                case .sku: .text(sku.text)
                case .title: .text(stock.item.title)
                case .price: .text(price.number)
                case .currency: .text(price.currency)
                }
            }
            guard
                try await run(
                    statement.sql,
                    parameters,
                    for: "the price of \(stock.item.sku)",
                    &failure
                )
            else {
                continue
            }
            written[name] = price.record
        }
        lastPriced = page.last?.item.sku.text
        if lastPriced == nil { nextPass = .now + settings.refresh }
    }

    /// Runs a statement, and returns false if the database refused its values, which must not hold up the other rows.
    private func run(
        _ sql: String,
        _ parameters: [Parameter],
        for subject: String,
        _ failure: inout (any Error)?
    ) async throws -> Bool {
        do {
            _ = try await database.query(sql, parameters)
            return true
        } catch let error as ODBCError {
            let described = SourceError("\(subject) can't be written back: \(error)")
            guard error.isAboutValues else { throw described }
            failure = described
            return false
        }
    }
}
