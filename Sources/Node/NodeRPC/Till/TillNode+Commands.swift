import AgentCore
package import Ledger
package import NIOCore
package import NodeInterface

/// Commands on a store's agent, which handles the store's own commands and forwards the others to the cluster.
extension TillNode {
    package func submit(
        _ requests: [Request],
        options: SubmitOptions,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        for (index, request) in requests.enumerated() {
            let reply = { @Sendable [self] (result: SubmitResult) in
                complete { completion(index, result) }
            }
            guard let tillRequest = till(request) else {
                let isBegun = begin { reply((try? await self.send(request, deadline)) ?? .unknown) }
                if !isBegun { reply(.overloaded) }
                continue
            }
            guard reserveSlot() else {
                reply(.overloaded)
                continue
            }
            // Submit here rather than in a job, because jobs run in any order and a sale may depend on the delivery
            // before it.
            tillService.submit(tillRequest) { answer in
                let isBegun = self.beginInReservedSlot {
                    reply(
                        (try? await self.result(answer.get(), of: tillRequest.command)) ?? .unknown
                    )
                }
                if !isBegun { reply(.unknown) }
            }
        }
    }

    /// Refuses every dry run, because an agent has no ledger on which to try a request.
    package func validate(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, ReadFailure>) -> Void
    ) {
        let violation = FieldViolation(
            field: "validate_only",
            description: "is not supported by a store's agent; send the dry run to a node"
        )
        var answer = Answer(
            position: status.applied,
            logTime: LogTime(microseconds: 0),
            outcome: .refused(.malformed(violation))
        )
        answer.validated = true
        eventLoop.execute { [answer] in completion(.success(answer)) }
    }

    private func result(
        _ tillAnswer: TillAnswer,
        of command: Command
    ) async throws(AgentStopped) -> SubmitResult {
        switch tillAnswer {
        case .done(let receipt): .answered(try await answer(receipt, to: command))
        case .refused(let refusal): .answered(try await answer(.refused(refusal)))
        case .unavailable(.frozen):
            .answered(try await answer(.refused(.storeFrozen(tillService.location))))
        case .unavailable(.notReady): .noLeader
        case .unavailable(.returnUndecided): .unknown
        case .unavailable: .overloaded
        }
    }

    /// Converts a request for the agent, or returns nil if only the cluster can handle it.
    private func till(_ request: Request) -> TillRequest? {
        var command = request.command
        switch command {
        case .sell(var sell):
            // Default the sale id to the request id, as the cluster does, so that the till knows the sale's id.
            sell.sale = sell.sale ?? SaleID(request.id)
            command = .sell(sell)
        case .setOffer(let offer):
            guard offer.location == tillService.location, offer.fields == .price,
                offer.expectedVersion == nil
            else { return nil }
        case .returnAllotment: return nil
        default: guard command.isPhysical else { return nil }
        }
        return TillRequest(id: request.id, command: command)
    }

    private func send(
        _ request: Request,
        _ deadline: NIODeadline
    ) async throws(AgentStopped) -> SubmitResult {
        let status = try await tillService.status()
        remember(status)
        let left = deadline - .now()
        guard !status.isCutOff, left > .zero else { return .noLeader }
        return await forward(request, .nanoseconds(left.nanoseconds))
    }

    /// Wraps an outcome in an answer that carries the agent's last known cluster position and time.
    private func answer(_ outcome: Outcome) async throws(AgentStopped) -> Answer {
        let status = try await tillService.status()
        remember(status)
        return Answer(
            position: status.head.mirror?.position ?? Position(0),
            logTime: status.head.lastSeenTime,
            outcome: outcome
        )
    }

    /// Converts the agent's receipt into the answer that the cluster would give to the same command.
    private func answer(
        _ receipt: TillReceipt,
        to command: Command
    ) async throws(AgentStopped) -> Answer {
        let outcome: Outcome
        switch command {
        case .count: outcome = .counted(applied: try await levels(receipt), outdated: [])
        case .returnGoods(let goods): outcome = try await returned(goods)
        case .fulfill(let fulfil): outcome = try await order(fulfil.reservation, ifGone: .fulfilled)
        case .reportMissing(let report):
            outcome = try await order(report.reservation, ifGone: .confirmed)
        case .shipTransfer(let ship): outcome = try await moved(ship.transfer)
        case .receiveTransfer(let arrival): outcome = try await moved(arrival.transfer)
        case .receivePurchase(let delivery):
            let order = try await tillService.purchaseOrder(delivery.order)
            outcome = .purchaseOrder(order ?? PurchaseOrder(closedBy: delivery))
        case .setOffer(let offer):
            let own = try await tillService.offer(offer.sku)
            outcome = .offer(own ?? Self.nothing(offer))
        default: outcome = .levels(try await levels(receipt))
        }
        var answer = try await answer(outcome)
        answer.logTime = receipt.time
        return answer
    }

    /// Returns the outcome of a return, with the sale or order as this agent knows it; another store's sale has no
    /// lines.
    private func returned(_ goods: ReturnGoods) async throws(AgentStopped) -> Outcome {
        switch goods.origin {
        case .sale(let id):
            .sale(try await tillService.sale(id) ?? Sale(id: id, lines: [], version: 0))
        case .reservation(let id):
            if let found = try await tillService.pickUp(id) {
                .reservation(found)
            } else {
                .levels([])
            }
        }
    }

    private func order(
        _ id: ReservationID,
        ifGone state: Reservation.State
    ) async throws(AgentStopped) -> Outcome {
        .reservation(try await tillService.pickUp(id) ?? Reservation(gone: id, state))
    }

    private func moved(_ id: TransferID) async throws(AgentStopped) -> Outcome {
        .transfer(
            try await tillService.transfer(id) ?? Transfer(gone: id, from: tillService.location)
        )
    }

    private static func nothing(_ offer: SetOffer) -> Offer {
        Offer(
            sku: offer.sku,
            location: offer.location,
            price: offer.price,
            attributes: [],
            version: 0
        )
    }

    private func levels(_ receipt: TillReceipt) async throws(AgentStopped) -> [LevelView] {
        var views: [LevelView] = []
        for line in receipt.lines {
            guard let stock = try await tillService.stock(line.sku) else { continue }
            var level = StockLevel(of: stock)
            level.onHand = line.onHand
            views.append(LevelView(sku: line.sku, location: tillService.location, level: level))
        }
        return views
    }
}

