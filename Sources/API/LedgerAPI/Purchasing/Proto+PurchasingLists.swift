package import Ledger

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
