public import Ledger
import LedgerAPI

/// History and list queries, answered from a node's database.
///
/// The database lags slightly behind the node's memory, and each result states its position.
extension EstoqueClient {
    /// Returns one page of the journal entries that match the query.
    public func history(
        _ query: HistoryQuestion,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Page<JournalEntry>> {
        let page = PageRequest(
            size: query.pageSize,
            token: query.pageToken,
            minPosition: query.minPosition,
            timeout: timeout
        )
        return try await list(ProtoListHistoryRequest(query), page, \.entries, JournalEntry.init)
    }

    /// Returns an item's stock at a past moment, at one location or at all of them.
    public func stock(
        of sku: SKU,
        at location: LocationID? = nil,
        asOf moment: PastMoment,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<PastLevels> {
        var query = ProtoGetStockAsOfRequest()
        query.sku = sku.text
        query.locationID = location?.text ?? ""
        switch moment {
        case .position(let position): query.position = position.rawValue
        case .time(let time): query.timeUs = time.microseconds
        }
        let answer = try await ask(query, timeout: timeout)
        let levels = try readable(answer.levels.mapAll(LevelView.init))
        let past = PastLevels(levels: levels, position: Position(answer.position))
        return ReadResult(past, of: answer)
    }

    /// Searches items by words in their titles, or by a SKU prefix.
    public func searchItems(
        _ text: String? = nil,
        skuPrefix: String? = nil,
        includeArchived: Bool = false,
        pageSize: Int? = nil,
        pageToken: String? = nil,
        minPosition: Position? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Page<Item>> {
        let page = PageRequest(
            size: pageSize,
            token: pageToken,
            minPosition: minPosition,
            timeout: timeout
        )
        return try await searchItems(
            text,
            skuPrefix: skuPrefix,
            includeArchived: includeArchived,
            page: page
        )
    }

    package func searchItems(
        _ text: String? = nil,
        skuPrefix: String? = nil,
        includeArchived: Bool,
        product: String? = nil,
        groupsProducts: Bool = false,
        scaleLabels: String = "",
        page: PageRequest
    ) async throws(EstoqueError) -> ReadResult<Page<Item>> {
        var query = ProtoSearchItemsRequest()
        query.text = text ?? ""
        query.skuPrefix = skuPrefix ?? ""
        query.includeArchived = includeArchived
        query.product = product ?? ""
        query.groupProducts = groupsProducts
        query.scaleLabels = scaleLabels
        return try await list(query, page, \.items, Item.init)
    }

    /// Returns one page of a product's variants that are not archived.
    public func variants(
        of product: String,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<Item>> {
        try await searchItems(includeArchived: false, product: product, page: page)
    }

    /// Returns one page of all locations.
    public func locations(
        _ page: PageRequest
    ) async throws(EstoqueError) -> ReadResult<
        Page<Location>
    > {
        try await table(.locations, page, \.locations, Location.init)
    }

    /// Returns one page of all offers.
    public func offers(_ page: PageRequest) async throws(EstoqueError) -> ReadResult<Page<Offer>> {
        try await table(.offers, page, \.offers, Offer.init)
    }

    /// Returns one page of all stock levels.
    public func levels(
        _ page: PageRequest
    ) async throws(EstoqueError) -> ReadResult<
        Page<LevelView>
    > {
        try await table(.levels, page, \.levels, LevelView.init)
    }

    /// Returns one page of all reservations: first those in volumes, by closing time, then the rest by creation.
    public func reservations(
        _ page: PageRequest
    ) async throws(EstoqueError) -> ReadResult<Page<Reservation>> {
        try await table(.reservations, page, \.reservations, Reservation.init)
    }

    /// Returns one page of all transfers: first those in volumes, by closing time, then the rest by creation.
    public func transfers(
        _ page: PageRequest
    ) async throws(EstoqueError) -> ReadResult<Page<Transfer>> {
        try await table(.transfers, page, \.transfers, Transfer.init)
    }

    private func table<Proto, Row: Sendable>(
        _ table: ProtoListTableRequest.Table,
        _ page: PageRequest,
        _ rows: KeyPath<ProtoListTableResponse, [Proto]>,
        _ read: (Proto) -> Row?
    ) async throws(EstoqueError) -> ReadResult<Page<Row>> {
        var query = ProtoListTableRequest()
        query.table = table
        return try await list(query, page, rows, read)
    }
}

/// Selects one page of a list.
public struct PageRequest: Sendable {
    /// The maximum number of rows, or nil for the node's default.
    public var size: Int?
    /// The previous page's `nextPageToken`, or nil for the first page.
    public var token: String?
    /// The log position that the node's database must have reached before it answers.
    public var minPosition: Position?
    /// The timeout for all attempts together, or nil for the client's default.
    public var timeout: Duration?

    /// Creates a page request; the defaults select the first page.
    public init(
        size: Int? = nil,
        token: String? = nil,
        minPosition: Position? = nil,
        timeout: Duration? = nil
    ) {
        self.size = size
        self.token = token
        self.minPosition = minPosition
        self.timeout = timeout
    }
}

extension ProtoListHistoryRequest {
    init(_ query: HistoryQuestion) {
        self.init()
        switch query.subject {
        case .all: break
        case .item(let id): sku = id.text
        case .location(let id): locationID = id.text
        case .level(let sku, let location):
            level.sku = sku.text
            level.locationID = location.text
        case .reservation(let id): reservationID = id.text
        case .document(let reference): document = reference.text
        case .request(let id): requestID = id.text
        case .sale(let id): saleID = id.text
        case .transfer(let id): transferID = id.text
        }
        oldestFirst = query.oldestFirst
        kinds = query.kinds
        fromTimeUs = query.from?.microseconds ?? 0
        untilTimeUs = query.until?.microseconds ?? 0
    }
}
