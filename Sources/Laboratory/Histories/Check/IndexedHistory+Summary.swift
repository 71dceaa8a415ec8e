import Ledger

extension IndexedHistory {
    /// Returns a readable description of the calls and their outcomes.
    func summary(for calls: [CallID]) -> String {
        calls.map { self.calls[$0.rawValue].summary }.joined(separator: "; ")
    }
}

extension HistoryCall {
    /// A one-line description of the call and its outcome.
    var summary: String {
        let returned = returnedAt.map { "\($0.nanoseconds)" } ?? "…"
        return "#\(id.rawValue) client \(client) [\(invokedAt.nanoseconds), \(returned)] "
            + "\(operation.summary) -> \(outcome.summary)"
    }
}

extension HistoryOperation {
    var summary: String {
        switch self {
        case .command(let request): "\(request.id): \(request.command.summary)"
        case .read(let subject, let promise): "read \(subject.summary) (\(promise.summary))"
        }
    }
}

extension ReadSubject {
    fileprivate var summary: String {
        switch self {
        case .level(let sku, let location): "the stock of \(sku) at \(location)"
        case .item(let sku): "item \(sku)"
        case .location(let id): "location \(id)"
        case .reservation(let id): "reservation \(id)"
        case .availability(let skus, let location):
            "the availability of \(skus.map(\.text).joined(separator: ", "))"
                + (location.map { " at \($0)" } ?? "")
        }
    }
}

extension ReadPromise {
    fileprivate var summary: String {
        switch self {
        case .stale: "stale"
        case .bounded(let staleness): "at most \(staleness) ns old"
        case .session(let position): "session, including position \(position.rawValue)"
        case .linearizable: "linearizable"
        }
    }
}

extension CallOutcome {
    fileprivate var summary: String {
        switch self {
        case .answered(let answer): answer.summary
        case .read(let report):
            "\(report.value.summary) at \(report.position.map { "\($0.rawValue)" } ?? "?"), "
                + (report.claimedStaleness.map { "at most \($0) ns old" } ?? "staleness unknown")
        case .notApplied: "not applied"
        case .unknown: "unknown"
        }
    }
}

extension Answer {
    fileprivate var summary: String {
        "\(outcome.summary) at \(position.rawValue), \(logTime.microseconds) us"
            + (replayed ? ", again" : "")
    }
}

extension ReadValue {
    var summary: String {
        switch self {
        case .level(let level): level?.summary ?? "none"
        case .item(let item, let levels):
            (item.map { "\($0)" } ?? "none") + ", " + levels.map(\.summary).joined(separator: ", ")
        case .location(let location): location.map { "\($0)" } ?? "none"
        case .reservation(let reservation): reservation?.summary ?? "none"
        case .availability(let reports):
            reports.map { "\($0.available) of \($0.sku) (\($0.status))" }.joined(separator: ", ")
        }
    }
}

extension Outcome {
    var summary: String {
        switch self {
        case .version(let version): "version \(version)"
        case .levels(let levels): levels.map(\.summary).joined(separator: ", ")
        case .reservation(let reservation): reservation.summary
        case .refused(let refusal): "refused: \(refusal)"
        case .counted(let applied, let outdated):
            "counted \(applied.map(\.summary)), not \(outdated.map(\.summary))"
        case .sale(let sale): "\(sale)"
        case .transfer(let transfer): "\(transfer)"
        case .offer(let offer): "\(offer)"
        case .store(let agent): "\(agent)"
        case .facts(let receipt): "\(receipt)"
        case .allotments(let epoch, let views): "in epoch \(epoch): \(views)"
        case .done: "done"
        case .erased(let orders): "erased \(orders)"
        case .supplier(let supplier): "supplier \(supplier.id)"
        case .purchaseOrder(let order): "\(order.id) \(order.state)"
        case .batch(let outcomes): outcomes.map(\.summary).joined(separator: "; ")
        }
    }
}

extension LevelView {
    fileprivate var summary: String { "\(sku) at \(location): \(level.summary)" }
}

extension StockLevel {
    var summary: String {
        "\(onHand) on hand, \(reserved) reserved, \(allotted) allotted, version \(version)"
    }
}

extension Reservation {
    var summary: String {
        "\(state) until \(expireTime.microseconds), version \(version), of "
            + lines.map { "\($0.open)/\($0.requested) \($0.sku) at \($0.location)" }
            .joined(separator: ", ")
    }
}

extension Command {
    fileprivate var summary: String {
        switch self {
        case .upsertItem(let command): "item \(command.sku), \(command.state)"
        case .upsertLocation(let command): "location \(command.id), \(command.state)"
        case .receive(let command): "receive \(command.lines.summary)"
        case .adjust(let command): "adjust \(command.lines.summary)"
        case .sell(let command): "sell \(command.lines.summary)"
        case .reserve(let command):
            "reserve \(command.reservation) of \(command.lines.summary)"
                + (command.replaces.map { " instead of \($0)" } ?? "")
        case .extend(let command): "extend \(command.reservation) by \(command.ttl.rawValue) ms"
        case .confirm(let command): "confirm \(command.reservation)"
        case .fulfill(let command): "fulfill \(command.reservation) \(command.lines.summary)"
        case .release(let command): "release \(command.reservation) \(command.lines.summary)"
        default: "\(self)"
        }
    }
}

extension [StockLine] {
    fileprivate var summary: String {
        map { "\($0.quantity) \($0.sku) at \($0.location)" }.joined(separator: ", ")
    }
}
