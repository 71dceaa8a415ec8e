import Doubles
import Ledger
import NIOCore
import NIOPosix
import Node
import NodeInterface
import Synchronization
import Testing

@testable import AgentCore
@testable import NodeRPC

/// Tests of `TillNode`, which presents a store's agent as a node.
@Suite struct TillNodeTests {
    private static let store = LocationID(unchecked: "store-7")
    private static let tea = SKU(unchecked: "TEA-250")

    /// A fake `TillService` that records requests and always gives the same answer.
    private final class Desk: TillService {
        let location = TillNodeTests.store
        let settings = AgentSettings()
        let isCutOff: Bool
        let answer: TillAnswer
        let asked = Mutex<[TillRequest]>([])

        init(isCutOff: Bool, answer: TillAnswer) {
            self.isCutOff = isCutOff
            self.answer = answer
        }

        func submit(
            _ request: TillRequest,
            reply: @escaping @Sendable (Result<TillAnswer, AgentStopped>) -> Void
        ) {
            asked.withLock { $0.append(request) }
            reply(.success(answer))
        }

        func stock(_ sku: SKU) async throws(AgentStopped) -> AgentStock? { nil }
        let measuredItems = Measures()
        func scanned(_ code: String) async throws(AgentStopped) -> ScannedItem {
            throw AgentStopped()
        }
        func items(
            matching text: String,
            limit: Int,
            groupsVariants: Bool
        ) async throws(AgentStopped) -> [AgentStock] {
            []
        }
        func pickUps(
            after: String?,
            limit: Int,
            where: @escaping @Sendable (Reservation) -> Bool
        ) async throws(AgentStopped) -> [Reservation] { [] }
        func transfers(after: String?, limit: Int) async throws(AgentStopped) -> [Transfer] { [] }
        func purchaseOrders(
            after id: PurchaseOrderID?,
            limit: Int
        ) async throws(AgentStopped) -> [PurchaseOrder] {
            []
        }
        func purchaseOrder(_ id: PurchaseOrderID) async throws(AgentStopped) -> PurchaseOrder? {
            nil
        }
        func sale(_ id: SaleID) async throws(AgentStopped) -> Sale? { nil }
        func pickUp(_ id: ReservationID) async throws(AgentStopped) -> Reservation? { nil }
        func transfer(_ id: TransferID) async throws(AgentStopped) -> Transfer? { nil }
        func offer(_ sku: SKU) async throws(AgentStopped) -> Offer? { nil }
        func basket(numbered number: Reference) async throws(AgentStopped) -> BasketLookup {
            .unknown(isChecked: false)
        }
        func locations() async throws(AgentStopped) -> [Location]? { nil }
        func levels(of sku: SKU) async throws(AgentStopped) -> [LevelView]? { nil }
        func receipts(
            of day: String,
            before: Int64?,
            limit: Int
        ) async throws(AgentStopped) -> ReceiptPage {
            throw AgentStopped()
        }
        func takings(of day: String) async throws(AgentStopped) -> Takings { Takings() }
        func openCount(
            after name: String?,
            limit: Int
        ) async throws(AgentStopped) -> [OpenCountLine] {
            []
        }
        func openUnits() async throws(AgentStopped) -> Quantity { 0 }

        func status() async throws(AgentStopped) -> AgentStatus {
            var core = AgentCore(
                rows: InMemoryAgentRows(
                    location: location,
                    instance: Reference(unchecked: "instance")
                ),
                codec: EntryFactCodec(),
                settings: settings,
                seed: 1,
                clock: AgentClock(wall: LogTime(microseconds: 1), steady: Milliseconds(1))
            )
            var status = core.status()
            status.isCutOff = isCutOff
            status.head.mirror = AgentHead.Mirror(position: Position(9), known: 0)
            return status
        }
    }

    private func submit(_ command: Command, to desk: Desk) async -> SubmitResult {
        let node = TillNode(
            tillService: desk,
            on: MultiThreadedEventLoopGroup.singleton.next()
        ) { request, _ in
            .answered(
                Answer(
                    position: Position(77),
                    logTime: LogTime(microseconds: 1),
                    outcome: .done
                )
            )
        }
        return await withTaskGroup(of: Void.self) { group in
            group.addTask { try? await node.run() }
            let request = Request(
                id: RequestID(unchecked: "request-1"),
                actor: Actor(unchecked: "till"),
                command: command
            )
            let result = await withCheckedContinuation { continuation in
                node.submit([request], deadline: .now() + .seconds(20)) { _, result in
                    continuation.resume(returning: result)
                }
            }
            group.cancelAll()
            return result
        }
    }

    private static let receipt = TillReceipt(
        epoch: 1,
        sequence: 1,
        sale: nil,
        time: LogTime(microseconds: 5),
        lines: []
    )

