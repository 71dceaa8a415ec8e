package import Ledger

/// Wrong rules that keep every invariant and are the same on every node, so that only the model can find them.
///
/// A test switches one on to show that the comparison with the model can fail. The rules stay as they are: they get a
/// command without the part that the bug overlooks, and the model gets the whole command.
package enum LedgerBug: CaseIterable, Sendable {
    /// Confirms an order at other prices than the customer saw.
    case ignoresExpectedPrices
    /// Books a delivery without its cost.
    case dropsCosts
    /// Pays a refund without recording it.
    case forgetsRefunds
    /// Keeps the rest of a purchase order incoming after its last delivery.
    case keepsPurchaseOrderOpen
    /// Refuses an order that no single location has, instead of sending the fewest parcels.
    case sendsOneParcel
    /// Refuses an order for an offline store's units, instead of making a request.
    case takesNoRequests
    /// Leaves an order waiting although its store has answered.
    case ignoresReviews
    /// Takes a store's answer for a wait that began after the store looked.
    case decidesUnseenWaits
    /// Gives up on a store before a request's deadline.
    case decidesEarly
    /// Keeps the default deadlines for requests.
    case ignoresRequestSettings
    /// Moves an order without waiting for the store that may be handing it over.
    case movesWithoutStore
    /// Moves a whole order when only some units should move.
    case movesAllUnits
    /// Takes the destination's own stock although the order's goods have travelled.
    case leavesGoodsBehind
    /// Lets a customer move an order that is not at risk.
    case letsCustomersMove
    /// Cancels an order without waiting for the store that may be handing it over.
    case cancelsWithoutStore
    /// Leaves all but one unit of each line reserved when staff can't find them.
    case missesOneUnit
    /// Keeps missing units off sale after a count.
    case keepsMissingUnits
    /// Confirms a visitor's pick-up by the rules for staff, and so also at a warehouse or at several stores.
    case picksUpAnywhere
    /// Charges a line's unit price although it has a total.
    case ignoresLineTotals
    /// Takes a partial payment for all that is due.
    case paysInFull
    /// Refunds only what is owed, whatever amount went back.
    case refundsOnlyWhatIsOwed
    /// Books goods that went back to the supplier as if they had never come.
    case takesReturnsForReversals
    /// Lets returned goods leave at the average, although the return names their delivery.
    case returnsAtAverage
    /// Corrects a cost to half of what it should be.
    case halvesCorrectedCosts
    /// Expects the goods of an invoice again that came without an order.
    case expectsInvoicedGoodsAgain
    /// Rounds the cost of a supplier's pack to minor units.
    case roundsPackCosts
    /// Reads every fact about an item whose unit was changed with one decimal place, whatever its agent has stated.
    case ignoresDecimalsOfFacts

    /// Returns an entry as the wrong rule reads it.
    package func misreading(_ entry: LedgerEntry) -> LedgerEntry {
        guard case .request(let request, let digest) = entry.content else { return entry }
        var read = entry
        read.content = .request(misreading(request), digest: digest)
        return read
    }

    /// Returns a request as the wrong rule reads it.
    package func misreading(_ request: Request) -> Request {
        var request = request
        switch (self, request.command) {
        case (.ignoresExpectedPrices, .confirm(var order)):
            order.expectedPrices = []
            request.command = .confirm(order)
        case (.dropsCosts, .receive(var delivery)):
            delivery.costs = []
            request.command = .receive(delivery)
        case (.forgetsRefunds, .returnGoods(var goods)):
            goods.refund = nil
            request.command = .returnGoods(goods)
        case (.keepsPurchaseOrderOpen, .receivePurchase(var delivery)):
            delivery.closes = false
            request.command = .receivePurchase(delivery)
        case (.sendsOneParcel, .reserve(var hold)):
            hold.placement = .whole
            request.command = .reserve(hold)
        case (.takesNoRequests, .reserve(var hold)) where hold.mayRequest:
            (hold.mayRequest, hold.online) = (false, true)
            request.command = .reserve(hold)
        case (.ignoresReviews, .submitFacts(var submission)):
            submission.reviewedOrders = []
            request.command = .submitFacts(submission)
        case (.decidesUnseenWaits, .submitFacts(var submission)):
            submission.reviewedThrough = Position(.max)
            request.command = .submitFacts(submission)
        case (.decidesEarly, .decideOrder(let decision)):
            request.command = .decideOrder(DecideOrder(reservation: decision.reservation))
        case (.ignoresRequestSettings, .setSettings(var edit)) where edit.requestMinutes == 1:
            edit.requestMinutes = 0
            request.command = .setSettings(edit)
        case (.movesWithoutStore, .moveOrder(var move)) where !move.byCustomer:
            move.force = true
            request.command = .moveOrder(move)
        case (.movesAllUnits, .moveOrder(var move)) where move.lines.count == 1:
            move.lines = []
            request.command = .moveOrder(move)
        case (.leavesGoodsBehind, .moveOrder(var move)) where !move.byCustomer:
            move.bringsGoods = false
            request.command = .moveOrder(move)
        case (.letsCustomersMove, .moveOrder(var move)):
            move.byCustomer = false
            request.command = .moveOrder(move)
        case (.cancelsWithoutStore, .release(var release)) where !release.force:
            (release.force, release.waitsForStore) = (true, false)
            request.command = .release(release)
        case (.missesOneUnit, .reportMissing(var report)):
            for index in report.lines.indices { report.lines[index].quantity = 1 }
            request.command = .reportMissing(report)
        case (.keepsMissingUnits, .count(var count)):
            count.keepsUnavailable = count.lines.map(\.sku)
            request.command = .count(count)
        case (.picksUpAnywhere, .confirm(let order)) where order.recipient?.isDelivery == false:
            request.actor = Actor(unchecked: "staff")
        default: request.command = misreading(money: request.command) ?? request.command
        }
        return request
    }

    /// Returns a command about money, costs or units as the wrong rule reads it, or nil if it reads it rightly.
    private func misreading(money command: Command) -> Command? {
        switch (self, command) {
        case (.ignoresLineTotals, .confirm(var order)):
            order.lineTotals = []
            return .confirm(order)
        case (.paysInFull, .markPaid(var payment)) where payment.amount?.amount ?? 0 > 0:
            payment.amount = nil
            return .markPaid(payment)
        case (.refundsOnlyWhatIsOwed, .refundOrder(var refund)) where refund.amount?.amount ?? 0 > 0:
            refund.amount = nil
            return .refundOrder(refund)
        case (.takesReturnsForReversals, .reverseDelivery(var reversal)) where reversal.order != nil:
            reversal.isReturn = false
            return .reverseDelivery(reversal)
        case (.returnsAtAverage, .reverseDelivery(var reversal))
        where reversal.isReturn && reversal.order == nil && !reversal.lines.isEmpty:
            reversal.entry = 0
            return .reverseDelivery(reversal)
        case (.halvesCorrectedCosts, .correctCost(var correction)) where correction.order == nil:
            for index in correction.lines.indices { correction.lines[index].cost? /= 2 }
            return .correctCost(correction)
        case (.expectsInvoicedGoodsAgain, .bookInvoice(var invoice)) where invoice.order == nil:
            invoice.entries = []
            return .bookInvoice(invoice)
        case (.roundsPackCosts, .setSupplier(var edit)):
            for index in edit.edits.indices { edit.edits[index].packCostFraction = 0 }
            return .setSupplier(edit)
        case (.ignoresDecimalsOfFacts, .submitFacts(var submission)):
            for (index, submitted) in submission.facts.enumerated() {
                guard case .known(var fact) = submitted.content else { continue }
                fact.decimals = fact.decimals.map { _ in 1 }
                submission.facts[index].content = .known(fact)
            }
            return .submitFacts(submission)
        default: return nil
        }
    }
}
