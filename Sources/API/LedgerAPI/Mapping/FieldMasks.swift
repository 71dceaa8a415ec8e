import Ledger
import SwiftProtobuf

/// The set of fields that an edit can name in its `update_mask`.
protocol MaskedFields: FieldSet {
    associatedtype Values: FieldOwner where Values.Mask == Self
}

extension MaskedFields {
    /// Each field with its protobuf name.
    static var names: [(path: String, field: Self)] { Values.fields.map { ($0.name, $0.mask) } }
}

extension UpsertItem.Fields: MaskedFields { typealias Values = Item }
extension UpsertLocation.Fields: MaskedFields { typealias Values = Location }
extension SetOffer.Fields: MaskedFields { typealias Values = Offer }

extension FieldReader {
    /// Parses an `update_mask`; an absent mask gives the empty set, which means all fields.
    ///
    /// A mask that is present but empty is a violation, because its sender probably meant to name a field.
    mutating func mask<Fields: MaskedFields>(_ mask: Google_Protobuf_FieldMask?) -> Fields
    where Fields.Element == Fields {
        guard let mask else { return [] }
        if mask.paths.isEmpty { refuse("update_mask", "must name a field, or be left out") }
        var fields: Fields = []
        for (index, path) in mask.paths.enumerated() {
            if let known = Fields.names.first(where: { $0.path == path }) {
                fields.insert(known.field)
            } else {
                refuse(
                    "update_mask.paths[\(index)]",
                    "must be one of " + Fields.names.map(\.path).joined(separator: ", ")
                )
            }
        }
        return fields
    }
}

extension Google_Protobuf_FieldMask {
    /// Returns nil for the empty set, because an absent mask means all fields.
    init?<Fields: MaskedFields>(_ fields: Fields) where Fields.Element == Fields {
        guard !fields.isEmpty else { return nil }
        self.init(protoPaths: Fields.names.filter { fields.contains($0.field) }.map(\.path))
    }
}
