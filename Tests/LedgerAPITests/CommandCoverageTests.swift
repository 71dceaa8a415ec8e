import Ledger
import LedgerAPI
import SwiftProtobuf
import Testing

/// Checks every kind of journal row, and reports any step that was forgotten when a command was added.
@Suite struct CommandCoverageTests {
    /// The least privileged role that may send a command, assuming that a store owns every location involved.
    enum Sender { case cart, store, admin, nobody }

    /// Each kind's stored number, public name and permission, none of which may ever change.
    static let pinned: [JournalRow.Kind: (number: UInt8, word: String, sender: Sender)] = [
        .upsertItem: (1, "UPSERT_ITEM", .admin),
        .upsertLocation: (2, "UPSERT_LOCATION", .admin),
        .receive: (3, "RECEIVE", .store),
        .adjust: (4, "ADJUST", .store),
        .sell: (5, "SELL", .store),
        .reserve: (6, "RESERVE", .cart),
        .extend: (7, "EXTEND", .cart),
        .confirm: (8, "CONFIRM", .cart),
        .fulfill: (9, "FULFILL", .store),
        .release: (10, "RELEASE", .cart),
        .expire: (11, "EXPIRE", .nobody),
        .markUnavailable: (12, "MARK_UNAVAILABLE", .store),
        .writeOff: (13, "WRITE_OFF", .store),
        .setStockPolicy: (14, "SET_STOCK_POLICY", .store),
        .setOpeningCost: (46, "SET_OPENING_COST", .admin),
        .returnGoods: (15, "RETURN", .store),
        .count: (16, "COUNT", .store),
        .createTransfer: (17, "CREATE_TRANSFER", .store),
        .shipTransfer: (18, "SHIP_TRANSFER", .store),
        .receiveTransfer: (19, "RECEIVE_TRANSFER", .store),
        .cancelTransfer: (20, "CANCEL_TRANSFER", .store),
        .setOffer: (21, "SET_OFFER", .store),
        .batch: (22, "BATCH", .store),
        .registerStore: (23, "REGISTER_STORE", .store),
        .submitFacts: (24, "SUBMIT_FACTS", .store),
        .grantAllotment: (25, "GRANT_ALLOTMENT", .store),
        .recallAllotment: (26, "RECALL_ALLOTMENT", .admin),
        .revokeAllotment: (27, "REVOKE_ALLOTMENT", .admin),
        .resolveConflict: (28, "RESOLVE_CONFLICT", .admin),
        .replayFact: (29, "REPLAY_FACT", .admin),
        .returnAllotment: (30, "RETURN_ALLOTMENT", .nobody),
        .setAsideFact: (31, "SET_ASIDE_FACT", .nobody),
        .setAccess: (32, "SET_ACCESS", .admin),
        .setRetention: (33, "SET_RETENTION", .admin),
        .reopen: (34, "REOPEN", .nobody),
        .disconnectStore: (35, "DISCONNECT_STORE", .nobody),
        .markPaid: (36, "MARK_PAID", .store),
        .bookPaidOrder: (37, "BOOK_PAID_ORDER", .store),
        .setOrderPolicy: (38, "SET_ORDER_POLICY", .admin),
        .eraseRecipients: (39, "ERASE_RECIPIENTS", .admin),
        .setSupplier: (40, "SET_SUPPLIER", .admin),
        .createPurchaseOrder: (41, "CREATE_PURCHASE_ORDER", .admin),
        .updatePurchaseOrder: (42, "UPDATE_PURCHASE_ORDER", .admin),
        .receivePurchase: (43, "RECEIVE_PURCHASE", .store),
        .bookInvoice: (44, "BOOK_INVOICE", .admin),
        .setReorderPoints: (45, "SET_REORDER_POINTS", .store),
        .setSettings: (47, "SET_SETTINGS", .admin),
        .moveOrder: (48, "MOVE_ORDER", .admin),
        .decideOrder: (49, "DECIDE_ORDER", .admin),
        .reportMissing: (50, "REPORT_MISSING", .store),
        .refundOrder: (51, "REFUND_ORDER", .store),
        .waiveBalance: (52, "WAIVE_BALANCE", .store),
        .reverseDelivery: (53, "REVERSE_DELIVERY", .store),
        .correctCost: (54, "CORRECT_COST", .admin),
        .takeBackInvoice: (55, "TAKE_BACK_INVOICE", .admin),
        .renameItem: (56, "RENAME_ITEM", .admin),
        .changeUnit: (57, "CHANGE_UNIT", .admin),
        .takeBackPayment: (58, "TAKE_BACK_PAYMENT", .store),
        .reviseOrder: (59, "REVISE_ORDER", .nobody),
    ]

