public import Ledger
import LedgerAPI

/// What the ledger knows of stores, from a node's database, page by page.
extension EstoqueClient {
    /// The agents of all stores, or of one.
    public func stores(
        at location: LocationID? = nil,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<StoreReport>> {
        var query = ProtoListStoresRequest()
        query.locationID = location?.text ?? ""
        let rows = \ProtoListStoresResponse.stores
        return try await list(ServicePath.listStores, query, page, rows, StoreReport.init)
    }

    /// The conflicts that are open, everywhere or at one store.
    public func conflicts(
        at location: LocationID? = nil,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<OpenConflict>> {
        var query = ProtoListConflictsRequest()
        query.locationID = location?.text ?? ""
        let rows = \ProtoListConflictsResponse.conflicts
        return try await list(ServicePath.listConflicts, query, page, rows, OpenConflict.init)
    }

    /// The facts that were put aside, everywhere or at one store.
    public func quarantined(
        at location: LocationID? = nil,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<QuarantinedFact>> {
        var query = ProtoListQuarantinedRequest()
        query.locationID = location?.text ?? ""
        let rows = \ProtoListQuarantinedResponse.facts
        return try await list(ServicePath.listQuarantined, query, page, rows, QuarantinedFact.init)
    }

    /// The rights of a store's agent.
    public func allotments(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<AllotmentView>> {
        var query = ProtoListAllotmentsRequest()
        query.locationID = location.text
        let rows = \ProtoListAllotmentsResponse.allotments
        return try await list(ServicePath.listAllotments, query, page, rows, AllotmentView.init)
    }

    /// The levels of one location.
    public func levels(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<LevelView>> {
        try await rows(.levels, location, page, \.levels, LevelView.init)
    }

    /// The offers of one location.
    public func offers(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<Offer>> {
        try await rows(.offers, location, page, \.offers, Offer.init)
    }

    /// The open reservations that hold units of one location.
    public func openReservations(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<Reservation>> {
        try await rows(.openReservations, location, page, \.reservations, Reservation.init)
    }

    /// The open transfers from or to one location.
    public func openTransfers(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<Transfer>> {
        try await rows(.openTransfers, location, page, \.transfers, Transfer.init)
    }

    private func rows<Proto, Row: Sendable>(
        _ table: ProtoListStoreRowsRequest.Table,
        _ location: LocationID,
        _ page: PageRequest,
        _ rows: KeyPath<ProtoListStoreRowsResponse, [Proto]>,
        _ read: (Proto) -> Row?
    ) async throws(EstoqueError) -> ReadResult<Page<Row>> {
        var query = ProtoListStoreRowsRequest()
        query.locationID = location.text
        query.table = table
        return try await list(ServicePath.listStoreRows, query, page, rows, read)
    }
}

/// A conflict under the name by which it is resolved.
public struct OpenConflict: Equatable, Sendable {
    /// Names it.
    public var id: StoreRecordKey
    /// What is wrong.
    public var conflict: Conflict
}

extension OpenConflict {
    /// Nil when it makes no sense here.
    init?(_ proto: ProtoConflict) {
        guard let id = StoreRecordKey(proto.conflictID), let conflict = Conflict(proto) else {
            return nil
        }
        self.init(id: id, conflict: conflict)
    }
}

/// A store's agent, with what waits there for a person.
public struct StoreReport: Equatable, Sendable {
    /// The agent.
    public var agent: StoreAgent
    /// Conflicts that are open; the count ends at 1,000.
    public var openConflicts: Int
    /// Facts that are put aside; the count ends at 1,000.
    public var quarantined: Int
}

extension StoreReport {
    /// Nil when it makes no sense here.
    init?(_ proto: ProtoStoreReport) {
        guard let agent = StoreAgent(proto.agent) else { return nil }
        self.init(
            agent: agent,
            openConflicts: Int(proto.openConflicts),
            quarantined: Int(proto.quarantined)
        )
    }
}
