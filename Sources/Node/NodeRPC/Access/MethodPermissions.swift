import Ledger
import LedgerAPI

/// The permission that each gRPC method needs; a method that is not listed needs an admin.
enum MethodPermissions {
    static func need(of path: String) -> AccessNeed { known[path] ?? .administration }

    private static let known: [String: AccessNeed] = {
        var needs: [String: AccessNeed] = [
            ServicePath.batch: .commands,
            ServicePath.session: .commands,
            ServicePath.getItem: .goods,
            ServicePath.batchGetItems: .goods,
            ServicePath.getLocation: .goods,
            ServicePath.getStockLevel: .goods,
            ServicePath.batchGetStockLevels: .goods,
            ServicePath.getAvailability: .goods,
            ServicePath.getOffer: .goods,
            ServicePath.getMeasures: .goods,
            ServicePath.searchItems: .goods,
            // Clients need the status to choose a node. The members are shown only with `.operations`.
            ServicePath.getStatus: .goods,
            ServicePath.getReservation: .holds,
            ServicePath.getOnlineStock: .books,
            ServicePath.getStockValue: .books,
            ServicePath.getCosts: .books,
            ServicePath.getSale: .books,
            ServicePath.getTransfer: .books,
            ServicePath.listHistory: .books,
            ServicePath.getStockAsOf: .named,
            // The list of locations is public, as over HTTP. The handler requires `.books` for the other tables.
            ServicePath.listTable: .goods,
            ServicePath.watchChanges: .books,
            ServicePath.findSale: .books,
            ServicePath.searchOrders: .books,
            ServicePath.getOrderPolicy: .books,
            ServicePath.getSettings: .books,
            // The handler also requires a role that may send the erasure's command.
            ServicePath.eraseCustomer: .books,
            ServicePath.exportCustomer: .operations,
            ServicePath.listSuggestions: .books,
            ServicePath.getMinimums: .books,
            ServicePath.getCountLists: .books,
            ServicePath.listStores: .books,
            ServicePath.listConflicts: .books,
            ServicePath.listQuarantined: .books,
            ServicePath.listAllotments: .books,
            ServicePath.listStoreRows: .books,
            ServicePath.listSuppliers: .books,
            ServicePath.listSupplierItems: .books,
            ServicePath.listPurchaseOrders: .books,
            ServicePath.listInvoices: .books,
            ServicePath.listReorderPoints: .books,
            ServicePath.verify: .operations,
            ServicePath.backup: .operations,
            ServicePath.readVolume: .operations,
            ServicePath.getRetention: .operations,
            ServicePath.getDigest: .operations,
            ServicePath.listAccess: .operations,
            ServicePath.listStoreAccess: .shop,
            // The code in the request is the credential.
            ServicePath.connectTill: .nothing,
            "/grpc.health.v1.Health/Check": .nothing,
            "/grpc.health.v1.Health/Watch": .nothing,
            "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo": .nothing,
            "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo": .nothing,
        ]
        for method in CommandMethod.allCases { needs[method.path] = .commands }
        // This method reads the quarantined fact before it has a command to authorize, so check for an admin first.
        needs[CommandMethod.replayFact.path] = .administration
        return needs
    }()
}