    static let samples: [Command] =
        Samples.commands + Samples.storeCommands + Samples.orderCommands
        + Samples.purchasingCommands + Samples.itemCommands + [
            .setAccess(SetAccess(name: Actor(unchecked: "shop"), role: .reader)),
            .setRetention(SetRetention(days: 30)),
            .setSettings(
                SetSettings(
                    timeZone: "America/Sao_Paulo",
                    currency: "",
                    requestMinutes: 0,
                    backingDays: 2,
                    shopName: "Loja",
                    logo: Logo(bytes: [0xFF, 0xD8, 0xFF]),
                    imageHosts: "",
                    dailyCounts: 30
                )
            ),
            .decideOrder(DecideOrder(reservation: Samples.reservation, ifOverdue: true)),
            .setOpeningCost(
                SetOpeningCost(
                    lines: [
                        .init(
                            sku: SKU(unchecked: "tea"),
                            location: Samples.store,
                            cost: Money(amount: 450, currency: "EUR"),
                            per: 12
                        )
                    ],
                    revalues: true
                )
            ),
            .submitFacts(
                SubmitFacts(
                    location: Samples.store,
                    epoch: 1,
                    firstSequence: 1,
                    previousHash: Samples.link,
                    facts: []
                )
            ),
            .replayFact(ReplayFact(mark: Samples.mark, hash: .start, fact: nil, reason: nil)),
        ]

    static let sentKinds = JournalRow.Kind.allCases.filter { pinned[$0]?.sender != .nobody }

    private func sample(of kind: JournalRow.Kind) throws -> Request {
        let command = Self.samples.first { $0.kind == kind }
        return Samples.request(try #require(command, "add a \(kind) to Samples.commands"))
    }

    @Test(arguments: JournalRow.Kind.allCases)
    func `each journal row kind keeps its stored number and its public name`(
        kind: JournalRow.Kind
    ) throws {
        let pinned = try #require(Self.pinned[kind], "add \(kind) to this suite's table")
        #expect(kind.rawValue == pinned.number)
        #expect(kind.word == pinned.word)
        #expect((CommandMethod(kind: kind) == nil) == (pinned.sender == .nobody))
    }

    @Test(arguments: sentKinds)
    func `each command round-trips through the log's codec and its gRPC message`(
        kind: JournalRow.Kind
    ) throws {
        let request = try sample(of: kind)
        let entry = LedgerEntry.request(request, stamp: LogTime(microseconds: 1))
        var bytes: [UInt8] = []
        entry.encode(into: &bytes)
        #expect(try LedgerEntry.decode(bytes.span.bytes) == entry)
        let message = request.methodBytes
        let read = try CommandMethod(request.command).request(from: message.span.bytes)
        #expect(read.request == request)
    }

    @Test(arguments: sentKinds)
    func `each command has an RPC, and a field in Command if a batch may contain it`(
        kind: JournalRow.Kind
    ) throws {
        let method = try #require(CommandMethod(kind: kind))
        let files = try Google_Protobuf_FileDescriptorSet(
            serializedBytes: Descriptors.fileDescriptorSet
        ).file
        let requestType = ".estoque.v1.\(method.name)Request"
        let paths = files.flatMap(\.service).flatMap { service in
            service.method.filter { $0.inputType == requestType }
                .map { "/estoque.v1.\(service.name)/\($0.name)" }
        }
        #expect(paths == [method.path])
        let oneof = try #require(files.flatMap(\.messageType).first { $0.name == "Command" })
        let field = oneof.field.first { $0.number == method.field }
        #expect(field?.typeName == (method.isOnlyUnary ? nil : requestType))

        var batch = try sample(of: kind)
        batch.command = .batch(Batch(commands: [batch.command]))
        #expect(batch.validate().isEmpty == (!method.isOnlyUnary && kind != .batch))
    }

    @Test(arguments: sentKinds)
    func `each command is allowed for exactly the intended roles`(kind: JournalRow.Kind) throws {
        let command = try sample(of: kind).command
        func allows(_ role: AccessRole) -> Bool {
            AccessGrant(name: Actor(unchecked: "caller"), role: role, locations: [], tokens: [])
                .reachToCheck(of: command) != nil
        }
        let sender: Sender = allows(.channel) ? .cart : allows(.store) ? .store : .admin
        #expect(sender == Self.pinned[kind]?.sender)
        #expect(!allows(.reader) && !allows(.operator))
    }

    @Test(arguments: sentKinds)
    func `each command that moves physical goods has a sample fact`(
        kind: JournalRow.Kind
    ) throws {
        let command = try sample(of: kind).command
        let hasSample = Samples.facts.contains { $0.command.kind == kind }
        #expect(command.isPhysical == hasSample, "Samples.facts needs exactly the physical kinds")
    }
}
