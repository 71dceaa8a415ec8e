/// A change that a client requests of the ledger.
///
/// The enum is indirect because otherwise each of the many functions that pass a command on would copy the size of its
/// largest case.
public indirect enum Command: Equatable, Sendable {
    case upsertItem(UpsertItem)
    case upsertLocation(UpsertLocation)
    case receive(Receive)
    case adjust(Adjust)
    case sell(Sell)
    case reserve(Reserve)
    case extend(Extend)
    case confirm(Confirm)
    case fulfill(Fulfill)
    case release(Release)
    case markPaid(MarkPaid)
    case moveOrder(MoveOrder)
    case decideOrder(DecideOrder)
    case reportMissing(ReportMissing)
    case markUnavailable(MarkUnavailable)
    case writeOff(WriteOff)
    case setStockPolicy(SetStockPolicy)
    case setOpeningCost(SetOpeningCost)
    case returnGoods(ReturnGoods)
    case count(Count)
    case createTransfer(CreateTransfer)
    case shipTransfer(ShipTransfer)
    case receiveTransfer(ReceiveTransfer)
    case cancelTransfer(CancelTransfer)
    case setOffer(SetOffer)
    case batch(Batch)
    case registerStore(RegisterStore)
    case submitFacts(SubmitFacts)
    case grantAllotment(GrantAllotment)
    case recallAllotment(RecallAllotment)
    case revokeAllotment(RevokeAllotment)
    case resolveConflict(ResolveConflict)
    case replayFact(ReplayFact)
    case setAccess(SetAccess)
    case setRetention(SetRetention)
    case setSettings(SetSettings)
    case bookPaidOrder(BookPaidOrder)
    case setOrderPolicy(SetOrderPolicy)
    case eraseRecipients(EraseRecipients)
    case setSupplier(SetSupplier)
    case createPurchaseOrder(CreatePurchaseOrder)
    case updatePurchaseOrder(UpdatePurchaseOrder)
    case receivePurchase(ReceivePurchase)
    case bookInvoice(BookInvoice)
    case setReorderPoints(SetReorderPoints)
    case refundOrder(RefundOrder)
    case waiveBalance(WaiveBalance)
    case reverseDelivery(ReverseDelivery)
    case correctCost(CorrectCost)
    case takeBackInvoice(TakeBackInvoice)
    case renameItem(RenameItem)
    case changeUnit(ChangeUnit)
    case takeBackPayment(TakeBackPayment)
    /// A command that only nodes submit, never clients.
    case disconnectStore(DisconnectStore)
    /// Valid only inside a fact; clients can't send it as a command.
    case returnAllotment(ReturnAllotment)
}

extension JournalRow {
    /// The kind of event that a journal row records: a command, or an action that the ledger took by itself.
    ///
    /// The raw values are stored in journal rows, and as the tags of commands in the log.
    public enum Kind: UInt8, CaseIterable, Sendable {
        case upsertItem = 1
        case upsertLocation = 2
        case receive = 3
        case adjust = 4
        case sell = 5
        case reserve = 6
        case extend = 7
        case confirm = 8
        case fulfill = 9
        case release = 10
        case expire = 11
        case markUnavailable = 12
        case writeOff = 13
        case setStockPolicy = 14
        case returnGoods = 15
        case count = 16
        case createTransfer = 17
        case shipTransfer = 18
        case receiveTransfer = 19
        case cancelTransfer = 20
        case setOffer = 21
        case batch = 22
        case registerStore = 23
        case submitFacts = 24
        case grantAllotment = 25
        case recallAllotment = 26
        case revokeAllotment = 27
        case resolveConflict = 28
        case replayFact = 29
        case returnAllotment = 30
        /// A store's fact that was recorded unchanged because none of it could be booked.
        case setAsideFact = 31
        case setAccess = 32
        case setRetention = 33
        /// A retired sale or reservation was restored because goods from it are being returned.
        case reopen = 34
        case disconnectStore = 35
        case markPaid = 36
        case bookPaidOrder = 37
        case setOrderPolicy = 38
        case eraseRecipients = 39
        case setSupplier = 40
        case createPurchaseOrder = 41
        case updatePurchaseOrder = 42
        case receivePurchase = 43
        case bookInvoice = 44
        case setReorderPoints = 45
        case setOpeningCost = 46
        case setSettings = 47
        case moveOrder = 48
        case decideOrder = 49
        case reportMissing = 50
        case refundOrder = 51
        case waiveBalance = 52
        case reverseDelivery = 53
        case correctCost = 54
        case takeBackInvoice = 55
        case renameItem = 56
        case changeUnit = 57
        case takeBackPayment = 58
        /// A ``BookPaidOrder`` for an order that exists.
        case reviseOrder = 59
    }
}

