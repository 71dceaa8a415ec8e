/// What has fields that can be replaced one by one: an item, a location, an offer.
package protocol FieldOwner: Equatable, Sendable {
    associatedtype Mask: OptionSet where Mask.RawValue == UInt8

    /// In the order of their bytes: a new one comes last.
    static var fields: [Field<Self>] { get }
}

/// One field of an item, a location or an offer: codecs, masks, JSON, OpenAPI, CSV and tables follow from the list of them.
///
/// A class, since each walk over the list would copy all its texts.
package final class Field<Owner: FieldOwner>: Sendable {
    /// Where a value is in its owner; a key path would be interpreted at each use, which imports feel.
    package struct Path<Value>: Sendable {
        let get: @Sendable (Owner) -> Value
        let set: @Sendable (inout Owner, Value) -> Void
    }

    /// What it holds, and where.
    package enum Shape: Sendable {
        case text(Path<String>)
        /// Further names by which an item is found, and which no other has.
        case codes(Path<[String]>)
        case attributes(Path<[Attribute]>)
        /// There is none where the currency is empty.
        case price(Path<Money>)
        /// Instead of another's; without it that one holds.
        case ownPrice(Path<Money?>)
        case number(Path<Int32>)
        case flag(Path<Bool>)
        /// The words of the cases 1, 2, …
        case choice(Path<UInt8>, [String])
    }

    /// As in the `.proto` files.
    package let name: String
    package let jsonName: String
    /// Its column in files.
    package let column: String
    /// Its column for people.
    package let label: String
    package let shape: Shape
    package let about: String
    package let level: FeatureVersion
    let bit: UInt8

    init(
        _ name: String,
        _ mask: Owner.Mask,
        _ shape: Shape,
        _ about: String,
        since level: FeatureVersion = .first,
        column: String? = nil,
        label: String? = nil
    ) {
        let words = name.split(separator: "_")
        self.name = name
        jsonName = words.dropFirst().reduce(String(words[0])) {
            $0 + $1.prefix(1).uppercased() + $1.dropFirst()
        }
        self.column = column ?? name
        self.label = label ?? name
        self.shape = shape
        self.about = about
        self.level = level
        bit = mask.rawValue
    }

    package var mask: Owner.Mask { Owner.Mask(rawValue: bit) }

    /// Added after the first release: it is written, shown and replaced only where it has a value, so that what
    /// doesn't use it is to the byte what earlier programs read, and their edits leave it alone.
    package var isLater: Bool { level > .first }

    /// What people call the thing: nothing is new without it.
    package var isRequired: Bool { bit == 1 }

    package func isPresent(in entity: Owner) -> Bool {
        guard isLater else { return true }
        return switch shape {
        case .text(let path): !entity[path].isEmpty
        case .codes(let path): !entity[path].isEmpty
        case .number(let path): entity[path] != 0
        default: preconditionFailure("later fields are texts, codes or numbers")
        }
    }

    package func differs(_ one: Owner, _ other: Owner) -> Bool {
        var mixed = one
        copy(from: other, to: &mixed)
        return mixed != one
    }

    /// Copies it in the form in which the ledger keeps it.
    func replace(in target: inout Owner, by source: Owner) {
        guard case .attributes(let path) = shape else { return copy(from: source, to: &target) }
        target[path] = source[path].sortedByName
    }

    package func copy(from source: Owner, to target: inout Owner) {
        switch shape {
        case .text(let path): target[path] = source[path]
        case .codes(let path): target[path] = source[path]
        case .attributes(let path): target[path] = source[path]
        case .price(let path): target[path] = source[path]
        case .ownPrice(let path): target[path] = source[path]
        case .number(let path): target[path] = source[path]
        case .flag(let path): target[path] = source[path]
        case .choice(let path, _): target[path] = source[path]
        }
    }
}

extension FieldOwner {
    package var presentFields: [Field<Self>] { Self.fields.filter { $0.isPresent(in: self) } }

    package subscript<Value>(path: Field<Self>.Path<Value>) -> Value {
        get { path.get(self) }
        set { path.set(&self, newValue) }
    }
}

/// An enumeration whose cases count from 1, and are shown by their names in capitals.
package protocol Choice: CaseIterable, RawRepresentable<UInt8> {
    /// Stored, since reflection is too slow for each answer.
    static var words: [String] { get }
}

extension Choice {
    static var namesInCapitals: [String] { allCases.map { "\($0)".uppercased() } }
    package var word: String { Self.words[Int(rawValue) - 1] }

    /// A number that is no case changes nothing.
    var ordinal: UInt8 {
        get { rawValue }
        set { self = Self(rawValue: newValue) ?? self }
    }
}
