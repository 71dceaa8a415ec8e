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
        guard !erasedOrders.isEmpty else { return result?.outcome }
        return erasedOrders.mapAll { ReservationID($0) }.map(Outcome.erased)
    }
}

extension ProtoAnswer.OneOf_Result {
    /// The outcome, or nil if any part of the result is invalid.
    fileprivate var outcome: Outcome? {
        switch self {
        case .version(let number): return .version(number)
        case .levels(let list): return list.levels.mapAll(LevelView.init).map(Outcome.levels)
        case .reservation(let order): return Reservation(order).map(Outcome.reservation)
        case .counted(let counted):
            guard let applied = counted.applied.mapAll(LevelView.init),
                let outdated = counted.outdated.mapAll(LevelView.init)
            else { return nil }
            return .counted(applied: applied, outdated: outdated)
        case .sale(let sale): return Sale(sale).map(Outcome.sale)
        case .transfer(let transfer): return Transfer(transfer).map(Outcome.transfer)
        case .offer(let offer): return Offer(offer).map(Outcome.offer)
        case .store(let agent): return StoreAgent(agent).map(Outcome.store)
        case .facts(let receipt): return FactsReceipt(receipt).map(Outcome.facts)
        case .allotments(let list):
            return list.allotments.mapAll(AllotmentView.init).map {
                .allotments(epoch: list.epoch, $0)
            }
        case .done: return .done
        case .batch(let batch):
            // Batches can't be nested, so the recursion is only one level deep.
            return batch.answers.mapAll { answer in
                if case .batch? = answer.result { nil } else { answer.outcome }
            }.map(Outcome.batch)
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
