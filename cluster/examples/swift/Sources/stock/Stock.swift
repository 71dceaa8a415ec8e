import LedgerClient

/// Reserves two units of an item, shows that a retry reserves no more, and watches the changes.
@main struct Stock {
    static func main() async throws {
        let arguments = CommandLine.arguments
        guard arguments.count == 4, let sku = SKU(arguments[2]),
            let location = LocationID(arguments[3]),
            let actor = Ledger.Actor("example"), let customer = Reference("ada")
        else { fatalError("usage: stock HOST:PORT[,HOST:PORT…] SKU LOCATION") }
        let client = EstoqueClient(
            nodes: arguments[1].split(separator: ",").compactMap { NodeAddress(String($0)) },
            actor: actor
        )

        let hold = Reserve(
            reservation: .mint(),
            owner: Owner(kind: .customer, reference: customer),
            lines: [StockLine(sku: sku, location: location, quantity: 2)],
            ttl: Milliseconds(600_000)
        )
        let id = RequestID.mint()
        let held = try await client.reserve(hold, id: id)
        print("held:", held.position.rawValue)

        // Retry with the same id, as a client would if the answer had been lost.
        let again = try await client.reserve(hold, id: id)
        print("asked again:", again.position.rawValue, "replayed:", again.isReplay)

        let before = Position(held.position.rawValue - 1)
        let seen = try await follow(client, after: before, until: held.position)
        let released = try await client.release(Release(reservation: hold.reservation))
        // The release happened while nothing was watching, but resuming from a position misses nothing.
        _ = try await follow(client, after: seen, until: released.position)
        await client.close()
    }

    /// Prints the changes after `start` until it reaches `end`, and returns the position to resume from.
    ///
    /// Positions are the same on every node.
    static func follow(
        _ client: EstoqueClient,
        after start: Position,
        until end: Position
    ) async throws -> Position {
        let (positions, told) = AsyncStream.makeStream(of: Position.self)
        try await client.watch(after: start) { entries, position in
            for entry in entries {
                print(entry.position.rawValue, entry.kind, entry.request?.text ?? "")
            }
            if position >= end { told.yield(position) }
            return position < end
        }
        told.finish()
        return await positions.first { _ in true } ?? end
    }
}
