import Ledger

/// Names the subject of a catalogue edit: an item, a location, or an offer if both are set.
package struct EditedName {
    package var sku: String
    package var location: String

    package init(sku: String = "", location: String = "") {
        self.sku = sku
        self.location = location
    }
}

extension Item {
    package var editedName: EditedName { EditedName(sku: firstSKU.text) }
}

extension Location {
    package var editedName: EditedName { EditedName(location: id.text) }
}

extension Offer {
    package var editedName: EditedName { EditedName(sku: sku.text, location: location.text) }
}

extension JournalRow {
    /// The item, location or offer of which this row created a new version, if any.
    package var edited: EditedName? {
        switch kind.effect {
        case .setsItem: refusal == nil ? document.map { EditedName(sku: $0.text) } : nil
        case .setsLocation: refusal == nil ? document.map { EditedName(location: $0.text) } : nil
        case .setsOffer: offer?.editedName
        case .makesDocument, .changesSale, .changesTransfer, .other: nil
        }
    }
}
