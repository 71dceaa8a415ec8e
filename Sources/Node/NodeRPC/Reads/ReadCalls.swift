import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// The gRPC read methods, which use the consistency level that the caller requests.
extension LedgerServices {
    func registerReads(in router: inout GRPCRouter) {
        registerItemReads(in: &router)
        registerOnlineStock(in: &router)
        registerLookups(in: &router)
    }

    private func registerItemReads(in router: inout GRPCRouter) {
        router.method { (request: ProtoGetItemRequest, call) throws(InvalidRequest) in
            let sku: SKU = try identifier(request.sku, "sku")
            node.items(
                [sku],
                consistency: try Consistency(request.consistency),
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read, response: inout ProtoGetItemResponse) throws(Problem) in
                    guard let view = read.value.first.flatMap({ $0 }) else {
                        throw Problem(.itemNotFound(sku))
                    }
                    response.item = ProtoItem(view.item)
                    response.levels = view.levels.map {
                        ProtoStockLevel(
                            sku: view.item.sku,
                            location: $0.place.location,
                            level: $0.level
                        )
                    }
                }
            )
        }
        router.method { (request: ProtoGetAvailabilityRequest, call) throws(InvalidRequest) in
            let skus = try skus(request.skus)
            let location = try optionalLocation(request.locationID)
            node.items(
                skus,
                consistency: try Consistency(request.consistency),
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read, response: inout ProtoGetAvailabilityResponse) in
                    response.availabilities = zip(skus, read.value).map { sku, view in
                        ProtoAvailability(sku, view, at: location, watermark: read.stamp.watermark)
                    }
                }
            )
        }
    }

    private func registerLookups(in router: inout GRPCRouter) {
        router.method { (request: ProtoBatchGetItemsRequest, call) throws(InvalidRequest) in
            try find(.items(skus(request.skus)), request, for: call) { read, response in
                response.items = (read.value ?? []).map(ProtoItem.init)
            }
        }
        router.method { (request: ProtoGetStockLevelRequest, call) throws(InvalidRequest) in
            let sku: SKU = try identifier(request.sku, "sku")
            let location: LocationID = try identifier(request.locationID, "location_id")
            try find(.levels([(sku, location)]), request, for: call) {
                (read, response) throws(Problem) in
                switch read.value?.first {
                case nil, .noItem: throw Problem(.itemNotFound(sku))
                case .noLocation: throw Problem(.locationNotFound(location))
                case .level(let level):
                    response.level = ProtoStockLevel(sku: sku, location: location, level: level)
                }
            }
        }
        router.method { (request: ProtoBatchGetStockLevelsRequest, call) throws(InvalidRequest) in
            let names = try levelNames(request.levels)
            try find(.levels(names), request, for: call) { read, response in
                for case (let name, .level(let level)) in zip(names, read.value ?? []) {
                    response.levels.append(
                        ProtoStockLevel(sku: name.sku, location: name.location, level: level)
                    )
                }
            }
        }
        router.method { (request: ProtoGetLocationRequest, call) throws(InvalidRequest) in
            let id: LocationID = try identifier(request.locationID, "location_id")
            try find(.location(id), request, for: call) { read, response throws(Problem) in
                guard let location = read.value else { throw Problem(.locationNotFound(id)) }
                response.location = ProtoLocation(location)
            }
        }
        router.method { (request: ProtoGetReservationRequest, call) throws(InvalidRequest) in
            let id: ReservationID = try identifier(request.reservationID, "reservation_id")
            let isVisitor = viewer(of: call)?.name == .anonymous
            try find(.anyReservation(id), request, for: call) { read, response throws(Problem) in
                guard let found = read.value, !isVisitor || !found.isHiddenFromVisitors else {
                    throw Problem(.reservationNotFound(id))
                }
                response.reservation = ProtoReservation(found)
            }
        }
    }

    /// Answers a call with a lookup, at the consistency level that the request names.
    func find<Row, Request: ConsistencyRequest>(
        _ lookup: Lookup<Row>,
        _ request: Request,
        for call: GRPCServerCall,
        _ fill: @escaping Fill<Row?, Request.Response>
    ) throws(InvalidRequest) where Request.Response: StampedResponse {
        node.find(
            lookup,
            consistency: try Consistency(request.consistency),
            deadline: deadline(of: call),
            completion: reply(to: call, fill)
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

    func levelNames(
        _ levels: [ProtoGetOnlineStockRequest.Level]
    ) throws(InvalidRequest) -> [(sku: SKU, location: LocationID)] {
        guard 1...APILimits.skusPerReadMax ~= levels.count else {
            throw InvalidRequest(field: "levels", "must be 1 to \(APILimits.skusPerReadMax) levels")
        }
        return try levels.map { level throws(InvalidRequest) in
            (
                try identifier(level.sku, "levels.sku"),
                try identifier(level.locationID, "levels.location_id")
            )
        }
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
