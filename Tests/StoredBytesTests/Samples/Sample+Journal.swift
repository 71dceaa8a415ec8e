@testable import Ledger

extension Sample {
    private static func movement(_ changes: [Quantity]) -> Movement {
        Movement(
            key: levelKey,
            onHand: changes[0],
            reserved: changes[1],
            allotted: changes[2],
            unavailable: changes[3],
            incoming: changes[4],
            after: level
        )
    }

    private static func row(_ kind: JournalRow.Kind, _ cause: JournalRow.Cause) -> JournalRow {
        JournalRow(
            sequence: 241,
            position: Position(242),
            logTime: time(10),
            kind: kind,
            cause: cause,
            movements: [movement([-243, 244, 245, 246, 247])],
            reason: reason,
            document: document
        )
    }

    private static func request(_ outcome: Outcome) -> JournalRow.Cause {
        .request(requestID, digest: 0x0102_0304_0506_0708, actor: clerk, outcome: outcome)
    }

    private static let change = ValueChange(
        key: levelKey,
        before: with(StockValue()) { ($0.units, $0.amount, $0.inTransit) = (251, 252, 253) },
        after: with(StockValue()) { ($0.units, $0.amount, $0.inTransit) = (254, 255, 256) },
        flow: lot,
        difference: -257
    )

    static let rows: Named<JournalRow> = {
        let part = JournalRow.Cause.part(of: requestID, index: 248, actor: clerk, outcome: .done)
        func reported(_ trace: FactTrace) -> JournalRow.Cause {
            .fact(trace, actor: clerk, outcome: .levels([view]))
        }
        let noted = with(trace) { ($0.reason, $0.document) = (instance, number) }
        let sold = row(.sell, request(.levels([view])))
        let paid = with(row(.sell, reported(with(trace) { $0.payment = payment }))) {
            $0.sale = saleID
        }
        // A movement stores only its buckets that aren't 0.
        let single = (0..<5).map { bucket in movement((0..<5).map { $0 == bucket ? 249 : 0 }) }
        return [
            ("request whose levels are those of its movements", sold),
            ("request with other levels", with(sold) { $0.movements = single }),
            ("request without notes", with(sold) { ($0.reason, $0.document) = (nil, nil) }),
            ("request with a sale's id", with(sold) { $0.sale = saleID }),
            ("request with an order", row(.confirm, request(.reservation(fullOrder)))),
            ("refusal", row(.extend, request(.refused(.maxTTLReached(holdID, latest: time(8)))))),
            ("part of a batch", row(.receive, part)),
            ("part of a batch with a sale's id", with(row(.sell, part)) { $0.sale = saleID }),
            ("expiry", row(.expire, .expiry(hold))),
            ("cure", row(.release, .cure(hold, mark))),
            ("fact", row(.count, reported(trace))),
            ("fact with totals", row(.sell, reported(with(trace) { $0.totals = [250] }))),
            ("fact with its own notes", row(.adjust, reported(noted))),
            ("fact in quarantine", row(.setAsideFact, reported(trace))),
            ("request of a kind above 31", row(.setAccess, request(.done))),
            ("part of a kind above 31", row(.markPaid, part)),
            ("fact of a kind above 31", row(.receivePurchase, reported(trace))),
            ("reopened document", row(.reopen, part)),
            ("format 2, with a payment", paid),
            ("format 3, with values", with(sold) { $0.values = [change] }),
            (
                "correction of values",
                with(sold) { $0.values = [with(change) { ($0.sales, $0.losses) = (-258, 259) }] }
            ),
            (
                "first cost of goods that have gone",
                with(sold) {
                    let sales = CostedSales(
                        firstRow: 461,
                        lastRow: 462,
                        units: 46.5,
                        cost: 463,
                        untracedCost: 464
                    )
                    $0.values = [with(change) { ($0.opening, $0.costedSales) = (-465, sales) }]
                }
            ),
            ("format 4, with a payment and values", with(paid) { $0.values = [change] }),
        ]
    }()
}
