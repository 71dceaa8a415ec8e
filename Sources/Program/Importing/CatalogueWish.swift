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
            field.copy(from: values, to: &next.values)
            if case .attributes(let path) = field.shape {
                next.values[path] = before[path].merged(
                    with: values[path]
                )
            }
            guard present != nil, field.differs(next.values, before) else { continue }
            next.include(field)
            // They are replaced together, so nobody may have changed another one meanwhile.
            if case .attributes = field.shape { next.expectedVersion = before.version }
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
        var next = self
        next.attributes = (present?.attributes ?? []).merged(with: attributes)
        if !fields.contains(.price) { next.price = present?.price }
        next.fields = []
        if next.price != present?.price { next.fields.insert(.price) }
        if next.attributes != present?.attributes ?? [] {
            next.fields.insert(.attributes)
            next.expectedVersion = present?.version ?? 0
        }
        return next.fields.isEmpty ? nil : next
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
