package import Ledger
package import SwiftProtobuf

/// The field that all requests of the PurchasingService have.
package protocol PurchasingRequest: Message, Sendable {
    var page: ProtoPurchasingPage { get set }
}

/// The fields that all responses of the PurchasingService have.
package protocol PurchasingResponse: Message, Sendable {
    var nextPageToken: String { get set }
    var stamp: ProtoReadStamp { get set }
}

extension ProtoListSuppliersRequest: PurchasingRequest {}
extension ProtoListSupplierItemsRequest: PurchasingRequest {}
extension ProtoListPurchaseOrdersRequest: PurchasingRequest {}
extension ProtoListInvoicesRequest: PurchasingRequest {}
extension ProtoListReorderPointsRequest: PurchasingRequest {}
extension ProtoListSuppliersResponse: PurchasingResponse {}
extension ProtoListSupplierItemsResponse: PurchasingResponse {}
extension ProtoListPurchaseOrdersResponse: PurchasingResponse {}
extension ProtoListInvoicesResponse: PurchasingResponse {}
extension ProtoListReorderPointsResponse: PurchasingResponse {}

extension PurchaseOrderFilter {
    package var proto: ProtoListPurchaseOrdersRequest.Filter {
        switch self {
        case .open: .open
        case .draft: .draft
        case .expected: .expected
        case .closed: .closed
        case .all: .all
        }
    }

    /// Returns nil for a value that this release doesn't know.
    package init?(_ proto: ProtoListPurchaseOrdersRequest.Filter) {
        let wanted = proto == .unspecified ? .open : proto
        guard let filter = Self.allCases.first(where: { $0.proto == wanted }) else { return nil }
        self = filter
    }
}

extension ProtoListedItem {
    fileprivate init(title: String, _ measure: Measure) {
        self.init()
        self.title = title
        unit = measure.unit
        decimals = UInt32(measure.decimals)
    }

    fileprivate var listedMeasure: Measure { Measure(sentUnit: unit, decimals: decimals) }
}

extension ProtoListSupplierItemsResponse.Row {
    package init(_ row: ListedSupplierItem) {
        self.init()
        supplierID = row.supplier.text
        currency = row.currency
        item = ProtoSupplierItem(row.item)
        about = ProtoListedItem(title: row.title, row.measure)
    }
}

extension ListedSupplierItem {
    /// Returns nil if an identifier is invalid.
    package init?(_ row: ProtoListSupplierItemsResponse.Row) {
        guard let supplier = SupplierID(row.supplierID), let sku = SKU(row.item.sku) else {
            return nil
        }
        self.init(
            supplier: supplier,
            currency: row.currency,
            item: SupplierItem(row.item, sku: sku),
            title: row.about.title,
            measure: row.about.listedMeasure
        )
    }
}

extension ProtoListReorderPointsResponse.Row {
    package init(_ row: ListedReorderPoint) {
        self.init()
        point = ProtoReorderPoint(row.point)
        about = ProtoListedItem(title: row.title, row.measure)
    }
}

extension ListedReorderPoint {
    /// Returns nil if an identifier is invalid.
    package init?(_ row: ProtoListReorderPointsResponse.Row) {
        guard let point = ReorderPoint(row.point) else { return nil }
        self.init(point: point, title: row.about.title, measure: row.about.listedMeasure)
    }
}
