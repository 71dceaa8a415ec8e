import Ledger

/// Price edits made at the store.
///
/// Unlike facts, the ledger may refuse them, and they are sent only after all facts.
extension AgentCore {
    /// Accepts a price edit, which takes effect at this store immediately.
    mutating func edit(_ offer: SetOffer, for sale: WaitingSale) throws(Rows.Failure) {
        if let fault = try fault(offer) { return try refuse(sale, fault) }
        guard editCount < settings.editsMax else {
            return answer(sale.tickets, .unavailable(.tooManyEdits))
        }
        let number = head.lastEdit + 1
        let edit = PriceEdit(
            request: mintRequest(),
            sku: offer.sku,
            price: offer.price,
            base: try offeredPrice(offer.sku)
        )
        head.lastEdit = number
        editCount += 1
        edits[offer.sku] = NumberedEdit(number: number, edit: edit)
        staged.set(.edit(edit), AgentKey(.edit, number: number))
        let line = TillReceipt.Line(
            sku: offer.sku,
            quantity: 0,
            price: try price(offer.sku),
            overdrawn: 0,
            onHand: try ownOnHand(offer.sku)
        )
        try acceptWithoutFact(sale, lines: [line])
    }

    private mutating func fault(_ offer: SetOffer) throws(Rows.Failure) -> Refusal? {
        guard offer.location == head.location else {
            return .malformed("location_id", "must be the store of this agent")
        }
        guard offer.fields == .price, offer.expectedVersion == nil, offer.basePrice == nil
        else {
            return .malformed(
                "fields",
                "must contain only the price, without an expected version or a base price"
            )
        }
        let check = Request(
            id: RequestID(unchecked: "check"),
            actor: actor,
            command: .setOffer(offer)
        )
        if let fault = check.validate().first { return .malformed(fault) }
        guard try item(offer.sku) != nil else { return .itemNotFound(offer.sku) }
        return nil
    }

    /// Sends the next price edit, once all facts are acknowledged.
    mutating func pumpEdits() throws(Rows.Failure) {
        let isEditing = link.has { if case .edit = $0 { true } else { false } }
        guard editCount > 0, head.outboxDepth == 0, !isEditing else { return }
        try flush()
        guard let next = try staged.records(.edit, after: nil, limit: 1).first,
            case .edit(let edit) = next.record, let number = UInt64(next.name)
        else { return }
        call(.edit(number), sending: edit.command(at: head.location), id: edit.request)
    }

    /// Removes a pending price edit after the ledger has accepted or refused it, so that the ledger's price applies.
    mutating func finish(edit number: UInt64, _ outcome: Outcome) throws(Rows.Failure) {
        let key = AgentKey(.edit, number: number)
        guard case .edit(let edit)? = try staged.record(key) else { return }
        if outcome.isRefusal { counts.editsRefused += 1 }
        if case .offer(let offer) = outcome { try take(offer, .offer) }
        staged.set(nil, key)
        editCount -= 1
        if edits[edit.sku]?.number == number { edits[edit.sku] = nil }
    }
}
