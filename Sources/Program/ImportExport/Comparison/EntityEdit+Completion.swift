import Ledger

/// Merges an imported catalogue row with the entity's current values.
///
/// A row lists the fields that it sets in `fields`, and all others stay unchanged. The resulting edit has the final
/// value of every field, and lists only the fields that change.
extension EntityEdit {
    /// Returns the edit to send for this row, or nil if it changes nothing.
    ///
    /// Throws if a new entity lacks a required field.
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
                "\(Values.noun) \(values.identity) doesn't exist yet, and a new one needs a \(field.name)"
            )
        }
        next.expectedVersion = 0
        return next
    }
}

extension SetOffer {
    /// Returns the edit to send for this row, or nil if it doesn't change the offer.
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
    /// Whether the import merges this field with its current value.
    ///
    /// Such an edit must check the version, or it could overwrite a concurrent change.
    fileprivate var isMerged: Bool { if case .attributes = shape { true } else { false } }

    /// Copies or merges the row's value of this field into `next`, and returns whether it differs from `before`.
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
    /// Returns these attributes with `others` applied, sorted by name as in the ledger.
    ///
    /// An empty value removes an attribute.
    fileprivate func merged(with others: [Attribute]) -> [Attribute] {
        guard !others.isEmpty else { return self }
        let named = Set(others.map(\.name))
        // Match names case-insensitively, so that an import doesn't create a second spelling of a property.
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
