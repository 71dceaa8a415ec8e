package import Ledger
import SwiftProtobuf

/// The fields that `ProtoLocation` and `ProtoUpsertLocationRequest` share.
private protocol LocationMessage {
    var locationID: String { get set }
    var name: String { get set }
    var kind: ProtoLocation.Kind { get set }
    var priority: Int32 { get set }
    var sellsOnline: Bool { get set }
    var quantityBound: Int32 { get set }
    var state: ProtoLocation.State { get set }
    var address: String { get set }
    var coordinates: String { get set }
    var timeZone: String { get set }
    var openingHours: String { get set }
    var scaleLabels: String { get set }
    var taxID: String { get set }
}

extension LocationMessage {
    fileprivate mutating func take(_ location: Location) {
        locationID = location.id.text
        name = location.name
        kind = .init(matching: location.kind)
        priority = location.priority
        sellsOnline = location.sellsOnline
        quantityBound = location.quantityBound
        state = .init(matching: location.state)
        address = location.address
        coordinates = location.coordinates
        timeZone = location.timeZone
        openingHours = location.openingHours
        scaleLabels = location.scaleLabels
        taxID = location.taxId
    }

    /// Parses the location; its kind and state are required only if `fields` includes them.
    fileprivate func location(
        _ reader: inout FieldReader,
        needing fields: UpsertLocation.Fields = .all
    ) -> Location {
        var location = Location(blank: reader.identifier(locationID, "location_id"))
        location.name = name
        location.priority = priority
        location.sellsOnline = sellsOnline
        location.quantityBound = quantityBound
        location.address = address
        location.coordinates = coordinates
        location.timeZone = timeZone
        location.openingHours = openingHours
        location.scaleLabels = scaleLabels
        location.taxId = taxID
        if fields.contains(.kind) {
            location.kind = reader.choice(kind.rawValue, "kind", else: .store)
        }
        if fields.contains(.state) {
            location.state = reader.choice(state.rawValue, "state", else: .active)
        }
        return location
    }
}

extension ProtoLocation: LocationMessage {
    package init(_ location: Location) {
        self.init()
        take(location)
        version = location.version
    }
}

extension Location {
    package init?(_ proto: ProtoLocation) {
        var reader = FieldReader()
        self = proto.location(&reader)
        version = proto.version
        guard reader.isClean else { return nil }
    }
}

extension ProtoUpsertLocationRequest: LocationMessage, CommandMessage {
    func payload(_ reader: inout FieldReader) -> UpsertLocation {
        let fields: UpsertLocation.Fields = reader.mask(hasUpdateMask ? updateMask : nil)
        var edit = UpsertLocation(
            values: location(&reader, needing: fields.isEmpty ? .all : fields)
        )
        edit.fields = fields
        edit.defaultTimeZone = defaultTimeZone
        edit.expectedVersion = hasExpectedVersion ? expectedVersion : nil
        return edit
    }

    init(_ command: UpsertLocation) {
        self.init()
        take(command.values)
        defaultTimeZone = command.defaultTimeZone
        if let version = command.expectedVersion { expectedVersion = version }
        if let mask = Google_Protobuf_FieldMask(command.fields) { updateMask = mask }
    }
}
