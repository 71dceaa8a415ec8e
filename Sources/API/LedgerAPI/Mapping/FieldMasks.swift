import Ledger
import SwiftProtobuf

/// The fields that an edit may replace alone.
protocol MaskedFields: OptionSet {
    associatedtype Values: FieldOwner where Values.Mask == Self
}

extension MaskedFields {
    /// By the messages' names.
    static var names: [(path: String, field: Self)] { Values.fields.map { ($0.name, $0.mask) } }
}

extension UpsertItem.Fields: MaskedFields { typealias Values = Item }
extension UpsertLocation.Fields: MaskedFields { typealias Values = Location }
extension SetOffer.Fields: MaskedFields { typealias Values = Offer }

extension FieldReader {
    /// The fields that a mask names; none when it is left out, which stands for all of them.
    ///
    /// A mask that is there and empty is refused: whoever sends one wanted to name something.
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
    /// Nil for no fields, which stand for all of them.
    init?<Fields: MaskedFields>(_ fields: Fields) where Fields.Element == Fields {
        guard !fields.isEmpty else { return nil }
        self.init(protoPaths: Fields.names.filter { fields.contains($0.field) }.map(\.path))
    }
}
