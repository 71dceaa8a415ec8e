import LedgerAPI
import SwiftProtobuf
import Testing

@Suite struct DescriptorTests {
    let files: [Google_Protobuf_FileDescriptorProto]

    init() throws {
        files = try Google_Protobuf_FileDescriptorSet(
            serializedBytes: Descriptors.fileDescriptorSet
        ).file
    }

    @Test(arguments: [
        (
            "estoque.v1.LedgerService",
            [
                "UpsertItem", "UpsertLocation", "Receive", "Adjust", "Sell", "Reserve", "Extend",
                "Confirm", "Fulfill", "Release", "MarkPaid", "MoveOrder", "ReportMissing",
                "MarkUnavailable", "WriteOff",
                "SetStockPolicy", "SetOpeningCost",
                "Return", "Count", "CreateTransfer", "ShipTransfer", "ReceiveTransfer",
                "CancelTransfer", "SetOffer", "SetSupplier", "CreatePurchaseOrder",
                "UpdatePurchaseOrder", "ReceivePurchase", "BookInvoice", "SetReorderPoints",
                "RefundOrder", "WaiveBalance", "TakeBackPayment", "ReverseDelivery", "CorrectCost",
                "TakeBackInvoice",
                "RenameItem", "ChangeUnit",
                "AtomicBatch", "Batch", "Session",
            ]
        ),
        (
            "estoque.v1.StockService",
            [
                "GetItem", "BatchGetItems", "GetLocation", "GetStockLevel", "BatchGetStockLevels",
                "GetAvailability",
                "GetOnlineStock", "GetReservation", "GetSale", "GetTransfer", "GetOffer",
            ]
        ),
        (
            "estoque.v1.BookService",
            [
                "ListHistory", "GetStockAsOf", "SearchItems", "ListTable", "WatchChanges",
                "Verify", "Backup", "ReadVolume", "SetRetention", "GetRetention", "SetSettings",
                "GetSettings",
            ]
        ),
        (
            "estoque.v1.ClusterService",
            [
                "GetStatus", "GetDigest", "AddMember", "RemoveMember", "ReplaceMember",
                "PromoteMember", "DemoteMember", "TransferLeadership",
            ]
        ),
        (
            "estoque.v1.StoreService",
            [
                "RegisterStore", "SubmitFacts", "GrantAllotment", "RecallAllotment",
                "RevokeAllotment", "ResolveConflict", "ReplayFact", "ListStores",
                "ListConflicts", "ListQuarantined", "ListAllotments", "ListStoreRows",
            ]
        ),
        ("estoque.v1.CostService", ["GetStockValue", "GetCosts"]),
        (
            "estoque.v1.OrderService",
            [
                "FindSale", "SearchOrders", "BookPaidOrder", "DecideOrder", "SetOrderPolicy",
                "GetOrderPolicy",
                "ExportCustomer", "EraseCustomer", "EraseRecipients",
            ]
        ),
        (
            "estoque.v1.PurchasingService",
            [
                "ListSuppliers", "ListSupplierItems", "ListPurchaseOrders", "ListInvoices",
                "ListReorderPoints",
            ]
        ),
        ("estoque.v1.ReorderService", ["ListSuggestions", "GetMinimums"]),
        ("estoque.v1.CountService", ["GetCountLists"]),
        ("grpc.health.v1.Health", ["Check", "Watch"]),
        ("grpc.reflection.v1.ServerReflection", ["ServerReflectionInfo"]),
        ("grpc.reflection.v1alpha.ServerReflection", ["ServerReflectionInfo"]),
    ])
    func `the reflection descriptors list every service with its methods`(
        service: String,
        methods: [String]
    ) throws {
        let found = files.lazy.flatMap { file in
            file.service.map { (name: "\(file.package).\($0.name)", service: $0) }
        }.first { $0.name == service }
        #expect(try #require(found).service.method.map(\.name) == methods)
    }

    @Test func `each descriptor file follows the files that it imports`() {
        var seen: Set<String> = []
        for file in files {
            for dependency in file.dependency {
                #expect(seen.contains(dependency), "\(file.name) imports \(dependency)")
            }
            seen.insert(file.name)
        }
        #expect(seen.contains("estoque/v1/ledger.proto"))
    }
}