// Placeholders for closed documents, which may leave the agent's mirror before a till retries its request.

extension Reservation {
    fileprivate init(gone id: ReservationID, _ state: State) {
        self.init(
            id: id,
            owner: Owner(kind: .order, reference: Reference(unchecked: id.text)),
            state: state,
            lines: [],
            expireTime: LogTime(microseconds: 0),
            maxExpireTime: LogTime(microseconds: 0),
            orderReference: nil,
            version: 0
        )
    }
}

extension Transfer {
    fileprivate init(gone id: TransferID, from store: LocationID) {
        self.init(
            id: id,
            from: store,
            to: store,
            lines: [],
            state: .closed,
            document: nil,
            version: 0
        )
    }
}

extension PurchaseOrder {
    fileprivate init(closedBy delivery: ReceivePurchase) {
        self.init(
            id: delivery.order,
            // Clients can't read an order without a supplier's id.
            supplier: SupplierID(unchecked: "unknown"),
            supplierName: "",
            location: delivery.location,
            currency: "",
            created: LogTime(microseconds: 0)
        )
        state = .closed
    }
}

extension StockLevel {
    /// Converts the agent's view of its stock, reporting the allotment that it may sell offline as `allotted`.
    init(of stock: AgentStock) {
        self.init()
        onHand = stock.onHand
        reserved = stock.reserved
        allotted = stock.usableAllotment
        unavailable = stock.unavailable
        incoming = stock.incoming
    }
}