extension Command {
    /// Passes the payload to the visitor under its concrete type.
    @inline(__always)
    func accept<Visitor: CommandVisitor>(_ visitor: inout Visitor) -> Visitor.Result {
        switch self {
        case .upsertItem(let command): visitor.visit(command)
        case .upsertLocation(let command): visitor.visit(command)
        case .receive(let command): visitor.visit(command)
        case .adjust(let command): visitor.visit(command)
        case .sell(let command): visitor.visit(command)
        case .reserve(let command): visitor.visit(command)
        case .extend(let command): visitor.visit(command)
        case .confirm(let command): visitor.visit(command)
        case .fulfill(let command): visitor.visit(command)
        case .release(let command): visitor.visit(command)
        case .markPaid(let command): visitor.visit(command)
        case .moveOrder(let command): visitor.visit(command)
        case .decideOrder(let command): visitor.visit(command)
        case .reportMissing(let command): visitor.visit(command)
        case .markUnavailable(let command): visitor.visit(command)
        case .writeOff(let command): visitor.visit(command)
        case .setStockPolicy(let command): visitor.visit(command)
        case .setOpeningCost(let command): visitor.visit(command)
        case .returnGoods(let command): visitor.visit(command)
        case .count(let command): visitor.visit(command)
        case .createTransfer(let command): visitor.visit(command)
        case .shipTransfer(let command): visitor.visit(command)
        case .receiveTransfer(let command): visitor.visit(command)
        case .cancelTransfer(let command): visitor.visit(command)
        case .setOffer(let command): visitor.visit(command)
        case .batch(let command): visitor.visit(command)
        case .registerStore(let command): visitor.visit(command)
        case .submitFacts(let command): visitor.visit(command)
        case .grantAllotment(let command): visitor.visit(command)
        case .recallAllotment(let command): visitor.visit(command)
        case .revokeAllotment(let command): visitor.visit(command)
        case .resolveConflict(let command): visitor.visit(command)
        case .replayFact(let command): visitor.visit(command)
        case .setAccess(let command): visitor.visit(command)
        case .setRetention(let command): visitor.visit(command)
        case .setSettings(let command): visitor.visit(command)
        case .bookPaidOrder(let command): visitor.visit(command)
        case .setOrderPolicy(let command): visitor.visit(command)
        case .eraseRecipients(let command): visitor.visit(command)
        case .setSupplier(let command): visitor.visit(command)
        case .createPurchaseOrder(let command): visitor.visit(command)
        case .updatePurchaseOrder(let command): visitor.visit(command)
        case .receivePurchase(let command): visitor.visit(command)
        case .bookInvoice(let command): visitor.visit(command)
        case .setReorderPoints(let command): visitor.visit(command)
        case .refundOrder(let command): visitor.visit(command)
        case .waiveBalance(let command): visitor.visit(command)
        case .takeBackPayment(let command): visitor.visit(command)
        case .reverseDelivery(let command): visitor.visit(command)
        case .correctCost(let command): visitor.visit(command)
        case .takeBackInvoice(let command): visitor.visit(command)
        case .renameItem(let command): visitor.visit(command)
        case .changeUnit(let command): visitor.visit(command)
        case .disconnectStore(let command): visitor.visit(command)
        case .returnAllotment(let command): visitor.visit(command)
        }
    }
}

