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
