public import Ledger
import LedgerAPI

/// Paged queries about stores, answered from a node's database.
extension EstoqueClient {
    /// Returns the agents of all stores, or of one store.
    public func stores(
        at location: LocationID? = nil,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<StoreReport>> {
        var query = ProtoListStoresRequest()
        query.locationID = location?.text ?? ""
        return try await list(query, page, \.stores, StoreReport.init)
    }

    /// Returns the open conflicts of all stores, or of one store.
    public func conflicts(
        at location: LocationID? = nil,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<OpenConflict>> {
        var query = ProtoListConflictsRequest()
        query.locationID = location?.text ?? ""
        return try await list(query, page, \.conflicts, OpenConflict.init)
    }

    /// Returns the quarantined facts of all stores, or of one store.
    public func quarantined(
        at location: LocationID? = nil,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<QuarantinedFact>> {
        var query = ProtoListQuarantinedRequest()
        query.locationID = location?.text ?? ""
        return try await list(query, page, \.facts, QuarantinedFact.init)
    }

    /// Returns the allotments of a store's agent.
    public func allotments(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<AllotmentView>> {
        var query = ProtoListAllotmentsRequest()
        query.locationID = location.text
        return try await list(query, page, \.allotments, AllotmentView.init)
    }

    /// Returns the stock levels of one location.
    public func levels(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<LevelView>> {
        try await rows(.levels, location, page, \.levels, LevelView.init)
    }

    /// Returns the offers of one location.
    public func offers(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<Offer>> {
        try await rows(.offers, location, page, \.offers, Offer.init)
    }

    /// Returns the open reservations that hold units of one location.
    public func openReservations(
        at location: LocationID,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<Reservation>> {
        try await rows(.openReservations, location, page, \.reservations, Reservation.init)
    }

    /// Returns the open transfers from or to one location.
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
        return try await list(query, page, rows, read)
    }
}

/// An open conflict with its id.
public struct OpenConflict: Equatable, Sendable {
    /// The id to pass to `resolveConflict`.
    public var id: StoreRecordKey
    /// The conflict's details.
    public var conflict: Conflict
}

extension OpenConflict {
    /// Returns nil if any part of the message is invalid.
    init?(_ proto: ProtoConflict) {
        guard let id = StoreRecordKey(proto.conflictID), let conflict = Conflict(proto) else {
            return nil
        }
        self.init(id: id, conflict: conflict)
    }
}

/// A store's agent, with the number of conflicts and quarantined facts that need an operator.
public struct StoreReport: Equatable, Sendable {
    /// The agent.
    public var agent: StoreAgent
    /// The number of open conflicts, capped at 1,000.
    public var openConflicts: Int
    /// The number of quarantined facts, capped at 1,000.
    public var quarantined: Int
}

extension StoreReport {
    /// Returns nil if the agent's message is invalid.
    init?(_ proto: ProtoStoreReport) {
        guard let agent = StoreAgent(proto.agent) else { return nil }
        self.init(
            agent: agent,
            openConflicts: Int(proto.openConflicts),
            quarantined: Int(proto.quarantined)
        )
    }
}
