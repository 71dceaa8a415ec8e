import GRPCWire
public import Ledger
package import LedgerAPI
import NIOCore
import SwiftProtobuf

/// Reads, which go to the node that answered last, and fail over if it can't meet the requested consistency.
///
/// Reading something that doesn't exist throws an error with the code `NOT_FOUND`.
extension EstoqueClient {
    /// Returns an item with its stock at every location.
    public func item(
        _ sku: SKU,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<StockedItem> {
        var query = ProtoGetItemRequest()
        query.sku = sku.text
        return try await read(query, consistency, timeout) { answer in
            guard let item = Item(answer.item), let levels = answer.levels.mapAll(LevelView.init)
            else { return nil }
            return StockedItem(item: item, levels: levels)
        }
    }

    /// Returns up to 100 items, without their stock, in the order requested; unknown SKUs are omitted.
    public func items(
        _ skus: [SKU],
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<[Item]> {
        var query = ProtoBatchGetItemsRequest()
        query.skus = skus.map(\.text)
        return try await read(query, consistency, timeout) { $0.items.mapAll(Item.init) }
    }

    /// Returns the location with this id.
    public func location(
        _ id: LocationID,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Location> {
        var query = ProtoGetLocationRequest()
        query.locationID = id.text
        return try await read(query, consistency, timeout) { Location($0.location) }
    }

    /// Returns the stock of one item at one location.
    public func stockLevel(
        _ sku: SKU,
        at location: LocationID,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<LevelView> {
        var query = ProtoGetStockLevelRequest()
        query.sku = sku.text
        query.locationID = location.text
        return try await read(query, consistency, timeout) { LevelView($0.level) }
    }

    /// Returns up to 100 stock levels in the order requested, except those of unknown items or locations.
    public func stockLevels(
        _ names: [(sku: SKU, location: LocationID)],
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<[LevelView]> {
        var query = ProtoBatchGetStockLevelsRequest()
        query.levels = names.map { name in
            .with { ($0.sku, $0.locationID) = (name.sku.text, name.location.text) }
        }
        return try await read(query, consistency, timeout) { $0.levels.mapAll(LevelView.init) }
    }

    /// Returns the availability for sale of up to 100 items, at one location or over all of them.
    public func availability(
        _ skus: [SKU],
        at location: LocationID? = nil,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<[ItemAvailability]> {
        var query = ProtoGetAvailabilityRequest()
        query.skus = skus.map(\.text)
        query.locationID = location?.text ?? ""
        return try await read(query, consistency, timeout) {
            $0.availabilities.mapAll(ItemAvailability.init)
        }
    }

    /// Returns the reservation with this id.
    public func reservation(
        _ id: ReservationID,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Reservation> {
        var query = ProtoGetReservationRequest()
        query.reservationID = id.text
        return try await read(query, consistency, timeout) { Reservation($0.reservation) }
    }

    /// Sends a read at a consistency level, and converts the response; `convert` returns nil if that is invalid.
    func read<Query: ConsistencyRequest, Value>(
        _ query: Query,
        _ consistency: ReadConsistency,
        _ timeout: Duration?,
        _ convert: (Query.Response) -> Value?
    ) async throws(EstoqueError) -> ReadResult<Value> where Query.Response: StampedResponse {
        var query = query
        query.consistency = ProtoConsistency(consistency)
        let answer = try await ask(query, timeout: timeout)
        return ReadResult(try readable(convert(answer)), of: answer)
    }

    func readable<Value>(_ value: Value?) throws(EstoqueError) -> Value {
        guard let value else { throw EstoqueError(.unreadableAnswer) }
        return value
    }
}

extension EstoqueClient {
    /// Sends an idempotent query with retries, to any node or only to `node` if one is given.
    package func ask<Query: MethodRequest>(
        _ query: Query,
        of node: NodeAddress? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Query.Response {
        do throws(Failover.Failure) {
            return try await call(query, of: node, timeout: timeout)
        } catch {
            throw EstoqueError(error.problem)
        }
    }

    /// Makes a unary call with failover; after an unknown outcome it retries only if `isRepeatable` is set.
    func call<Query: MethodRequest, Answer: Message>(
        _ query: Query,
        of node: NodeAddress? = nil,
        timeout: Duration? = nil,
        isRepeatable: Bool = true
    ) async throws(Failover.Failure) -> Answer {
        let bytes = query.wireBytes
        return try await failover.run(
            timeout: timeout,
            at: node,
            isRepeatable: isRepeatable
        ) { link, time in
            do throws(GRPCCallEnd) {
                let reply = try await link.connection.call(
                    Query.path,
                    ByteBuffer(bytes: bytes),
                    deadline: time.deadline,
                    deadlineExtension: time.deadlineExtension
                )
                let message = reply.message.readableBytesSpan.withUnsafeBytes { [UInt8]($0) }
                guard let answer = try? Answer(serializedBytes: message) else {
                    return .failed(.unreadableAnswer)
                }
                return .done(answer)
            } catch {
                return .failed(Problem(error))
            }
        }
    }
}
