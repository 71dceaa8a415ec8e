import Ledger

/// Replaces the number in an unchecked return's fact by the id of its sale or order, before the fact is first sent.
///
/// A paper receipt has only a number, which an offline agent can't resolve if another store issued it, and the ledger's
/// rules match a return only by id. Changing such a fact can't fork the chain: its mark is committed with it, no fact
/// from there on is sent while the mark exists, and the mark is deleted in the commit that changes the fact.
extension AgentCore {
    /// How often finding a number may fail before its fact is sent unchanged, so that it can't block the outbox.
    private static var findAttemptsMax: Int { 5 }

    /// Marks the last fact as a return whose origin may be a number.
    mutating func markUnresolved(_ number: Reference) {
        staged.set(.name(number.text), AgentKey(.unresolvedReturn, number: head.sequence))
        unresolved.append(UnresolvedReturn(sequence: head.sequence, number: number))
    }

    mutating func loadUnresolved() throws(Rows.Failure) {
        unresolved = try staged.records(.unresolvedReturn, after: nil, limit: .max).compactMap {
            guard case .name(let number) = $0.record, let sequence = UInt64($0.name) else {
                return nil
            }
            return UnresolvedReturn(sequence: sequence, number: Reference(unchecked: number))
        }
    }

    /// The sequence of the last fact that may be sent.
    var sendableThrough: UInt64 { unresolved.first.map { $0.sequence - 1 } ?? head.sequence }

    /// Looks up the next numbers, or changes the facts once all lookups have ended.
    mutating func pumpUnresolved() throws(Rows.Failure) {
        guard !unresolved.isEmpty else { return }
        let next = unresolved.lazy.filter { !$0.isDone }.prefix(settings.submissionsMax)
        guard !next.isEmpty else { return try rewriteUnresolved() }
        for one in next where !link.has({ $0 == .resolve(one.sequence) }) {
            call(.resolve(one.sequence), .find(one.number))
        }
    }

    mutating func take(_ answer: ClusterAnswer, resolving sequence: UInt64) throws(Rows.Failure) {
        guard let index = unresolved.firstIndex(where: { $0.sequence == sequence }) else { return }
        switch answer {
        case .found(let document):
            unresolved[index].origin = document.flatMap { FoundBasket($0)?.origin }
        case .declined, .ambiguous: break
        default:
            unresolved[index].failures += 1
            if unresolved[index].failures < Self.findAttemptsMax { return try fail() }
        }
        unresolved[index].isDone = true
        link.progressAt = clock.steady
    }

    /// Changes all marked facts in one commit, so that the rest of the chain is hashed again only once.
    private mutating func rewriteUnresolved() throws(Rows.Failure) {
        var first: OutboxRow?
        for one in unresolved {
            staged.set(nil, AgentKey(.unresolvedReturn, number: one.sequence))
            // An earlier release, which ignores the marks, may have sent the fact.
            guard one.sequence > head.acknowledged, let origin = one.origin,
                var row = try staged.fact(one.sequence),
                var fact = codec.decode(row.fact, at: head.location),
                case .returnGoods(var goods) = fact.command, goods.origin != origin
            else { continue }
            goods.origin = origin
            fact.command = .returnGoods(goods)
            row.fact = codec.encode(fact, occurredAt: row.claimedTime)
            staged.append(row)
            first = first ?? row
        }
        unresolved = []
        guard let first else { return }
        try relink(after: first.sequence - 1, first.previous)
        try reloadOutbox()
    }
}

/// An unsent return whose origin may be the number of another store's receipt or of an order.
struct UnresolvedReturn: Sendable {
    let sequence: UInt64
    let number: Reference
    /// The sale or order that the ledger has found.
    var origin: ReturnGoods.Origin?
    var isDone = false
    var failures = 0
}