extension JournalRow.Kind {
    /// The type of the command that creates rows of this kind, or nil if the ledger creates them by itself.
    var commandType: (any LedgerCommand.Type)? {
        switch self {
        case .upsertItem: UpsertItem.self
        case .upsertLocation: UpsertLocation.self
        case .receive: Receive.self
        case .adjust: Adjust.self
        case .sell: Sell.self
        case .reserve: Reserve.self
        case .extend: Extend.self
        case .confirm: Confirm.self
        case .fulfill: Fulfill.self
        case .release: Release.self
        case .markPaid: MarkPaid.self
        case .moveOrder: MoveOrder.self
        case .decideOrder: DecideOrder.self
        case .reportMissing: ReportMissing.self
        case .markUnavailable: MarkUnavailable.self
        case .writeOff: WriteOff.self
        case .setStockPolicy: SetStockPolicy.self
        case .setOpeningCost: SetOpeningCost.self
        case .returnGoods: ReturnGoods.self
        case .count: Count.self
        case .createTransfer: CreateTransfer.self
        case .shipTransfer: ShipTransfer.self
        case .receiveTransfer: ReceiveTransfer.self
        case .cancelTransfer: CancelTransfer.self
        case .setOffer: SetOffer.self
        case .batch: Batch.self
        case .registerStore: RegisterStore.self
        case .submitFacts: SubmitFacts.self
        case .grantAllotment: GrantAllotment.self
        case .recallAllotment: RecallAllotment.self
        case .revokeAllotment: RevokeAllotment.self
        case .resolveConflict: ResolveConflict.self
        case .replayFact: ReplayFact.self
        case .setAccess: SetAccess.self
        case .setRetention: SetRetention.self
        case .setSettings: SetSettings.self
        case .bookPaidOrder: BookPaidOrder.self
        case .setOrderPolicy: SetOrderPolicy.self
        case .eraseRecipients: EraseRecipients.self
        case .setSupplier: SetSupplier.self
        case .createPurchaseOrder: CreatePurchaseOrder.self
        case .updatePurchaseOrder: UpdatePurchaseOrder.self
        case .receivePurchase: ReceivePurchase.self
        case .bookInvoice: BookInvoice.self
        case .setReorderPoints: SetReorderPoints.self
        case .refundOrder: RefundOrder.self
        case .waiveBalance: WaiveBalance.self
        case .takeBackPayment: TakeBackPayment.self
        case .reverseDelivery: ReverseDelivery.self
        case .correctCost: CorrectCost.self
        case .takeBackInvoice: TakeBackInvoice.self
        case .renameItem: RenameItem.self
        case .changeUnit: ChangeUnit.self
        case .disconnectStore: DisconnectStore.self
        case .returnAllotment: ReturnAllotment.self
        case .expire, .setAsideFact, .reopen, .reviseOrder: nil
        }
    }
}

