import AgentCore
import Ledger
import LedgerClient
import Logging
import StoreAgent

/// Makes sure that the order number in a sale can only mean one order.
extension AgentDestination {
    /// Takes the numbers that several orders have out of the batch, whose sales are then plain ones.
    func checkOrders(in batch: inout SourceBatch) async throws {
        let named = Set(batch.entries.compactMap { $0.order ?? $0.voidedOrder })
        guard !named.isEmpty else { return }
        try await awaitOrders(of: batch)
        let orders = try await agent.openOrders()
        let written = try await WrittenOrderLine.all(in: self).values
        // An order whose number was shared keeps its id at the till, also when the other order has gone.
        let byID = Set(written.filter { $0.order == $0.reservation }.map(\.reservation))
        let ambiguous = named.filter { name in
            guard !orders.contains(where: { $0.id.text == name.text }) else { return false }
            let matches = orders.filter { $0.orderReference == name }
            return matches.count > 1 || matches.contains { byID.contains($0.id.text) }
        }
        guard !ambiguous.isEmpty else { return }
        for (index, entry) in batch.entries.enumerated() {
            guard let name = entry.order ?? entry.voidedOrder, ambiguous.contains(name) else {
                continue
            }
            if entry.order != nil { batch.entries[index].kind = .sale(order: nil) }
            batch.entries[index].voidedOrder = nil
        }
        logger.warning(
            "a sale names an ambiguous order number, and is booked as a sale. Void it, and ring it up with the order's id",
            metadata: ["orders": "\(ambiguous.sorted())"]
        )
    }

    /// Waits until the mirror is current if it lacks an order that a sale names.
    private func awaitOrders(of batch: SourceBatch) async throws {
        // The agent finds an order that it has handed over before, also if a void has only just opened it again.
        let handed = try await records(named: batch.entries.flatMap(handOverRecords))
        let new = batch.entries.filter { !handOverRecords(of: $0).allSatisfy { handed[$0] != nil } }
        let named = Set(new.compactMap(\.order))
        func missing() async throws -> [Reference] {
            let orders = named.isEmpty ? [] : try await agent.openOrders()
            return named.filter { name in !orders.contains { $0.isNamed(name) } }.sorted()
        }
        guard try await !missing().isEmpty else { return }
        let position = try await client.location(settings.location, .linearizable).position
        while try await !missing().isEmpty {
            let status = try await agent.status()
            if let mirrored = status.head.mirror?.position, mirrored >= position {
                let orders = try await missing()
                return logger.warning(
                    "a sale names an order that is not open here, and is booked as a sale",
                    metadata: ["orders": "\(orders)"]
                )
            }
            guard !status.isCutOff else {
                throw SourceError("the cluster can't be asked about an order")
            }
            try await Task.sleep(for: settings.poll)
        }
    }

    private func handOverRecords(of entry: SourceEntry) -> [String] {
        guard let name = entry.order else { return [] }
        return entry.lines.map { SourceHandOver.recordName(of: renames.first($0.sku), as: name) }
    }
}
