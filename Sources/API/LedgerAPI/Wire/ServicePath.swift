/// The paths of the services' methods.
package enum ServicePath {
    package static let batch = ledger("Batch")
    package static let session = ledger("Session")
    package static let getItem = stock("GetItem")
    package static let batchGetItems = stock("BatchGetItems")
    package static let getLocation = stock("GetLocation")
    package static let getStockLevel = stock("GetStockLevel")
    package static let getAvailability = stock("GetAvailability")
    package static let getReservation = stock("GetReservation")
    package static let getSale = stock("GetSale")
    package static let getTransfer = stock("GetTransfer")
    package static let getOffer = stock("GetOffer")
    package static let getMeasures = "/estoque.v1.MeasureService/GetMeasures"
    package static let listHistory = book("ListHistory")
    package static let getStockAsOf = book("GetStockAsOf")
    package static let searchItems = book("SearchItems")
    package static let listTable = book("ListTable")
    package static let watchChanges = book("WatchChanges")
    package static let verify = book("Verify")
    package static let backup = book("Backup")
    package static let readVolume = book("ReadVolume")
    package static let getRetention = book("GetRetention")
    package static let getSettings = book("GetSettings")
    package static let findSale = order("FindSale")
    package static let getOrderPolicy = order("GetOrderPolicy")
    package static let exportCustomer = order("ExportCustomer")
    package static let eraseCustomer = order("EraseCustomer")
    package static let listSuppliers = purchasing("ListSuppliers")
    package static let listSupplierItems = purchasing("ListSupplierItems")
    package static let listPurchaseOrders = purchasing("ListPurchaseOrders")
    package static let listInvoices = purchasing("ListInvoices")
    package static let listReorderPoints = purchasing("ListReorderPoints")
    package static let listStores = store("ListStores")
    package static let listConflicts = store("ListConflicts")
    package static let listQuarantined = store("ListQuarantined")
    package static let listAllotments = store("ListAllotments")
    package static let listStoreRows = store("ListStoreRows")
    package static let listAccess = access("ListAccess")
    package static let listStoreAccess = access("ListStoreAccess")
    package static let getStatus = cluster("GetStatus")
    package static let getDigest = cluster("GetDigest")
    package static let addMember = cluster("AddMember")
    package static let removeMember = cluster("RemoveMember")
    package static let replaceMember = cluster("ReplaceMember")
    package static let promoteMember = cluster("PromoteMember")
    package static let demoteMember = cluster("DemoteMember")
    package static let transferLeadership = cluster("TransferLeadership")

    static func ledger(_ method: String) -> String { "/estoque.v1.LedgerService/\(method)" }
    static func stock(_ method: String) -> String { "/estoque.v1.StockService/\(method)" }
    static func book(_ method: String) -> String { "/estoque.v1.BookService/\(method)" }
    static func order(_ method: String) -> String { "/estoque.v1.OrderService/\(method)" }
    static func purchasing(_ method: String) -> String { "/estoque.v1.PurchasingService/\(method)" }
    static func store(_ method: String) -> String { "/estoque.v1.StoreService/\(method)" }
    static func access(_ method: String) -> String { "/estoque.v1.AccessService/\(method)" }
    static func cluster(_ method: String) -> String { "/estoque.v1.ClusterService/\(method)" }
}
