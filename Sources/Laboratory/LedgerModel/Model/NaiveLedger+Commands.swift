import Ledger

/// The model's rules for a whole request: its form, atomic batches, and recalls.
extension NaiveLedger {
    /// Executes a new request, or returns nil if it has to wait for a recall.
    mutating func decide(_ request: Request) -> Outcome? {
        var request = request
        request.command = request.command.replacingSKUs(firstSKU)
        guard NaiveForm.accepts(request) else { return .refused(.anyMalformed) }
        (actor, canRecall) = (request.actor, !request.skipsRecall)
        if case .bookPaidOrder(let order) = request.command, !request.skipsRecall,
            needsRecall(order)
        {
            return nil
        }
        let outcome = execute(request)
        if case .refused(.unitKept(_, .allotted, _)) = outcome, !request.skipsRecall {
            var recalled = self
            recalled.takeBackConnectedAllotments()
            return recalled.execute(request).isRefusal ? outcome : nil
        }
        guard case .refused(let refusal) = outcome, request.command.kind != .grantAllotment,
            namingAllotments(in: refusal) != refusal
        else { return outcome }
        // Units that may be requested are available, and so are not unreachable.
        var asks = request.command.kind == .confirm
        if case .reserve(let hold) = request.command { asks = hold.mayRequest }
        guard !request.skipsRecall else {
            return .refused(asks ? refusal : namingAllotments(in: refusal))
        }
        var recalled = self
        recalled.takeBackConnectedAllotments()
        guard case .refused(let remaining) = recalled.execute(request) else { return nil }
        return .refused(asks ? remaining : recalled.namingAllotments(in: remaining))
    }

    /// Adds the units that stores' agents hold to each line that lacks stock.
    private func namingAllotments(in refusal: Refusal) -> Refusal {
        switch refusal {
        case .batchRefused(let index, let inner):
            return .batchRefused(index: index, namingAllotments(in: inner))
        case .insufficientStock(var shortages):
            for (index, shortage) in shortages.enumerated() {
                for location in shortage.location.map({ [$0] }) ?? onlineLocations {
                    shortages[index].unreachable +=
                        allotments[Pair(shortage.sku, location)]?.allotted ?? 0
                }
            }
            return .insufficientStock(shortages)
        default: return refusal
        }
    }

    /// Executes a request, and then names the orders at risk at each level that it has changed.
    private mutating func execute(_ request: Request) -> Outcome {
        for id in request.command.namedReservations { expireIfDue(id) }
        let before = booked
        let outcome = attempt(request)
        // A store's facts name the risks that they cause themselves.
        guard ![.submitFacts, .replayFact].contains(request.command.kind) else { return outcome }
        for (pair, level) in booked where level != before[pair] { nameRisks(at: pair) }
        return outcome
    }

    private mutating func attempt(_ request: Request) -> Outcome {
        guard case .batch(let batch) = request.command else {
            return attempt(request.command, saleID: request.id.text)
        }
        let before = self
        var outcomes: [Outcome] = []
        for (index, command) in batch.commands.enumerated() {
            outcomes.append(attempt(command, saleID: "\(request.id)#\(index)"))
            guard case .refused(let refusal) = outcomes[index] else { continue }
            self = before
            return .refused(.batchRefused(index: index, refusal))
        }
        return .batch(outcomes)
    }

    /// Executes one command, which changes nothing if it is refused.
    mutating func attempt(_ command: Command, saleID: String = "") -> Outcome {
        for id in command.namedReservations { expireIfDue(id) }
        let before = self
        row = takeRow(of: command.kind)
        do {
            let outcome = try execute(command, saleID: SaleID(unchecked: saleID))
            if booking == nil { finishChange(isTrade: command.isTrade) }
            return outcome
        } catch {
            self = before
            return .refused(error.refusal)
        }
    }