    @Test func `the agent handles a sale itself, and derives the sale id from the request id`()
        async
    {
        let desk = Desk(isCutOff: true, answer: .done(Self.receipt))
        let line = StockLine(sku: Self.tea, location: Self.store, quantity: 1)
        let result = await submit(.sell(Sell(lines: [line])), to: desk)
        guard case .answered(let answer) = result else {
            Issue.record("\(result)")
            return
        }
        #expect(answer.outcome == .levels([]))
        #expect(answer.position == Position(9))
        let asked = desk.asked.withLock { $0 }
        let sale = SaleID(RequestID(unchecked: "request-1"))
        #expect(asked.map(\.command) == [.sell(Sell(lines: [line], sale: sale))])
    }

    @Test(arguments: [
        Command.fulfill(Fulfill(reservation: ReservationID(unchecked: "gone"), lines: [])),
        .shipTransfer(
            ShipTransfer(transfer: TransferID(unchecked: "gone"), lines: [], document: nil)
        ),
        .receiveTransfer(
            ReceiveTransfer(transfer: TransferID(unchecked: "gone"), lines: [], document: nil)
        ),
    ])
    func `a completed command still succeeds after its document has left the agent's mirror`(
        command: Command
    ) async {
        let result = await submit(command, to: Desk(isCutOff: false, answer: .done(Self.receipt)))
        guard case .answered(let answer) = result else {
            Issue.record("\(result)")
            return
        }
        switch (command, answer.outcome) {
        case (.fulfill, .reservation(let told)):
            #expect(told.id.text == "gone" && told.state == .fulfilled && told.version == 0)
        case (.shipTransfer, .transfer(let told)), (.receiveTransfer, .transfer(let told)):
            #expect(told.id.text == "gone" && told.state == .closed && told.version == 0)
        default: Issue.record("\(answer.outcome)")
        }
    }

    @Test func `a dry run is refused as unsupported, and never reaches the agent`() async {
        let desk = Desk(isCutOff: false, answer: .done(Self.receipt))
        let node = TillNode(tillService: desk, on: MultiThreadedEventLoopGroup.singleton.next()) {
            _,
            _ in
            .noLeader
        }
        let request = Request(
            id: RequestID(unchecked: "request-1"),
            actor: Actor(unchecked: "till"),
            command: .sell(
                Sell(lines: [StockLine(sku: Self.tea, location: Self.store, quantity: 1)])
            )
        )
        let result = await node.validate(request, .now() + .seconds(20))
        guard case .answered(let answer) = result,
            case .refused(.malformed(let violation)) = answer.outcome
        else {
            Issue.record("\(result)")
            return
        }
        #expect(violation.field == "validate_only" && desk.asked.withLock { $0.isEmpty })
    }

    @Test func `the requests of a batch reach the agent in order, before any job runs`() {
        let desk = Desk(isCutOff: true, answer: .done(Self.receipt))
        let node = TillNode(tillService: desk, on: MultiThreadedEventLoopGroup.singleton.next()) {
            _,
            _ in
            .noLeader
        }
        let line = StockLine(sku: Self.tea, location: Self.store, quantity: 1)
        let requests = (0..<20).map {
            Request(
                id: RequestID(unchecked: "request-\($0)"),
                actor: Actor(unchecked: "till"),
                command: .receive(Receive(lines: [line]))
            )
        }
        node.submit(requests, deadline: .now() + .seconds(20)) { _, _ in }
        #expect(desk.asked.withLock { $0.map(\.id) } == requests.map(\.id))
    }

    @Test(arguments: [true, false])
    func `the agent forwards a cluster command while online, and refuses it while offline`(
        isCutOff: Bool
    ) async {
        let desk = Desk(isCutOff: isCutOff, answer: .done(Self.receipt))
        let command = Command.cancelTransfer(CancelTransfer(transfer: TransferID(unchecked: "t")))
        let result = await submit(command, to: desk)
        if isCutOff {
            #expect(result == .noLeader)
        } else if case .answered(let answer) = result {
            #expect(answer.position == Position(77))
        } else {
            Issue.record("\(result)")
        }
        #expect(desk.asked.withLock { $0.isEmpty })
    }

    @Test func `a frozen store refuses commands, and an agent that isn't ready reports no leader`()
        async
    {
        let line = StockLine(sku: Self.tea, location: Self.store, quantity: 1)
        let frozen = Desk(isCutOff: true, answer: .unavailable(.frozen(.forked)))
        let result = await submit(.receive(Receive(lines: [line])), to: frozen)
        guard case .answered(let answer) = result else {
            Issue.record("\(result)")
            return
        }
        #expect(answer.outcome == .refused(.storeFrozen(Self.store)))
        let empty = Desk(isCutOff: true, answer: .unavailable(.notReady))
        #expect(await submit(.receive(Receive(lines: [line])), to: empty) == .noLeader)
    }
}
