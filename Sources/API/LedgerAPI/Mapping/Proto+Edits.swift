import Ledger
import SwiftProtobuf

/// Converts the edit of an item; the conversion of the item's plain fields is generated.
extension ProtoUpsertItemRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> UpsertItem {
        let fields: UpsertItem.Fields = reader.mask(hasUpdateMask ? updateMask : nil)
        var item = Item(self, &reader, at: "")
        if !unit.isEmpty, let known = Measure.unit(named: unit) { item.unit = known }
        if fields.isEmpty || fields.contains(.state) {
            item.state = reader.choice(state.rawValue, "state", else: .active)
        }
        var edit = UpsertItem(values: item)
        edit.fields = fields
        edit.addsCodes = addCodes
        edit.expectedVersion = hasExpectedVersion ? expectedVersion : nil
        return edit
    }

    init(_ command: UpsertItem) {
        self.init(command.values)
        state = .init(matching: command.values.state)
        addCodes = command.addsCodes
        if let version = command.expectedVersion { expectedVersion = version }
        if let mask = Google_Protobuf_FieldMask(command.fields) { updateMask = mask }
    }
}

/// Converts the edit of a location; the conversion of the location's plain fields is generated.
extension ProtoUpsertLocationRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> UpsertLocation {
        let fields: UpsertLocation.Fields = reader.mask(hasUpdateMask ? updateMask : nil)
        var location = Location(self, &reader, at: "")
        if fields.isEmpty || fields.contains(.kind) {
            location.kind = reader.choice(kind.rawValue, "kind", else: .store)
        }
        if fields.isEmpty || fields.contains(.state) {
            location.state = reader.choice(state.rawValue, "state", else: .active)
        }
        var edit = UpsertLocation(values: location)
        edit.fields = fields
        edit.defaultTimeZone = defaultTimeZone
        edit.expectedVersion = hasExpectedVersion ? expectedVersion : nil
        return edit
    }

    init(_ command: UpsertLocation) {
        self.init(command.values)
        kind = .init(matching: command.values.kind)
        state = .init(matching: command.values.state)
        defaultTimeZone = command.defaultTimeZone
        if let version = command.expectedVersion { expectedVersion = version }
        if let mask = Google_Protobuf_FieldMask(command.fields) { updateMask = mask }
    }
}
