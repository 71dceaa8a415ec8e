import ConnectSupport
import ODBC
import ShopCore

/// The queries for a shop's orders, and the meaning of their columns.
struct OrderQueries: Sendable {
    /// A value that can't be read, which makes its order defective.
    private struct Defect: Error {
        var reason: String
    }

    let orders: ShopQuery
    private let lines: ShopQuery
    private let refunds: ShopQuery?
    private let currency: String

    init(_ table: SettingsTable, currency: String) throws(SettingsError) {
        orders = try table.required("orders") { key throws(SettingsError) in
            try ShopQuery(
                table,
                key,
                required: ["order_id", "status", "placed_at", "changed_at"],
                optional: [
                    "subtracted", "paid", "shipping", "discount", "currency", "name", "contact",
                    "address",
                ]
            )
        }
        lines = try table.required("lines") { key throws(SettingsError) in
            try ShopQuery(table, key, required: ["order_id", "sku", "quantity", "total"])
        }
        refunds = try ShopQuery(table, "refunds", required: ["order_id", "refund_id", "amount"])
        self.currency = currency
    }

    /// Throws unless each query runs and has its columns.
    func check(in database: ODBCDatabase) async throws {
        for query in [orders, lines, refunds] {
            _ = try await query?.rows(in: database, where: "1 = 0")
        }
    }

    /// Returns the orders that exist.
    ///
    /// Those that were placed until `start` predate the first read.
    func read(
        _ numbers: [String],
        start: Int64?,
        in database: ODBCDatabase
    ) async throws -> [ShopOrder] {
        func rows(of query: ShopQuery?) async throws -> [String?: [ShopQuery.Row]] {
            let rows = try await query?.rows(in: database, where: "order_id", isIn: numbers)
            return Dictionary(grouping: rows ?? []) { $0.raw("order_id") }
        }
        // An order that changes between these queries gets a later time, and so is read again.
        let heads = try await rows(of: orders)
        let (lines, refunds) = (try await rows(of: lines), try await rows(of: refunds))
        return numbers.compactMap { number in
            guard let head = heads[number]?.first else { return nil }
            var found: ShopOrder
            do throws(Defect) {
                guard heads[number]?.count == 1 else {
                    throw Defect(reason: "the query orders has several rows for it")
                }
                found = try order(number, head, lines[number] ?? [], refunds[number] ?? [])
            } catch {
                found = ShopOrder(number: number, defect: error.reason)
            }
            if let start, let placed = head["placed_at"].flatMap(ShopTime.init) {
                found.predatesFirstRead = placed.microseconds <= start
            }
            return found
        }
    }

    private func order(
        _ number: String,
        _ head: ShopQuery.Row,
        _ lines: [ShopQuery.Row],
        _ refunds: [ShopQuery.Row]
    ) throws(Defect) -> ShopOrder {
        let currency = head["currency"]?.uppercased() ?? currency
        func amount(_ column: String, _ row: ShopQuery.Row) throws(Defect) -> Int64 {
            try value(column, row, "an amount") { ShopAmount.minorUnits($0, currency: currency) }
        }
        func optionalAmount(_ column: String) throws(Defect) -> Int64 {
            guard head[column] != nil else { return 0 }
            return try value(column, head, "an amount of 0 or more") {
                ShopAmount.minorUnits($0, currency: currency).flatMap { $0 < 0 ? nil : $0 }
            }
        }
        var order = ShopOrder(
            number: number,
            revision: UInt64(try value("changed_at", head, "a time", ShopTime.init).microseconds),
            status: try value("status", head, "open, shipped or cancelled", ShopOrder.Status.init),
            currency: currency,
            lines: []
        )
        _ = try value("placed_at", head, "a time", ShopTime.init)
        guard !lines.isEmpty || order.status != .open else {
            throw Defect(reason: "the query lines has no row for it")
        }
        let flags = ["1": true, "t": true, "true": true, "0": false, "f": false, "false": false]
        var isSubtracted = true
        if head["subtracted"] != nil {
            isSubtracted = try value("subtracted", head, "1 or 0") { flags[$0.lowercased()] }
        }
        for row in lines {
            order.lines.append(
                ShopOrder.Line(
                    sku: row["sku"],
                    quantity: try value("quantity", row, "a number") { ShopQuantity($0) },
                    total: try amount("total", row),
                    isSubtracted: isSubtracted
                )
            )
        }
        // A database returns rows in any order, which must not look like a change.
        order.lines.sort {
            ($0.sku ?? "", $0.quantity, $0.total) < ($1.sku ?? "", $1.quantity, $1.total)
        }
        for row in refunds {
            let id = try value("refund_id", row, "an id") { $0 }
            order.refunds.append(
                ShopOrder.Transaction(id: id, amount: abs(try amount("amount", row)))
            )
        }
        order.refunds.sort { $0.id < $1.id }
        (order.shipping, order.discount) = (
            try optionalAmount("shipping"), try optionalAmount("discount")
        )
        let paid = try optionalAmount("paid")
        if paid > 0 { order.payment = ShopOrder.Transaction(id: number, amount: paid) }
        order.customer = ShopOrder.Customer(
            name: head["name"] ?? "",
            contact: head["contact"] ?? "",
            address: head["address"] ?? ""
        )
        return order
    }

    private func value<Value>(
        _ column: String,
        _ row: ShopQuery.Row,
        _ expected: String,
        _ convert: (String) -> Value?
    ) throws(Defect) -> Value {
        if let value = row[column].flatMap(convert) { return value }
        let found = row[column].map { "'\($0.prefix(40))'" } ?? "NULL"
        throw Defect(reason: "\(column) is \(found), but must be \(expected)")
    }
}
