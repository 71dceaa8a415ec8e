package import Ledger
import SwiftProtobuf

/// The result of a command: the ledger's answer, or the problem that prevented an answer.
package enum CommandResult: Equatable, Sendable {
    case answered(Answer)
    case failed(Problem)
}

extension ProtoTaggedAnswer {
    /// Wraps a command's result.
    ///
    /// `tag` is the client's tag in a Session, or the command's index in a Batch.
    package init(tag: UInt64, _ result: CommandResult) {
        self.init()
        self.tag = tag
        switch result {
        case .answered(let answer):
            if case .refused(let reason) = answer.outcome {
                refusal = ProtoRefusal(reason, in: answer)
            } else {
                self.answer = ProtoAnswer(answer)
            }
        case .failed(let problem):
            self.problem = ProtoProblem(problem)
        }
    }
}

extension ProtoAnswer {
    /// Converts an answer, which must not be a refusal.
    package init(_ answer: Answer) {
        self.init()
        position = answer.position.rawValue
        logTimeUs = answer.logTime.microseconds
        replayed = answer.replayed
        validated = answer.validated
        switch answer.outcome {
        case .version(let number): version = number
        case .levels(let views): levels.levels = views.map(ProtoStockLevel.init)
        case .reservation(let value): reservation = ProtoReservation(value)
        case .counted(let applied, let outdated):
            counted.applied = applied.map(ProtoStockLevel.init)
            counted.outdated = outdated.map(ProtoStockLevel.init)
        case .sale(let value): sale = ProtoSale(value)
        case .transfer(let value): transfer = ProtoTransfer(value)
        case .offer(let value): offer = ProtoOffer(value)
        case .store(let value): store = ProtoStoreAgent(value)
        case .facts(let value): facts = ProtoFactsReceipt(value)
        case .allotments(let epoch, let views):
            allotments.epoch = epoch
            allotments.allotments = views.map(ProtoAllotment.init)
        case .done: done = ProtoDone()
        // The next three have fields of their own, beside the result `done`.
        case .erased(let orders):
            done = ProtoDone()
            erasedOrders = orders.map(\.text)
        case .supplier(let value): (done, supplier) = (ProtoDone(), ProtoSupplier(value))
        case .purchaseOrder(let value):
            (done, purchaseOrder) = (ProtoDone(), ProtoPurchaseOrder(value))
        case .batch(let outcomes):
            batch.answers = outcomes.map { ProtoAnswer(answer.part($0)) }
        case .refused: preconditionFailure("a refusal must be encoded as a ProtoRefusal")
        }
        label(with: answer.measures)
    }
}

extension ProtoRefusal {
    init(_ refusal: Refusal, in answer: Answer) {
        self.init()
        position = answer.position.rawValue
        logTimeUs = answer.logTime.microseconds
        replayed = answer.replayed
        validated = answer.validated
        problem = ProtoProblem(answer.problem(of: refusal))
    }
}

extension Answer {
    /// Returns nil if the message has no result or an invalid one.
    package init?(_ proto: ProtoAnswer) {
        guard let outcome = proto.outcome else { return nil }
        self.init(
            position: Position(proto.position),
            logTime: LogTime(microseconds: proto.logTimeUs),
            outcome: outcome,
            replayed: proto.replayed,
            validated: proto.validated
        )
        measures = proto.statedMeasures
    }

    /// Returns nil if this release doesn't know the refusal's reason.
    init?(_ proto: ProtoRefusal) {
        let problem = Problem(proto.problem)
        guard let refusal = Refusal(problem) else { return nil }
        self.init(
            position: Position(proto.position),
            logTime: LogTime(microseconds: proto.logTimeUs),
            outcome: .refused(refusal),
            replayed: proto.replayed,
            validated: proto.validated
        )
        measures = problem.measures
    }
}

extension ProtoAnswer {
    /// The result, including the kinds that are sent beside `done`, or nil if it is missing or invalid.
    fileprivate var outcome: Outcome? {
        if hasSupplier { return Supplier(supplier).map(Outcome.supplier) }
        if hasPurchaseOrder { return PurchaseOrder(purchaseOrder).map(Outcome.purchaseOrder) }
        guard !erasedOrders.isEmpty else { return result.flatMap(Outcome.init) }
        return erasedOrders.mapAll { ReservationID($0) }.map(Outcome.erased)
    }
}

extension Outcome {
    /// Returns nil if any part of the result is invalid.
    init?(_ proto: ProtoAnswer.OneOf_Result) {
        switch proto {
        case .version(let number): self = .version(number)
        case .levels(let levels):
            guard let views = levels.levels.mapAll(LevelView.init) else { return nil }
            self = .levels(views)
        case .reservation(let reservation):
            guard let reservation = Reservation(reservation) else { return nil }
            self = .reservation(reservation)
        case .counted(let counted):
            guard let applied = counted.applied.mapAll(LevelView.init),
                let outdated = counted.outdated.mapAll(LevelView.init)
            else { return nil }
            self = .counted(applied: applied, outdated: outdated)
        case .sale(let sale):
            guard let sale = Sale(sale) else { return nil }
            self = .sale(sale)
        case .transfer(let transfer):
            guard let transfer = Transfer(transfer) else { return nil }
            self = .transfer(transfer)
        case .offer(let offer):
            guard let offer = Offer(offer) else { return nil }
            self = .offer(offer)
        case .store(let agent):
            guard let agent = StoreAgent(agent) else { return nil }
            self = .store(agent)
        case .facts(let receipt):
            guard let receipt = FactsReceipt(receipt) else { return nil }
            self = .facts(receipt)
        case .allotments(let list):
            guard let views = list.allotments.mapAll(AllotmentView.init) else { return nil }
            self = .allotments(epoch: list.epoch, views)
        case .done: self = .done
        case .batch(let batch):
            var outcomes: [Outcome] = []
            for answer in batch.answers {
                // Batches can't be nested, so the recursion is only one level deep.
                if case .batch? = answer.result { return nil }
                guard let outcome = answer.outcome else { return nil }
                outcomes.append(outcome)
            }
            self = .batch(outcomes)
        }
    }
}

extension CommandResult {
    /// Decodes the answer to a submission of facts, with its flow-control credit.
    ///
    /// `result` is nil if it is invalid.
    package static func withCredit(_ bytes: RawSpan) -> (result: CommandResult?, credit: UInt32) {
        let copy = bytes.withUnsafeBytes { [UInt8]($0) }
        guard let message = try? ProtoAnswer(serializedBytes: copy) else { return (nil, 0) }
        return (Answer(message).map(Self.answered), message.credit)
    }

    /// Converts a tagged answer, or returns nil if it is invalid.
    ///
    /// A refusal whose reason this release doesn't know becomes `.failed`, with the refusal's problem.
    package init?(_ proto: ProtoTaggedAnswer) {
        switch proto.result {
        case .answer(let message):
            guard let answer = Answer(message) else { return nil }
            self = .answered(answer)
        case .refusal(let message):
            self = Answer(message).map(Self.answered) ?? .failed(Problem(message.problem))
        case .problem(let message):
            self = .failed(Problem(message))
        case nil: return nil
        }
    }
}
