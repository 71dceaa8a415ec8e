import AgentCore
import CLIOutput
import Foundation
import Ledger
import ODBC
import StoreAgent

/// The values that the statement for orders can have as parameters.
enum OrderField: String, CaseIterable {
    case order, reservation, sku, quantity, paid
}

/// The values that the statement for prices can have as parameters.
enum PriceField: String, CaseIterable {
    case sku, title, price, currency
}

/// Writes the store's open web orders and its prices into its database, with the user's statements.
///
/// A statement runs before the record that says so is committed, so after a crash it may run again.
struct WriteBack {
    /// One item of an order, as it was written.
    private struct OrderLine: Codable, Equatable {
        var order: String
        var reservation: String
        var sku: String
        /// The units that are still to be handed over.
        var quantity: Quantity
        var isPaid: Bool

        func value(_ field: OrderField, in measure: Measure) -> Parameter {
            switch field {
            case .order: .text(order)
            case .reservation: .text(reservation)
            case .sku: .text(sku)
            case .quantity:
                measure.decimals > 0 ? .text(measure.text(quantity)) : .integer(quantity)
            case .paid: .integer(isPaid ? 1 : 0)
            }
        }
    }

    private let settings: SourceSettings
    private let database: ODBCDatabase
    private let destination: AgentDestination
    /// The SKU after which the current pass over the prices goes on, or nil between two passes.
    private var lastPriced: String?
    private var nextPass = ContinuousClock.now

    init(_ settings: SourceSettings, database: ODBCDatabase, destination: AgentDestination) {
        self.settings = settings
        self.database = database
        self.destination = destination
    }

    /// Writes the orders that have changed, and the changed prices among the next page of items.
    mutating func write() async throws {
        var written: [String: String?] = [:]
        var failure: (any Error)?
        do {
            try await writeOrders(&written, &failure)
            try await writePrices(&written, &failure)
        } catch {
            failure = error
        }
        await database.finish()
        if !written.isEmpty { try await destination.store(written) }
        if let failure { throw failure }
    }

    private func writeOrders(
        _ written: inout [String: String?],
        _ failure: inout (any Error)?
    ) async throws {
        guard let statement = settings.orderStatement else { return }
        let before = try await destination.records(prefixed: Record.order).mapValues {
            try JSONDecoder().decode(OrderLine.self, from: Data($0.utf8))
        }
        let measures = destination.measures
        var lines = before
        for name in lines.keys { lines[name]?.quantity = 0 }
        let orders = try await destination.agent.openOrders()
        let sourceSKU = try await destination.sourceSKUs(of: orders.flatMap { $0.lines.map(\.sku) })
        for order in orders.replacingSKUs(sourceSKU) {
            for line in order.lines where line.location == settings.location && line.open > 0 {
                lines["\(order.id) \(line.sku)"] = OrderLine(
                    order: order.orderReference?.text ?? order.id.text,
                    reservation: order.id.text,
                    sku: line.sku.text,
                    quantity: line.open,
                    isPaid: order.payment != nil
                )
            }
        }
        for (name, line) in lines.filter({ before[$0.key] != $0.value }).sorted(by: {
            $0.key < $1.key
        }) {
            let parameters = statement.parameters {
                line.value($0, in: measures[SKU(unchecked: line.sku)])
            }
            guard try await run(statement.sql, parameters, for: "order \(line.order)", &failure)
            else { continue }
            let record = String(decoding: try JSONEncoder().encode(line), as: UTF8.self)
            written.updateValue(line.quantity > 0 ? record : nil, forKey: Record.order + name)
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
