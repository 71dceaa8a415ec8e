import ConnectSupport
import Foundation
import Ledger
import LedgerClient
import ProcessSupport
import ShopCore

/// What an operator can do about a shop from the command line.
extension ShopSettings {
    /// Reads the shop and the ledger without changing either, and throws if they can't work together.
    package func check(say: (String) -> Void) async throws {
        let client = client()
        let result: Result<Void, any Error>
        do {
            result = .success(try await check(LedgerLink(client: client, channel: channel), say))
        } catch {
            result = .failure(error)
        }
        await adapter.close()
        await client.close()
        try result.get()
    }

    private func check(_ ledger: LedgerLink, _ say: (String) -> Void) async throws {
        try await ledger.checkLocations()
        try await ledger.checkRightToBook()
        _ = try await ledger.client.history(HistoryQuestion(.all, pageSize: 1))
        try await adapter.check()
        let products = try await adapter.products(page: nil).products.prefix(100)
            .filter { !channel.ignoredSKUs.contains($0.sku) }
        let items = try await ledger.view(orders: [], items: products.compactMap { SKU($0.sku) })
            .items
        say("of the first \(products.count) products, the ledger has \(items.count)")
        if let first = products.first {
            guard !items.isEmpty else {
                throw CommandFailure("no SKU of the shop, such as \(first.sku), is in the ledger")
            }
            guard try await !adapter.products([first]).isEmpty else {
                throw CommandFailure("the product \(first.sku) is listed, but not found by its SKU")
            }
        }
        let page = try await adapter.orders(after: nil)
        say("\(page.orders.count)\(page.hasMore ? " or more" : "") orders are open")
        if let order = page.orders.first(where: { $0.defect != nil }) {
            throw CommandFailure("order \(order.number) can't be read: \(order.defect ?? "")")
        }
    }

    package func requestComparison() async throws { try await database().add(.compare) }

    package func requestRelease() async throws { try await database().add(.release) }

    package func requestSkip(of number: String) async throws {
        let database = try database()
        guard try await database.records(of: [number]).first?.isActive == true else {
            throw CommandFailure(
                "the connector follows no order \(Printable.text(number)) of \(name)"
            )
        }
        try await database.add(.skip, order: number)
    }

    /// A file that a command created could belong to another user than the connector's.
    private func database() throws -> ShopDatabase {
        guard FileManager.default.fileExists(atPath: databasePath) else {
            throw CommandFailure("\(databasePath) doesn't exist: start the connector first")
        }
        return try ShopDatabase(path: databasePath)
    }
}
