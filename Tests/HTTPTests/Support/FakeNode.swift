import Ledger
import NIOCore
import NIOPosix
import Node
import NodeInterface
import Replica
import Synchronization

import struct Raft.NodeID

/// A `LedgerNode` that returns what the test has set up, and records the requests that it receives.
final class FakeNode: LedgerNode {
    /// How `items` and `find` respond.
    enum Behaviour: Sendable {
        case answers
        case fails(ReadFailure)
        /// Holds the completion back until `releaseHeld`.
        case holds
    }

    struct State: Sendable {
        var items: [SKU: ItemView] = [:]
        var locations: Set<LocationID> = []
        var locationVersion: UInt64 = 1
        /// The locations for which `knowsLocation` returns true.
        var knownLocations: Set<LocationID> = []
        var stamp = ReadStamp(
            position: Position(42),
            staleness: .milliseconds(7),
            node: "n1",
            role: .follower
        )
        var servesView = true
        /// The position since which all items count as unchanged; if nil, the node can't confirm that any are.
        var unchangedSince: Position?
        var viewReads = 0
        var behaviour = Behaviour.answers
        var isReady = true
        var leader: NodeID? = "n1"
        var writeRefusal: String?
        var clocks = ClockStatus()
        var samples: [NodeMetrics.Sample] = []
        var asked: [Consistency] = []
        /// The consistency of each call to `find`.
        var lookups: [Consistency] = []
        var deadlines: [NIODeadline] = []
        var held: [@Sendable () -> Void] = []
        /// The result of every submitted request.
        var submitResult = SubmitResult.noLeader
        var submitted: [Ledger.Request] = []
        /// The result of every dry run.
        var dryRun: Result<Answer, ReadFailure> = .success(
            Answer(
                position: Position(42),
                logTime: LogTime(microseconds: 0),
                outcome: .refused(.reasonRequired)
            )
        )
        var members: [MemberStatus] = []
        /// The statuses that the other nodes report; `statusAsked` records each query for one.
        var others: [NodeID: NodeStatus] = [:]
        var statusAsked: [NodeID] = []
        var books = FakeQueries()
    }

    let eventLoop: any EventLoop = MultiThreadedEventLoopGroup.singleton.next()
    let measures = MeasureDirectory()
    private let state = Mutex(State())

    func with<T: Sendable>(_ body: (inout State) -> T) -> T { state.withLock { body(&$0) } }

    /// The consistency of each call to `items`.
    var asked: [Consistency] { with { $0.asked } }

    /// Runs all completions that are being held back.
    func releaseHeld() {
        let held = with { state in
            let held = state.held
            state.held = []
            return held
        }
        for completion in held { eventLoop.execute(completion) }
    }

    var status: NodeStatus {
        with { state in
            var status = NodeStatus(
                id: state.stamp.node,
                role: state.stamp.role,
                term: 3,
                leader: state.leader,
                commit: state.stamp.position,
                applied: state.stamp.position,
                stored: Position(40),
                logFirst: Position(1),
                logLast: state.stamp.position,
                staleness: state.stamp.staleness,
                isReady: state.isReady,
                writeRefusal: state.writeRefusal,
                members: state.members
            )
            status.clocks = state.clocks
            status.hasCaughtUp = state.isReady
            return status
        }
    }

    var metrics: NodeMetrics { NodeMetrics(samples: with { $0.samples }) }

    func itemsInView(_ skus: [SKU]) -> Stamped<[ItemView?]>? {
        with { state in
            guard state.servesView else { return nil }
            state.viewReads += 1
            return Stamped(value: skus.map { state.items[$0] }, stamp: state.stamp)
        }
    }

    func stamp(ifUnchanged skus: [SKU], since earlier: Position) -> ReadStamp? {
        with { state in state.unchangedSince.flatMap { $0 <= earlier ? state.stamp : nil } }
    }

    func stamp(ifCatalogueUnchangedSince earlier: Position) -> ReadStamp? {
        stamp(ifUnchanged: [], since: earlier)
    }

    func knowsLocation(_ id: LocationID) -> Bool { with { $0.knownLocations.contains(id) } }

