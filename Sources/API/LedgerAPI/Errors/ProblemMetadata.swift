import Ledger

/// Reads typed values from the strings in `Problem.metadata`, and throws if one is missing or invalid.
struct ProblemMetadata {
    struct Missing: Error {}

    let values: [String: String]

    func id<ID: ClientIdentifier>(_ name: String) throws(Missing) -> ID {
        try require(values[name].flatMap { ID($0) })
    }

    func value<Value: LosslessStringConvertible>(_ name: String) throws(Missing) -> Value {
        try require(values[name].flatMap { Value($0) })
    }

    func word<Case: NamedByWord>(_ name: String) throws(Missing) -> Case {
        try require(values[name].flatMap { Case(word: $0) })
    }

    /// The unit and the decimal places of a limit.
    var measure: Measure {
        Measure(unit: values["unit"] ?? "", decimals: (try? value("decimals")) ?? 0)
    }

    func remaining() throws(Missing) -> Money {
        try Money(amount: value(MetadataName.remaining), currency: value(MetadataName.currency))
    }

    func owner() throws(Missing) -> Owner {
        try Owner(kind: word(MetadataName.ownerKind), reference: id(MetadataName.ownerReference))
    }

    func mark() throws(Missing) -> FactMark {
        try FactMark(
            location: id(MetadataName.location),
            epoch: value(MetadataName.epoch),
            sequence: value(MetadataName.sequence)
        )
    }

    func require<Value>(_ value: Value?) throws(Missing) -> Value {
        guard let value else { throw Missing() }
        return value
    }
}
