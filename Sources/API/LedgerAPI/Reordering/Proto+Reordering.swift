import Ledger

extension ServicePath {
    package static let listSuggestions = "/estoque.v1.ReorderService/ListSuggestions"
    package static let getMinimums = "/estoque.v1.ReorderService/GetMinimums"
}

extension ProtoReorderSuggestion {
    package init(_ suggestion: ReorderSuggestion) {
        func bounds(_ bounds: ReorderSuggestion.Bounds) -> Bounds {
            var proto = Bounds()
            (proto.minimum, proto.maximum) = (bounds.minimum, bounds.maximum)
            return proto
        }
        self.init()
        sku = suggestion.sku.text
        title = suggestion.title
        unit = suggestion.measure.unit
        decimals = UInt32(clamping: suggestion.measure.decimals)
        locationID = suggestion.location.text
        sellable = suggestion.sellable
        incoming = suggestion.incoming
        drafted = suggestion.drafted
        if let value = suggestion.stored { stored = bounds(value) }
        if let value = suggestion.suggested { suggested = bounds(value) }
        sold = suggestion.sold
        daysInStock = suggestion.daysInStock
        leadDays = suggestion.leadDays
        transfers = suggestion.transfers.map { transfer in
            var proto = Transfer()
            (proto.fromLocationID, proto.quantity) = (transfer.from.text, transfer.quantity)
            return proto
        }
        purchase = suggestion.purchase
        supplierID = suggestion.supplier?.text ?? ""
        packSize = suggestion.packSize
        reason = suggestion.reason
    }
}

extension ReorderSuggestion {
    /// Returns nil if the message is invalid.
    package init?(_ proto: ProtoReorderSuggestion) {
        let transfers = proto.transfers.compactMap { transfer in
            LocationID(transfer.fromLocationID).map {
                Transfer(from: $0, quantity: transfer.quantity)
            }
        }
        guard let sku = SKU(proto.sku), let location = LocationID(proto.locationID),
            transfers.count == proto.transfers.count, proto.decimals <= Measure.decimalsMax
        else { return nil }
        let measure = Measure(unit: proto.unit, decimals: Int(proto.decimals))
        self.init(sku: sku, title: proto.title, measure: measure, location: location)
        sellable = proto.sellable
        incoming = proto.incoming
        drafted = proto.drafted
        if proto.hasStored {
            stored = Bounds(minimum: proto.stored.minimum, maximum: proto.stored.maximum)
        }
        if proto.hasSuggested {
            suggested = Bounds(minimum: proto.suggested.minimum, maximum: proto.suggested.maximum)
        }
        sold = proto.sold
        daysInStock = proto.daysInStock
        leadDays = proto.leadDays
        self.transfers = transfers
        purchase = proto.purchase
        supplier = SupplierID(proto.supplierID)
        packSize = proto.packSize
        reason = proto.reason
    }
}

extension ProtoListSuggestionsRequest.Filter {
    package init(_ filter: ReorderSuggestion.Filter) {
        switch filter {
        case .needed: self = .needed
        case .changed: self = .changed
        case .all: self = .all
        }
    }
}