    func items(
        _ skus: [SKU],
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ItemView?]>, ReadFailure>) -> Void
    ) {
        with {
            $0.asked.append(consistency)
            $0.deadlines.append(deadline)
        }
        answer(completion) { state in
            Stamped(value: skus.map { state.items[$0] }, stamp: state.stamp)
        }
    }

    func validate(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, ReadFailure>) -> Void
    ) {
        completion(with { $0.dryRun })
    }

    private func answer<Value: Sendable>(
        _ completion: @escaping @Sendable (Result<Value, ReadFailure>) -> Void,
        with value: @escaping @Sendable (State) -> Value
    ) {
        let complete = { @Sendable [self] (behaviour: Behaviour) in
            if case .fails(let failure) = behaviour {
                completion(.failure(failure))
            } else {
                completion(.success(value(with { $0 })))
            }
        }
        let behaviour = with { $0.behaviour }
        if case .holds = behaviour {
            with { $0.held.append { complete(.answers) } }
        } else {
            eventLoop.execute { complete(behaviour) }
        }
    }

    func submit(
        _ requests: [Ledger.Request],
        options: SubmitOptions,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        let result = with { state in
            state.submitted += requests
            return state.submitResult
        }
        eventLoop.execute {
            for index in requests.indices { completion(index, result) }
        }
    }

    func find<Row>(
        _ lookup: Lookup<Row>,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Row?>, ReadFailure>) -> Void
    ) {
        with { $0.lookups.append(consistency) }
        answer(completion) { state in
            let books = state.books
            var found: Row?
            switch lookup.name {
            case .reservation(let id):
                if books.reservation?.id == id { found = books.reservation as? Row }
            case .sale(let id): if books.sale?.id == id { found = books.sale as? Row }
            case .transfer(let id): if books.transfer?.id == id { found = books.transfer as? Row }
            case .offer(let sku, let id):
                if books.offer?.sku == sku, books.offer?.location == id {
                    found = books.offer as? Row
                }
            case .location(let id):
                var location = state.locations.contains(id) ? place(id.text) : nil
                location?.version = state.locationVersion
                found = location as? Row
            case .orderPolicy: found = books.orderPolicy as? Row
            case .settings: found = LedgerSettings(currency: "EUR") as? Row
            case .levels, .items: break
            }
            return Stamped(value: found, stamp: state.stamp)
        }
    }

    func administer(
        _ request: AdminRequest,
        deadline: NIODeadline,
        completion: @escaping @Sendable (AdminResult) -> Void
    ) {
        completion(.noLeader)
    }

    func leaderStatus(
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        let status = with { state in state.leader.flatMap { state.others[$0] } }
        eventLoop.execute { completion(status) }
    }

    func status(
        of node: NodeID,
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        let status = with { state in
            state.statusAsked.append(node)
            return state.others[node]
        }
        eventLoop.execute { completion(status) }
    }

    func digest(
        at position: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<LedgerDigest, QueryFailure>) -> Void
    ) {
        eventLoop.execute { completion(.failure(.read(.notReady))) }
    }
}

extension FakeNode {
    /// Puts an item into the catalogue, with its levels.
    func put(
        _ sku: String,
        title: String = "A thing",
        price: Int64 = 1_999,
        currency: String = "EUR",
        state: Item.State = .active,
        attributes: [Attribute] = [],
        version: UInt64 = 2,
        levels: [LocatedLevel] = [],
        offers: [Offer] = []
    ) {
        let item = Item(
            sku: SKU(unchecked: sku),
            title: title,
            attributes: attributes,
            price: price,
            currency: currency,
            state: state,
            version: version
        )
        let view = ItemView(item: item, levels: levels, offers: offers.map { LocatedOffer($0) })
        with { $0.items[item.sku] = view }
    }
}

extension FakeNode {
    /// Makes an item one that is sold by the kilogram, with three decimals.
    func weigh(_ sku: SKU) {
        let measure = Measure(unit: "kg", decimals: 3)
        var item = Item(blank: sku)
        item.measure = measure
        measures.note(item)
        with { $0.items[sku]?.item.measure = measure }
    }
}

/// Returns a stock level at a location with the given quantities.
func level(
    _ location: String,
    onHand: Int64,
    reserved: Int64 = 0,
    safety: Int64 = 0,
    backorder: Int64 = 0,
    online: Bool = true
) -> LocatedLevel {
    var level = StockLevel()
    level.onHand = onHand
    level.reserved = reserved
    level.safetyStock = safety
    level.backorderLimit = backorder
    level.version = 4
    let place = LocationInfo(place(location, online: online))
    return LocatedLevel(place: place, level: level)
}

/// Returns an active store location with this id.
func place(_ id: String, online: Bool = true) -> Location {
    Location(
        id: LocationID(unchecked: id),
        name: "Store \(id)",
        kind: .store,
        priority: 0,
        sellsOnline: online,
        state: .active,
        version: 1
    )
}
