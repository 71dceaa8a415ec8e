import LedgerAPI

/// How each gRPC method treats measured items; a test fails if a method is missing here.
enum MeasuredMethods {
    enum Rule {
        /// A release up to 0.2.0 has the method, so its callers see and move measured items only if they opt in.
        case optIn
        /// The method came after measured items, so every caller gets them, with their units.
        case new
        /// The method has no quantities of items, or passes them on as opaque bytes.
        case unaffected
    }

    /// Returns whether callers of a method get measured items without opting in.
    static func isNew(_ path: String) -> Bool { rules[path] == .new }

    static let rules: [String: Rule] = {
        let methods: [(service: String, rule: Rule, names: String)] = [
            (
                "LedgerService", .optIn,
                """
                UpsertItem UpsertLocation Receive Adjust Sell Reserve Extend Confirm Fulfill Release MarkUnavailable \
                WriteOff SetStockPolicy Return Count CreateTransfer ShipTransfer ReceiveTransfer CancelTransfer \
                SetOffer AtomicBatch Batch Session
                """
            ),
            (
                "LedgerService", .new,
                "MarkPaid SetSupplier CreatePurchaseOrder UpdatePurchaseOrder ReceivePurchase BookInvoice SetReorderPoints"
            ),
            (
                "PurchasingService", .new,
                "ListSuppliers ListSupplierItems ListPurchaseOrders ListInvoices ListReorderPoints"
            ),
            (
                "StockService", .optIn,
                "GetItem BatchGetItems GetStockLevel GetAvailability GetReservation GetSale GetTransfer GetOffer"
            ),
            ("LedgerService", .new, "SetOpeningCost"),
            ("CostService", .new, "GetStockValue GetCosts"),
            ("StockService", .unaffected, "GetLocation"),
            ("ReorderService", .new, "ListSuggestions GetMinimums"),
            ("MeasureService", .new, "GetMeasures"),
            ("BookService", .optIn, "ListHistory GetStockAsOf SearchItems ListTable WatchChanges"),
            ("BookService", .unaffected, "Verify Backup ReadVolume SetRetention GetRetention"),
            ("OrderService", .new, "FindSale BookPaidOrder ExportCustomer"),
            (
                "OrderService", .unaffected,
                "SetOrderPolicy GetOrderPolicy EraseCustomer EraseRecipients"
            ),
            (
                "StoreService", .optIn,
                """
                SubmitFacts GrantAllotment RecallAllotment RevokeAllotment ResolveConflict ReplayFact ListConflicts \
                ListAllotments ListStoreRows
                """
            ),
            ("StoreService", .unaffected, "RegisterStore ListStores ListQuarantined"),
            ("AccessService", .unaffected, "SetAccess ListAccess ListStoreAccess"),
            (
                "ClusterService", .unaffected,
                "GetStatus GetDigest AddMember RemoveMember ReplaceMember PromoteMember DemoteMember TransferLeadership"
            ),
        ]
        return Dictionary(
            uniqueKeysWithValues: methods.flatMap { service, rule, names in
                names.split(separator: " ").map { ("/estoque.v1.\(service)/\($0)", rule) }
            }
        )
    }()
}
