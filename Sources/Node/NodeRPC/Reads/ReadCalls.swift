import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface
import SwiftProtobuf

/// The gRPC read methods, which use the consistency level that the caller requests.
extension LedgerServices {
    func registerReads(in router: inout GRPCRouter) {
        register(ServicePath.getItem, ProtoGetItemRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let sku: SKU = try identifier(request.sku, "sku")
            readItem(sku, try Consistency(request.consistency), for: call)
        }
        register(ServicePath.batchGetItems, ProtoBatchGetItemsRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            try readItems(request, for: call)
        }
        register(ServicePath.getStockLevel, ProtoGetStockLevelRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let sku: SKU = try identifier(request.sku, "sku")
            let location: LocationID = try identifier(request.locationID, "location_id")
            let consistency = try Consistency(request.consistency)
            readLevel(sku, at: location, consistency, for: call)
        }
        register(ServicePath.getAvailability, ProtoGetAvailabilityRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            try readAvailability(request, for: call)
        }
        register(ServicePath.getLocation, ProtoGetLocationRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let id: LocationID = try identifier(request.locationID, "location_id")
            try find(
                .location(id),
                request.consistency,
                for: call,
                missing: Problem(.locationNotFound(id))
            ) { location, stamp in
                ProtoGetLocationResponse.with {
                    $0.location = ProtoLocation(location)
                    $0.stamp = stamp
                }
            }
        }
        register(ServicePath.getReservation, ProtoGetReservationRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let id: ReservationID = try identifier(request.reservationID, "reservation_id")
            let isVisitor = viewer(of: call)?.name == .anonymous
            try find(
                .anyReservation(id),
                request.consistency,
                for: call,
                where: { !isVisitor || !$0.isHiddenFromVisitors },
                missing: Problem(.reservationNotFound(id))
            ) { reservation, stamp in
                ProtoGetReservationResponse.with {
                    $0.reservation = ProtoReservation(reservation)
                    $0.stamp = stamp
                }
            }
        }
    }

    func register<Message: SwiftProtobuf.Message & Sendable>(
        _ path: String,
        _ type: Message.Type,
        in router: inout GRPCRouter,
        _ handle: @escaping @Sendable (Message, GRPCServerCall) throws(InvalidRequest) -> Void
    ) {
        router.method(path, type) { message, call in
            do throws(InvalidRequest) {
                try handle(message, call)
            } catch {
                call.fail(GRPCStatus(Problem(error)))
            }
        }
    }

    /// Returns a completion for a read that responds to the call with the encoded result, or fails the call.
    func reply<Value: Sendable, Response: SwiftProtobuf.Message>(
        to call: GRPCServerCall,
        _ respond: @escaping @Sendable (Value) -> Result<Response, Problem>
    ) -> @Sendable (Result<Value, ReadFailure>) -> Void {
        let (handle, measures) = (call.handle, node.measures)
        return { read in
            let response = read.mapError(problem).flatMap(respond).map { measures.labelled($0) }
            handle.run { call in
                switch response {
                case .success(let message): call.respond(message.wireBytes)
                case .failure(let problem): call.fail(GRPCStatus(problem))
                }
            }
        }
    }

    /// Answers a call with the row that a lookup finds, or fails it with `missing`.
    func find<Row, Response: SwiftProtobuf.Message>(
        _ lookup: Lookup<Row>,
        _ consistency: ProtoConsistency,
        for call: GRPCServerCall,
        where isVisible: @escaping @Sendable (Row) -> Bool = { _ in true },
        missing: @autoclosure @escaping @Sendable () -> Problem,
        _ respond: @escaping @Sendable (Row, ProtoReadStamp) -> Response
    ) throws(InvalidRequest) {
        node.find(
            lookup,
            consistency: try Consistency(consistency),
            deadline: deadline(of: call),
            completion: reply(to: call) { (read) -> Result<Response, Problem> in
                guard let row = read.value, isVisible(row) else { return .failure(missing()) }
                return .success(respond(row, ProtoReadStamp(read.stamp)))
            }
        )
    }

