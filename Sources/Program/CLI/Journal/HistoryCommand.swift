import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient

struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who changed what, when, why and by which request.",
        discussion: """
            Shows all changes, or those of one item, location, reservation, sale, transfer, document or request. The \
            newest come first, page by page.

            Example: estoque history --item TEA-250 --at store-7 --from 2026-11-01
            """
    )

    @Option(help: ArgumentHelp("Show the history of this item.", valueName: "sku"))
    var item: SKU?

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp(
            "Show the history of this location or, with --item, of the item at this location.",
            valueName: "location"
        )
    )
    var location: LocationID?

    @Option(help: ArgumentHelp("Show the history of this reservation.", valueName: "id"))
    var reservation: ReservationID?

    @Option(help: ArgumentHelp("Show the history of this sale.", valueName: "id"))
    var sale: SaleID?

    @Option(help: ArgumentHelp("Show the history of this transfer.", valueName: "id"))
    var transfer: TransferID?

    @Option(
        help: ArgumentHelp(
            "Show the history of this document, such as an order, a receipt or a delivery note.",
            valueName: "name"
        ),
        transform: DocumentOption.parsed
    )
    var document: Reference?

    @Option(help: ArgumentHelp("Show what this request changed.", valueName: "id"))
    var request: RequestID?

    @Option(help: "Show only changes at or after this time.", transform: TimeArgument.parsed)
    var from: TimeArgument?

    @Option(help: "Show only changes before this time.", transform: TimeArgument.parsed)
    var until: TimeArgument?

    @Flag(help: "Show the oldest changes first.")
    var oldestFirst = false

    @OptionGroup var page: PageOptions

    func validate() throws { _ = try subject() }

    /// Returns the subject of the history query, and throws if the options name more than one.
    func subject() throws -> HistoryQuestion.Subject {
        var subjects: [HistoryQuestion.Subject] = []
        switch (item, location) {
        case (let item?, let location?): subjects.append(.level(item, location))
        case (let item?, nil): subjects.append(.item(item))
        case (nil, let location?): subjects.append(.location(location))
        case (nil, nil): break
        }
        if let reservation { subjects.append(.reservation(reservation)) }
        if let sale { subjects.append(.sale(sale)) }
        if let transfer { subjects.append(.transfer(transfer)) }
        if let document { subjects.append(.document(document)) }
        if let request { subjects.append(.request(request)) }
        guard subjects.count <= 1 else {
            throw ValidationError(
                "choose one subject for the history: only --item and --at can be combined"
            )
        }
        return subjects.first ?? .all
    }

    /// Replaces the number of a receipt or an order by its sale or reservation, to include payments and returns.
    ///
    /// The subject stays if the number is also the document of other entries, which would otherwise be missing.
    private func widened(
        _ subject: HistoryQuestion.Subject,
        _ client: EstoqueClient
    ) async throws -> HistoryQuestion.Subject {
        guard let document else { return subject }
        let found: ReadResult<SaleOrOrder>
        do {
            let consistency = page.minPosition.map(ReadConsistency.session) ?? .stale
            found = try await client.findSale(document, consistency)
        } catch {
            // The document's own entries are still worth showing, also without a volume.
            if error.isUnavailable, error.reason != .volumeMissing { throw error }
            return subject
        }
        let named = try await client.history(HistoryQuestion(subject, minPosition: found.position))
        guard named.value.nextPageToken == nil else { return subject }
        let entries = named.value.rows
        switch found.value {
        case .sale(let sale):
            return entries.allSatisfy { $0.saleID == sale.id } ? .sale(sale.id) : subject
        case .order(let order):
            return entries.allSatisfy { $0.order?.id == order.id }
                ? .reservation(order.id) : subject
        }
    }

    func run() async throws {
        let subject = try subject()
        let from = try await page.connection.localTime(from, at: location)
        let until = try await page.connection.localTime(until, at: location)
        try await page.run { client, request in
            try await client.history(
                HistoryQuestion(
                    try await widened(subject, client),
                    oldestFirst: oldestFirst,
                    from: from?.time,
                    until: until?.time,
                    pageSize: request.size,
                    pageToken: request.token,
                    minPosition: request.minPosition
                )
            )
        } report: { entries in
            // The table has a row for each movement, so drop an entry's movements of other items and locations.
            let filter = WatchFilter(
                skus: item.map { [$0] } ?? [],
                locations: location.map { [$0] } ?? []
            )
            let table = Table.journal(entries) { filter.wants($0.sku, at: $0.location) }
            return (["entries": .array(entries.map(\.json))], [table])
        } notes: {
            [from, until].compactMap { $0?.note }
        }
    }
}
