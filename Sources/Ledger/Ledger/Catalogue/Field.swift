/// A set of the fields of an item, a location or an offer.
package protocol FieldSet: OptionSet where RawValue == UInt8 {
    /// One bit for each field, of which the public `rawValue` has only the first eight.
    var bits: UInt16 { get }
    init(bits: UInt16)
}

/// The defaults for a record with at most eight fields.
extension FieldSet {
    package var bits: UInt16 { UInt16(rawValue) }
    package init(bits: UInt16) { self.init(rawValue: UInt8(bits)) }
}

extension SetOffer.Fields: FieldSet {}

/// A record whose fields can be replaced individually: an item, a location or an offer.
package protocol FieldOwner: Equatable, Sendable {
    associatedtype Mask: FieldSet

    /// The fields in the order in which they are encoded, so a new field must be added last.
    static var fields: [Field<Self>] { get }
}

/// Describes one field of an item, a location or an offer.
///
/// Codecs, masks, JSON, OpenAPI, CSV and tables are all derived from the list of fields. This is a class because
/// iterating over a list of structs would copy all their strings.
package final class Field<Owner: FieldOwner>: Sendable {
    /// A getter and a setter for the field's value.
    ///
    /// A key path would be interpreted at each use, which measurably slows imports.
    package struct Path<Value>: Sendable {
        let get: @Sendable (Owner) -> Value
        let set: @Sendable (inout Owner, Value) -> Void
    }

    /// The type of the field's value, with its accessors.
    package enum Shape: Sendable {
        case text(Path<String>)
        /// A list of barcodes, each of which identifies one item only.
        case codes(Path<[String]>)
        case attributes(Path<[Attribute]>)
        /// Names with values whose order matters, unlike that of attributes.
        case options(Path<[Attribute]>)
        /// A price; an empty currency means that there is no price.
        case price(Path<Money>)
        /// An optional price that overrides the item's price.
        case ownPrice(Path<Money?>)
        case number(Path<Int32>)
        case flag(Path<Bool>)
        /// An enumeration, with the names of its cases in the order of their raw values, which start at 1.
        case choice(Path<UInt8>, [String])
    }

    /// The field's name in the `.proto` files.
    package let name: String
    package let jsonName: String
    /// The field's column heading in import and export files.
    package let column: String
    /// The field's column heading in tables printed for people.
    package let label: String
    package let shape: Shape
    package let about: String
    package let level: FeatureVersion
    let bit: UInt16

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
        bit = mask.bits
    }

    package var mask: Owner.Mask { Owner.Mask(bits: bit) }

    /// Whether the field was added after the first feature version.
    ///
    /// Such a field is encoded, shown and replaced only when it has a value. So records that don't use it keep the
    /// exact bytes that older releases read, and edits from older clients leave it unchanged.
    package var isLater: Bool { level > .first }

    /// Whether this is the title or name, which is required to create an entity.
    package var isRequired: Bool { bit == 1 }

    package func isPresent(in entity: Owner) -> Bool {
        guard isLater else { return true }
        return switch shape {
        case .text(let path): !entity[path].isEmpty
        case .codes(let path): !entity[path].isEmpty
        case .number(let path): entity[path] != 0
        case .options(let path): !entity[path].isEmpty
        default:
            preconditionFailure(
                "a field added after the first feature version must be a text, a list or a number"
            )
        }
    }

    package func differs(_ one: Owner, _ other: Owner) -> Bool {
        var mixed = one
        copy(from: other, to: &mixed)
        return mixed != one
    }

    /// Copies the field from `source` to `target` in its stored form, in which attributes are sorted by name.
    func replace(in target: inout Owner, by source: Owner) {
        guard case .attributes(let path) = shape else { return copy(from: source, to: &target) }
        target[path] = source[path].sortedByName
    }

    package func copy(from source: Owner, to target: inout Owner) {
        switch shape {
        case .text(let path): target[path] = source[path]
        case .codes(let path): target[path] = source[path]
        case .attributes(let path), .options(let path): target[path] = source[path]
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

/// An enumeration whose raw values start at 1, and whose cases are displayed as their names in upper case.
package protocol Choice: CaseIterable, RawRepresentable<UInt8> {
    /// The display names of the cases.
    ///
    /// They are precomputed because reflection is too slow to use for each answer.
    static var words: [String] { get }
}

extension Choice {
    static var namesInCapitals: [String] { allCases.map { "\($0)".uppercased() } }
    package var word: String { Self.words[Int(rawValue) - 1] }

    /// The raw value; setting a number that matches no case has no effect.
    var ordinal: UInt8 {
        get { rawValue }
        set { self = Self(rawValue: newValue) ?? self }
    }
}