    private func readItem(
        _ sku: SKU,
        _ consistency: NodeInterface.Consistency,
        for call: GRPCServerCall
    ) {
        node.items(
            [sku],
            consistency: consistency,
            deadline: deadline(of: call),
            completion: reply(to: call) { (read) -> Result<ProtoGetItemResponse, Problem> in
                guard let item = read.value.first.flatMap({ $0 }) else {
                    return .failure(Problem(.itemNotFound(sku)))
                }
                var response = ProtoGetItemResponse()
                response.item = ProtoItem(item.item)
                response.levels = item.levels.map {
                    ProtoStockLevel(sku: sku, location: $0.place.location, level: $0.level)
                }
                response.stamp = ProtoReadStamp(read.stamp)
                return .success(response)
            }
        )
    }

    private func readItems(
        _ request: ProtoBatchGetItemsRequest,
        for call: GRPCServerCall
    ) throws(InvalidRequest) {
        let skus = try skus(request.skus)
        let consistency = try Consistency(request.consistency)
        node.find(
            .items(skus),
            consistency: consistency,
            deadline: deadline(of: call),
            completion: reply(to: call) {
                (read: Stamped<[Item]?>) -> Result<ProtoBatchGetItemsResponse, Problem> in
                var response = ProtoBatchGetItemsResponse()
                response.items = (read.value ?? []).map(ProtoItem.init)
                response.stamp = ProtoReadStamp(read.stamp)
                return .success(response)
            }
        )
    }

    private func readLevel(
        _ sku: SKU,
        at location: LocationID,
        _ consistency: NodeInterface.Consistency,
        for call: GRPCServerCall
    ) {
        node.find(
            .level(sku, at: location),
            consistency: consistency,
            deadline: deadline(of: call),
            completion: reply(to: call) {
                (read) -> Result<ProtoGetStockLevelResponse, Problem> in
                switch read.value {
                case nil: return .failure(Problem(.itemNotFound(sku)))
                case .noLocation: return .failure(Problem(.locationNotFound(location)))
                case .level(let level):
                    var response = ProtoGetStockLevelResponse()
                    response.level = ProtoStockLevel(sku: sku, location: location, level: level)
                    response.stamp = ProtoReadStamp(read.stamp)
                    return .success(response)
                }
            }
        )
    }

    private func readAvailability(
        _ request: ProtoGetAvailabilityRequest,
        for call: GRPCServerCall
    ) throws(InvalidRequest) {
        let skus = try skus(request.skus)
        let location = try optionalLocation(request.locationID)
        node.items(
            skus,
            consistency: try Consistency(request.consistency),
            deadline: deadline(of: call),
            completion: reply(to: call) {
                (read) -> Result<ProtoGetAvailabilityResponse, Problem> in
                var response = ProtoGetAvailabilityResponse()
                response.availabilities = zip(skus, read.value).map { sku, view in
                    ProtoAvailability(sku, view, at: location, watermark: read.stamp.watermark)
                }
                response.stamp = ProtoReadStamp(read.stamp)
                return .success(response)
            }
        )
    }

    func skus(
        _ texts: [String],
        _ count: ClosedRange<Int> = 1...APILimits.skusPerReadMax
    ) throws(InvalidRequest) -> [SKU] {
        guard count ~= texts.count else {
            throw InvalidRequest(
                field: "skus",
                "must be \(count.lowerBound) to \(count.upperBound) SKUs"
            )
        }
        var skus: [SKU] = []
        for (index, text) in texts.enumerated() {
            skus.append(try identifier(text, "skus[\(index)]"))
        }
        return skus
    }
}

extension Consistency {
    /// Converts from protobuf; an unspecified level means `stale`.
    init(_ proto: ProtoConsistency) throws(InvalidRequest) {
        switch proto.level {
        case .unspecified, .stale:
            self = .stale
        case .bounded:
            guard proto.maxStalenessMs <= UInt64(Int64.max / 1_000_000) else {
                throw InvalidRequest(
                    field: "consistency.max_staleness_ms",
                    "is too large"
                )
            }
            self = .bounded(maxStaleness: .milliseconds(Int64(proto.maxStalenessMs)))
        case .session:
            self = .session(minPosition: Position(proto.minPosition))
        case .linearizable:
            self = .linearizable
        case .UNRECOGNIZED(let number):
            throw InvalidRequest(
                field: "consistency.level",
                "\(number) is not a known consistency level"
            )
        }
    }
}
