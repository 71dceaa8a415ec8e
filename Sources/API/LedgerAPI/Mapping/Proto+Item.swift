package import Ledger
import SwiftProtobuf

/// The fields that `ProtoItem` and `ProtoUpsertItemRequest` share.
private protocol ItemMessage {
    var sku: String { get set }
    var title: String { get set }
    var attributes: [String: String] { get set }
    var price: Int64 { get set }
    var currency: String { get set }
    var barcodes: [String] { get set }
    var image: String { get set }
    var cases: [String] { get set }
    var unit: String { get set }
    var decimals: Int32 { get set }
    var tolerance: Int32 { get set }
    var product: String { get set }
    var productTitle: String { get set }
    var options: [ProtoItemOption] { get set }
    var scaleCode: String { get set }
    var state: ProtoItem.State { get set }
}

extension ItemMessage {
    fileprivate mutating func take(_ item: Item) {
        sku = item.sku.text
        title = item.title
        attributes = [String: String](attributes: item.attributes)
        price = item.price
        currency = item.currency
        state = .init(matching: item.state)
        guard item.mayHaveLaterFields else { return }
        barcodes = item.barcodes
        image = item.image
        cases = item.cases
        unit = item.unit
        decimals = item.decimals
        tolerance = item.tolerance
        product = item.product
        productTitle = item.productTitle
        scaleCode = item.scaleCode
        options = item.options.map { option in
            .with { ($0.name, $0.value) = (option.name, option.value) }
        }
    }

    /// Parses the item; its state is required only if `fields` includes it.
    fileprivate func item(
        _ reader: inout FieldReader,
        needing fields: UpsertItem.Fields = .all
    ) -> Item {
        var item = Item(blank: reader.identifier(sku, "sku"))
        item.title = title
        item.attributes = [Attribute](map: attributes)
        item.price = price
        item.currency = currency
        item.barcodes = barcodes
        item.image = image
        item.cases = cases
        item.unit = unit.isEmpty ? "" : Measure.unit(named: unit) ?? unit
        item.decimals = decimals
        item.tolerance = tolerance
        item.product = product
        item.productTitle = productTitle
        item.scaleCode = scaleCode
        item.options = options.map { Attribute(name: $0.name, value: $0.value) }
        if fields.contains(.state) {
            item.state = reader.choice(state.rawValue, "state", else: .active)
        }
        return item
    }
}

extension ProtoItem: ItemMessage {
    package init(_ item: Item) {
        self.init()
        take(item)
        version = item.version
    }
}

extension Item {
    package init?(_ proto: ProtoItem) {
        var reader = FieldReader()
        self = proto.item(&reader)
        version = proto.version
        guard reader.isClean else { return nil }
    }
}

extension ProtoUpsertItemRequest: ItemMessage, CommandMessage {
    func payload(_ reader: inout FieldReader) -> UpsertItem {
        let fields: UpsertItem.Fields = reader.mask(hasUpdateMask ? updateMask : nil)
        var edit = UpsertItem(values: item(&reader, needing: fields.isEmpty ? .all : fields))
        edit.fields = fields
        edit.addsCodes = addCodes
        edit.expectedVersion = hasExpectedVersion ? expectedVersion : nil
        return edit
    }

    init(_ command: UpsertItem) {
        self.init()
        take(command.values)
        addCodes = command.addsCodes
        if let version = command.expectedVersion { expectedVersion = version }
        if let mask = Google_Protobuf_FieldMask(command.fields) { updateMask = mask }
    }
}