extension LedgerRules {
    /// Runs the command's rule, which must find any refusal before its first write.
    ///
    /// The rules are generic over a state type from another module. They are called directly, rather than through
    /// ``LedgerCommand``, so that the compiler can specialize them in that module.
    static func execute<State: LedgerRows>(
        _ command: Command,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        switch command {
        case .registerStore(let command): try register(command, &state, &changes)
        case .disconnectStore(let command): try disconnect(command, &state, &changes)
        case .submitFacts(let command): try submit(command, origin, &state, &pending, &changes)
        case .grantAllotment(let command): try grant(command, origin, &state, &pending)
        case .recallAllotment(let command): try recall(command, &state)
        case .revokeAllotment(let command): try revoke(command, &state, &pending, &changes)
        case .resolveConflict(let command):
            try resolve(command, origin, &state, &pending, &changes)
        case .replayFact(let command): try replay(command, origin, &state, &changes)
        case .setAccess(let command): try setAccess(command, origin, &state, &changes)
        case .setRetention(let command): try setRetention(command, &state)
        case .setSettings(let command): try setSettings(command, &state, &changes)
        case .setOrderPolicy(let command): try setOrderPolicy(command, &state)
        case .eraseRecipients(let command): try erase(command, &state, &changes)
        case .bookPaidOrder(let command): try book(command, origin, &state, &pending, &changes)
        case .upsertItem(let command): try upsert(command, origin, &state, &pending, &changes)
        case .upsertLocation(let command): try upsert(command, origin, &state, &pending, &changes)
        case .receive(let command): try receive(command, origin, &state, &pending)
        case .adjust(let command): try adjust(command, &state, &pending)
        case .sell(let command): try sell(command, origin, &state, &pending)
        case .reserve(let command): try reserve(command, origin, &state, &pending, &changes)
        case .extend(let command): try extend(command, &state, &changes)
        case .confirm(let command): try confirm(command, origin, &state, &pending, &changes)
        case .fulfill(let command): try fulfill(command, origin, &state, &pending, &changes)
        case .release(let command): try release(command, origin, &state, &pending, &changes)
        case .markPaid(let command): try markPaid(command, origin, &state, &changes)
        case .moveOrder(let command): try moveOrder(command, origin, &state, &pending, &changes)
        case .decideOrder(let command): try decideOrder(command, origin, &state, &pending, &changes)
        case .reportMissing(let command):
            try reportMissing(command, origin, &state, &pending, &changes)
        case .markUnavailable(let command): try markUnavailable(command, &state, &pending)
        case .writeOff(let command): try writeOff(command, &state, &pending)
        case .setStockPolicy(let command): try setStockPolicy(command, &state, &pending)
        case .setOpeningCost(let command): try setOpeningCost(command, origin, &state, &pending)
        case .returnGoods(let command): try returnGoods(command, origin, &state, &pending, &changes)
        case .count(let command): try count(command, origin, &state, &pending)
        case .createTransfer(let command): try createTransfer(command, &state)
        case .shipTransfer(let command): try shipTransfer(command, &state, &pending)
        case .receiveTransfer(let command): try receiveTransfer(command, &state, &pending)
        case .cancelTransfer(let command): try cancelTransfer(command, &state, &pending)
        case .setOffer(let command): try setOffer(command, &state, &changes)
        case .setSupplier(let command): try setSupplier(command, origin, &state)
        case .createPurchaseOrder(let command):
            try createPurchaseOrder(command, origin, &state, &pending, &changes)
        case .updatePurchaseOrder(let command):
            try updatePurchaseOrder(command, origin, &state, &pending, &changes)
        case .receivePurchase(let command):
            try receivePurchase(command, origin, &state, &pending, &changes)
        case .bookInvoice(let command): try bookInvoice(command, origin, &state, &pending, &changes)
        case .setReorderPoints(let command): try setReorderPoints(command, &state)
        case .refundOrder(let command): try refundOrder(command, origin, &state, &changes)
        case .waiveBalance(let command): try waiveBalance(command, origin, &state, &changes)
        case .takeBackPayment(let command): try takeBackPayment(command, origin, &state, &changes)
        case .reverseDelivery(let command):
            try reverseDelivery(command, origin, &state, &pending, &changes)
        case .correctCost(let command): try correctCost(command, origin, &state, &pending, &changes)
        case .takeBackInvoice(let command):
            try takeBackInvoice(command, origin, &state, &pending, &changes)
        case .renameItem(let command): try renameItem(command, &state, &pending, &changes)
        case .changeUnit(let command): try changeUnit(command, origin, &state, &pending, &changes)
        case .batch, .returnAllotment:
            preconditionFailure("a batch or a return of an allotment must not reach this point")
        }
    }
}