    private mutating func execute(_ command: Command, saleID: SaleID) throws(Refused) -> Outcome {
        switch command {
        case .upsertItem(let edit): try upsert(edit)
        case .upsertLocation(let edit): try upsert(edit)
        case .renameItem(let rename): try self.rename(rename)
        case .changeUnit(let change): try changeUnit(change)
        case .setOffer(let edit): try set(edit)
        case .receive(let delivery): try receive(delivery)
        case .adjust(let correction): try adjust(correction)
        case .count(let count): try self.count(count)
        case .markUnavailable(let mark): try markUnavailable(mark)
        case .writeOff(let loss): try writeOff(loss)
        case .setStockPolicy(let policy): try set(policy)
        case .setOpeningCost(let costs): try set(costs)
        case .sell(let sale): try sell(sale, as: sale.sale ?? saleID)
        case .returnGoods(let goods): try takeBack(goods)
        case .reserve(let hold): try reserve(hold)
        case .extend(let extend): try self.extend(extend)
        case .release(let release): try self.release(release)
        case .confirm(let order): try confirm(order)
        case .fulfill(let handOver): try fulfill(handOver)
        case .markPaid(let payment): try markPaid(payment)
        case .refundOrder(let refund): try self.refund(refund)
        case .waiveBalance(let waiver): try waive(waiver)
        case .takeBackPayment(let mistake): try takeBack(mistake)
        case .moveOrder(let move): try self.move(move)
        case .decideOrder(let decision): try decide(decision)
        case .reportMissing(let report): try self.report(report)
        case .bookPaidOrder(let order): try book(order)
        case .eraseRecipients(let erasure): erase(erasure)
        case .createTransfer(let plan): try create(plan)
        case .shipTransfer(let shipment): try ship(shipment)
        case .receiveTransfer(let arrival): try receive(arrival)
        case .cancelTransfer(let cancellation): try cancel(cancellation)
        case .setSupplier(let edit): try set(edit)
        case .createPurchaseOrder(let order): try create(order)
        case .updatePurchaseOrder(let edit): try update(edit)
        case .receivePurchase(let delivery): try receive(delivery)
        case .bookInvoice(let invoice): try book(invoice)
        case .takeBackInvoice(let invoice): try takeBack(invoice)
        case .reverseDelivery(let reversal): try reverse(reversal)
        case .correctCost(let correction): try correct(correction)
        case .setReorderPoints(let points): try set(points)
        case .registerStore(let agent): try register(agent)
        case .disconnectStore(let timeout): try disconnect(timeout)
        case .grantAllotment(let request): try grant(request)
        case .recallAllotment(let request): try recall(request)
        case .revokeAllotment(let request): try revoke(request)
        case .submitFacts(let submission): try submit(submission)
        case .replayFact(let replay): try self.replay(replay)
        case .resolveConflict(let decision): try resolve(decision)
        case .setAccess(let edit): try set(edit)
        case .setRetention(let edit): set(edit)
        case .setSettings(let edit): try set(edit)
        case .setOrderPolicy(let edit): set(edit)
        // A fact's use of its allotment is booked for every kind of fact alike.
        case .returnAllotment: .done
        case .batch: preconditionFailure("a batch in a batch is malformed")
        }
    }
}

extension Command {
    /// Whether the stock that the command moves belongs to a sale or a document, so that its unit can't change any more.
    var isTrade: Bool {
        if case .reverseDelivery(let reversal) = self { return reversal.order != nil }
        let others: [JournalRow.Kind] = [
            .receive, .adjust, .count, .markUnavailable, .writeOff, .grantAllotment,
            .returnAllotment, .revokeAllotment, .resolveConflict,
        ]
        return !others.contains(kind)
    }

    fileprivate var namedReservations: [ReservationID] {
        switch self {
        case .reserve(let hold): hold.replaces.map { [$0] } ?? []
        case .extend(let command): [command.reservation]
        case .confirm(let command): [command.reservation]
        case .fulfill(let command): [command.reservation]
        case .release(let command): [command.reservation]
        case .markPaid(let command): [command.reservation]
        case .refundOrder(let command): [command.reservation]
        case .waiveBalance(let command): [command.reservation]
        case .takeBackPayment(let command): [command.reservation]
        case .moveOrder(let command): [command.reservation]
        case .decideOrder(let command): [command.reservation]
        case .reportMissing(let command): [command.reservation]
        case .returnGoods(let goods):
            if case .reservation(let id) = goods.origin { [id] } else { [] }
        default: []
        }
    }
}
