import Ledger

@testable import AgentCore

/// What a store's agent keeps in its own database.
extension Sample {
    private static let receipt = TillReceipt(
        epoch: 311,
        sequence: 312,
        sale: saleID,
        time: time(18),
        lines: [
            TillReceipt.Line(sku: tea, quantity: 313, price: price, overdrawn: 314, onHand: -315),
            TillReceipt.Line(sku: ham, quantity: 316, price: nil, overdrawn: 317, onHand: 318),
        ]
    )

    private static func answered(_ answer: TillAnswer) -> AnsweredTill {
        AnsweredTill(request: requestID, digest: 319, answer: answer)
    }

    static let tillAnswers: Named<AnsweredTill> = {
        let paid = with(receipt) { $0.payment = payment }
        let weighed = with(paid) { $0.lines[0].total = 320 }
        let returned = with(receipt) { ($0.sale, $0.detail) = (nil, .returned(.offline)) }
        let receipts: Named<TillReceipt> = [
            ("receipt", receipt),
            ("receipt with a payment", paid),
            ("receipt with totals", with(weighed) { $0.payment = nil }),
            ("receipt with a payment and totals", weighed),
            ("hand-over", with(paid) { $0.detail = .handOver(holdID, number: number) }),
            (
                "hand-over without a number",
                with(receipt) { $0.detail = .handOver(holdID, number: nil) }
            ),
            ("return", returned),
            ("exchange", with(weighed) { $0.detail = .exchange(for: returned) }),
        ]
        return receipts.map { ($0.name, answered(.done($0.value))) }
            + [("refusal", answered(.refused(.itemNotFound(tea))))]
    }()

    private static let newHead = AgentHead(location: north, instance: instance)
    private static let head = with(newHead) {
        ($0.epoch, $0.firstEpoch, $0.frozen, $0.cluster) = (322, 321, .taken, document)
        ($0.isRestored, $0.sequence, $0.hash) = (true, 325, hash)
        ($0.acknowledged, $0.acknowledgedHash, $0.firstRetained) = (324, otherHash, 323)
        $0.lastSeenTime = time(19)
        $0.acknowledgements = [AgentHead.Acknowledgement(sequence: 326, time: time(20))]
        $0.mirror = AgentHead.Mirror(position: Position(327), known: 328)
        ($0.allotmentsUnknownThrough, $0.lastEdit, $0.lastAnswer) = (329, 330, 331)
    }

    /// The records of each kind, with a word that distinguishes several forms of one kind.
    static let agentRows: [(kind: AgentKey.Kind, form: String, record: AgentRecord)] = {
        let goods = EncodedFact(kind: 15, version: 3, bytes: [41, 42])
        let edit = PriceEdit(request: requestID, sku: tea, price: price, base: otherPrice)
        let total = CountLine(sku: tea, location: north, counted: 332, book: 333)
        let damage = OpenCountLine.Damage(counted: 334, book: 335)
        let open = StoredReturn(
            request: requestID,
            digest: 336,
            returnID: returnID,
            goods: goods,
            hasReceipt: true
        )
        let exchange = with(open) { $0.sale = EncodedFact(kind: 5, version: 2, bytes: [43]) }
        let checked = CheckedReturn(fact: goods, afterSequence: 337, time: time(21))
        let repeated = with(checked) { ($0.till, $0.isRepeated) = (answered(.done(receipt)), true) }
        return [
            (.head, "new", .head(newHead)), (.head, "", .head(head)),
            (.item, "", .item(fullItem)), (.nextItem, "", .item(item)),
            (.offer, "", .offer(offer)), (.nextOffer, "", .offer(offer)),
            (.level, "", .level(level)), (.nextLevel, "", .level(level)),
            (.reservation, "", .reservation(pricedOrder)),
            (.nextReservation, "", .reservation(hold)),
            (.transfer, "", .transfer(transfer)), (.nextTransfer, "", .transfer(transfer)),
            (.purchaseOrder, "", .purchaseOrder(purchaseOrder)),
            (.nextPurchaseOrder, "", .purchaseOrder(draft)),
            (.allotment, "", .allotment(allotment)),
            (.answer, "", .answer(answered(.refused(.reasonRequired)))),
            (.edit, "", .edit(edit)),
            (.edit, "without prices", .edit(with(edit) { ($0.price, $0.base) = (nil, nil) })),
            (.location, "", .location(fullLocation)),
            (.counted, "", .counted(OpenCountLine(total: total))),
            (.counted, "with damage", .counted(OpenCountLine(total: total, damage: damage))),
            (.openReturn, "", .openReturn(open)),
            (.openReturn, "with a sale", .openReturn(exchange)),
            (.checkedReturn, "", .checkedReturn(checked)),
            (.checkedReturn, "repeated", .checkedReturn(repeated)),
            (.measure, "", .measure(kilos)),
            (.answerOrder, "", .name("request-1")), (.handOvers, "", .name("338 339")),
            (.unresolvedReturn, "", .name("north-1")), (.source, "", .name("340")),
            (.returned, "", .number(341)), (.stale, "", .number(342)), (.renamed, "", .number(1)),
            (.corrections, "", .number(-343)),
            (.receipt, "", .number(-343)), (.returnIndex, "", .number(344)),
            (.completeMirror, "", .number(1)),
        ]
    }()
}
