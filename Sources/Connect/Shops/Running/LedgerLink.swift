import ConnectSupport
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import ShopCore

/// Reads and writes the ledger for one channel.
struct LedgerLink: Sendable {
    let client: EstoqueClient
    let channel: Channel

    /// Throws if a location doesn't exist, which would otherwise look like a location without stock.
    func checkLocations() async throws {
        for id in allLocations {
            do {
                _ = try await client.location(id, .linearizable)
            } catch {
                guard error.code == .notFound else { throw error }
                throw CommandFailure(
                    "the ledger has no location \(id): correct the shop's settings"
                )
            }
        }
    }

    /// Throws unless the connector may book orders at every location, which a dry run shows.
    func checkRightToBook() async throws {
        let (sku, price) = (SKU(unchecked: "-"), Money(amount: 0, currency: channel.currency))
        let order = BookPaidOrder(
            source: channel.name,
            number: Reference(unchecked: "-"),
            lines: channel.locations.map {
                OrderLine(sku: sku, location: $0, quantity: 1, price: price)
            },
            payment: nil,
            revision: 1
        )
        let request = Request(id: .mint(), actor: client.actor, command: .bookPaidOrder(order))
        do {
            _ = try await client.validate(request)
        } catch {
            if error.code == .permissionDenied {
                throw CommandFailure("orders can't be booked: grant the role manager (\(error))")
            }
            // The ledger refuses the made-up item only after the node has allowed the command.
            guard error.refused != nil else { throw error }
        }
    }

    private var allLocations: [LocationID] {
        channel.locations
            + [channel.priceLocation].compactMap { $0 }.filter {
                !channel.locations.contains($0)
            }
    }

    func view(orders: [ReservationID], items: [SKU]) async throws -> LedgerView {
        let fresh = ReadConsistency.session(minPosition: try await client.currentPosition())
        var view = LedgerView()
        for order in try await concurrently(orders, { try await self.order($0, fresh) }) {
            if let order { view.orders[order.id] = order }
        }
        for start in stride(from: 0, to: items.count, by: APILimits.skusPerReadMax) {
            let chunk = Array(items[start...].prefix(APILimits.skusPerReadMax))
            try await add(chunk, to: &view, fresh)
        }
        return view
    }

    private func order(_ id: ReservationID, _ fresh: ReadConsistency) async throws -> Reservation? {
        do {
            return try await client.reservation(id, fresh).value
        } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    private func add(
        _ skus: [SKU],
        to view: inout LedgerView,
        _ fresh: ReadConsistency
    ) async throws {
        let items = try await client.items(skus, fresh).value
        guard !items.isEmpty else { return }
        let present = Set(items.map(\.sku))
        let read = try await client.onlineStock(of: present.sorted(), at: allLocations, fresh)
        let levels = Dictionary(grouping: read.value, by: \.sku)
        guard present.isSuperset(of: levels.keys) else {
            throw CommandFailure("an item was renamed while it was read")
        }
        for item in items {
            var found = LedgerItem(
                sku: item.sku,
                measure: levels[item.sku] == nil ? item.measure : read.measures[item.sku],
                price: item.currency.isEmpty
                    ? nil : Money(amount: item.price, currency: item.currency),
                stock: [:]
            )
            for level in levels[item.sku] ?? [] {
                found.stock[level.location] = level.stock
                if level.location == channel.priceLocation { found.price = level.price }
            }
            for sku in item.skus { view.items[sku] = found }
        }
    }

    func submit(_ commands: [Command]) async throws -> [ShopSync.CommandResult] {
        try await concurrently(commands) { command in
            do throws(EstoqueError) {
                _ = try await client.send(command)
                return .applied
            } catch {
                guard error.refused != nil || error.code == .invalidArgument else { throw error }
                return .refused(error.description, error.refusal)
            }
        }
    }

    /// Passes on the ledger's changes until the stream breaks.
    ///
    /// The first notice says that earlier ones were missed.
    func follow(_ onNotice: @escaping @Sendable (LedgerNotice) -> Void) async throws {
        try await checkLocations()
        let position = try await client.currentPosition()
        var gap = LedgerNotice()
        gap.hasGap = true
        let (locations, prefix) = (Set(allLocations), "\(channel.name):")
        var token: String?
        repeat {
            let page = try await client.orders(.open, pageToken: token).value
            gap.openOrders.formUnion(page.rows.map(\.id).filter { $0.text.hasPrefix(prefix) })
            token = page.nextPageToken
        } while token != nil
        onNotice(gap)
        try await client.watch(after: position) { entries, _ in
            var notice = LedgerNotice()
            for entry in entries { notice.add(entry, at: locations, ordersWith: prefix) }
            onNotice(notice)
            return true
        }
    }

    private func concurrently<Input: Sendable, Output: Sendable>(
        _ inputs: [Input],
        _ body: @escaping @Sendable (Input) async throws -> Output
    ) async throws -> [Output] {
        try await withThrowingTaskGroup(of: (Int, Output).self) { group in
            for (index, input) in inputs.enumerated() {
                group.addTask { (index, try await body(input)) }
            }
            var results: [(Int, Output)] = []
            for try await result in group { results.append(result) }
            return results.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }
}

extension LedgerNotice {
    private static let sales = Set(
        [JournalRow.Kind.sell, .reserve, .confirm, .bookPaidOrder, .reviseOrder].map(\.word)
    )

    fileprivate mutating func add(
        _ entry: JournalEntry,
        at locations: Set<LocationID>,
        ordersWith prefix: String
    ) {
        let moved = entry.movements.filter { locations.contains($0.location) }.map(\.sku)
        items.formUnion(moved)
        if Self.sales.contains(entry.kind) { sold.formUnion(moved) }
        switch entry.result {
        case .done(.reservation(let order)) where order.id.text.hasPrefix(prefix):
            orders.insert(order.id)
            if order.state == .confirmed { openOrders.insert(order.id) }
        case .done(.offer(let offer)) where locations.contains(offer.location):
            items.insert(offer.sku)
        case .done where entry.isOf(.upsertItem) || entry.isOf(.changeUnit):
            editsCatalogue = true
            if let sku = entry.document { items.insert(SKU(unchecked: sku.text)) }
        case .done where entry.isOf(.renameItem): (editsCatalogue, concernsAllItems) = (true, true)
        default: break
        }
        switch entry.offeringChange {
        case .location(let id), .agent(let id), .link(let id):
            if locations.contains(id) { concernsAllItems = true }
        case .item, nil: break
        }
    }

    mutating func add(_ other: LedgerNotice) {
        items.formUnion(other.items)
        sold.formUnion(other.sold)
        orders.formUnion(other.orders)
        openOrders.formUnion(other.openOrders)
        editsCatalogue = editsCatalogue || other.editsCatalogue
        concernsAllItems = concernsAllItems || other.concernsAllItems
        hasGap = hasGap || other.hasGap
    }
}
