import Ledger

/// What a row of the catalogue asks for, completed by what is there.
///
/// A row names in `fields` what it says; everything else stays. What is sent has every field as it will
/// be, and names those that change; nothing is sent where none does.
extension EntityEdit {
    /// - Returns: Nil when it is so already.
    func completed(over present: Values?) throws(Rejection) -> Self? {
        let before = present ?? Values(blank: values.identity)
        var next = Self(values: before)
        next.values.version = 0
        for field in Values.fields where names(field) {
            guard field.complete(&next.values, by: values, over: before), present != nil
            else { continue }
            next.include(field)
            if field.isMerged { next.expectedVersion = before.version }
        }
        guard present == nil else { return next.fields.isEmpty ? nil : next }
        for field in Values.fields where field.isRequired && !names(field) {
            throw Rejection(
                .isNew,
                "there is no \(Values.noun) \(values.identity) yet, and a new one needs a \(field.name)"
            )
        }
        next.expectedVersion = 0
        return next
    }
}

extension SetOffer {
    /// - Returns: Nil when the offer is so already.
    func completed(over present: Offer?) -> SetOffer? {
        let before = present ?? Offer(blank: sku, at: location)
        var next = SetOffer(values: before)
        next.values.version = 0
        for field in Offer.fields where names(field) {
            guard field.complete(&next.values, by: values, over: before) else { continue }
            next.fields.insert(field.mask)
            if field.isMerged { next.expectedVersion = before.version }
        }
        return next.fields.isEmpty ? nil : next
    }
}

extension Field {
    /// Its parts are replaced together, so nobody may have changed another one meanwhile.
    fileprivate var isMerged: Bool { if case .attributes = shape { true } else { false } }

    /// Sets what a row says of it; false when that changes nothing.
    fileprivate func complete(_ next: inout Owner, by row: Owner, over before: Owner) -> Bool {
        if case .attributes(let path) = shape {
            next[path] = before[path].merged(with: row[path])
        } else {
            copy(from: row, to: &next)
        }
        return differs(next, before)
    }
}

extension [Attribute] {
    /// These with others set or, where they have no value, taken away; by name, as the ledger keeps them.
    fileprivate func merged(with others: [Attribute]) -> [Attribute] {
        guard !others.isEmpty else { return self }
        let named = Set(others.map(\.name))
        // The same word in other capitals is the same property, lest there be two of them.
        let old = filter { !named.contains($0.name) }.map { ($0.name, $0.name.lowercased()) }
        var all = self
        for other in others {
            let name = old.first { $0.1 == other.name.lowercased() }?.0 ?? other.name
            all.removeAll { $0.name == name }
            if !other.value.isEmpty { all.append(Attribute(name: name, value: other.value)) }
        }
        return all.sortedByName
    }
}
