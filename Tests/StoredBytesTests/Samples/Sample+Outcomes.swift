@testable import Ledger

extension Sample {
    private static let short = [
        Shortage(sku: tea, location: north, requested: 201, available: 202),
        Shortage(sku: ham, location: nil, requested: 203, available: -204),
    ]

    private static let refusalOfEachReason: [Refusal] = [
        .insufficientStock(short), .itemNotFound(tea), .itemArchived(tea),
        .locationNotFound(north), .locationClosed(north), .reservationNotFound(holdID),
        .reservationExists(holdID), .reservationExpired(holdID),
        .reservationClosed(holdID, .released), .maxTTLReached(holdID, latest: time(8)),
        .holdQuotaExceeded(owner, limit: 205), .exceedsOpenQuantity(short),
        .versionMismatch(current: 206), .reasonRequired, .quantityOverflow(tea, north),
        .stockRemains(tea, north), .idempotencyKeyReused(requestID), .exceedsUnavailable(short),
        .saleNotFound(saleID), .saleExists(saleID), .exceedsSoldQuantity(short),
        .countOutdated([view]), .transferNotFound(transferID), .transferExists(transferID),
        .transferClosed(transferID, .cancelled), .exceedsRequested(short),
        .exceedsInTransit(short), .batchRefused(index: 207, .itemNotFound(tea)),
        .storeNotRegistered(north), .storeTaken(north, instance: instance, epoch: 208),
        .storeFrozen(north), .epochFenced(north, current: 209),
        .sequenceGap(north, expected: 210), .forked(north, sequence: 211),
        .staleEpoch(north, current: 212), .conflictNotFound(key), .conflictStands(key),
        .factNotFound(mark), .malformed(FieldViolation(field: "lines", description: "is empty")),
        .barcodeTaken(document, by: tea), .quantityUnusual(tea, north, bound: 213),
        .reservationNotConfirmed(holdID), .alreadyPaid(holdID, paymentID),
        .priceChanged(holdID, linePrices), .notOverdue(holdID),
        .exceedsPayment(remaining: price), .returnExists(returnID),
        .supplierNotFound(supplierID), .supplierExists(supplierID),
        .purchaseOrderNotFound(purchaseID), .purchaseOrderState(purchaseID, .cancelled),
        .exceedsOrdered(ham, allowed: 214, kilos), .invoiceExists(invoiceKey, purchaseID),
        .measuredItem(ham), .unitFixed(ham), .orderNumberTaken(document), .orderWaiting(holdID),
        .itemNotPriced(tea), .skuTaken(tea, by: ham), .deliveryNotFound(216),
        .exceedsDelivered(ham, allowed: 217, kilos), .invoiceNotFound(invoiceKey),
    ]

    static let refusals: Named<Outcome> = {
        var all: Named<Refusal> = refusalOfEachReason.map { (caseName(of: $0), $0) }
        let unreachable = with(short) { $0[0].unreachable = 215 }
        all.append(("insufficientStock with unreachable units", .insufficientStock(unreachable)))
        all.append(("stockRemains without names", .stockRemains(nil, nil)))
        all.append(("unitKept", .unitKept(ham, .traded, at: north)))
        all.append(("unitKept without a location", .unitKept(ham, .openDocument, at: nil)))
        return all.map { ($0.name, .refused($0.value)) }
    }()

    private static func caseName(of refusal: Refusal) -> String {
        String("\(refusal)".prefix { $0 != "(" })
    }

    static let outcomes: Named<Outcome> = [
        ("version", .version(221)),
        ("levels", .levels([view])),
        ("reservation", .reservation(fullOrder)),
        ("counted", .counted(applied: [view], outdated: [with(view) { $0.sku = ham }])),
        ("sale", .sale(fullSale)),
        ("transfer", .transfer(transfer)),
        ("offer", .offer(offer)),
        ("store", .store(linkedAgent)),
        (
            "facts",
            .facts(
                FactsReceipt(
                    location: north,
                    epoch: 222,
                    lastSequence: 223,
                    lastHash: hash,
                    fates: [
                        [], .quarantined, .unknownItem, .unmatched, .overdrawn, .closedPlace,
                        .oversold, .negativeOnHand, .curedHolds,
                    ]
                )
            )
        ),
        ("allotments", .allotments(epoch: 224, [AllotmentView(sku: tea, allotment: allotment)])),
        ("erased", .erased([holdID, otherHoldID])),
        ("supplier", .supplier(supplier)),
        ("purchaseOrder", .purchaseOrder(purchaseOrder)),
        ("done", .done),
        ("batch", .batch([.version(225), .levels([view])])),
        ("refused", .refused(.reasonRequired)),
    ]

    static let answers: Named<Answer> = {
        let answer = Answer(position: Position(231), logTime: time(9), outcome: .reservation(hold))
        return [
            ("answer", answer),
            ("answer replayed", with(answer) { $0.replayed = true }),
            ("answer validated", with(answer) { $0.validated = true }),
            ("answer with levels to recall", with(answer) { $0.levelsToRecall = [view] }),
        ]
    }()
}
