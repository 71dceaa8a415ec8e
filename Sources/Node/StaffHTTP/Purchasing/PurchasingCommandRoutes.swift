import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NodeRoutes

/// The writes of purchasing.
extension StaffHandler {
    static let purchasingCommands: [StaffHandler] = [
        command(
            .setSupplier,
            path: "/v1/suppliers:upsert",
            need: .books,
            label: "upsert_supplier",
            id: "upsertSupplier",
            summary: "Creates or edits a supplier and its items",
            description: "A member that is omitted keeps its value.",
            body: "SupplierRequest",
            read: { body, _ throws(HTTPProblem) in .setSupplier(try SetSupplier(body)) }
        ),
        command(
            .createPurchaseOrder,
            path: "/v1/purchase-orders",
            need: .books,
            label: "create_purchase_order",
            id: "createPurchaseOrder",
            summary: "Creates a purchase order",
            description:
                "It is a draft unless `place` is true. A line without a `cost` takes the supplier's.",
            body: "PurchaseOrderRequest",
            read: { body, _ throws(HTTPProblem) in
                .createPurchaseOrder(try CreatePurchaseOrder(body))
            }
        ),
        command(
            .updatePurchaseOrder,
            path: "/v1/purchase-orders/{purchase}/update",
            need: .books,
            label: "update_purchase_order",
            id: "updatePurchaseOrder",
            summary: "Edits, places, closes or cancels a purchase order",
            description: "Only a draft's `lines` can be replaced.",
            example: "/v1/purchase-orders/PO1/update",
            body: "PurchaseUpdateRequest",
            read: { body, target throws(HTTPProblem) in
                .updatePurchaseOrder(try UpdatePurchaseOrder(body, of: target.purchaseOrder()))
            }
        ),
        command(
            .receivePurchase,
            path: "/v1/purchase-orders/{purchase}/receive",
            need: .books,
            label: "receive_purchase",
            id: "receivePurchase",
            summary: "Records a delivery against a purchase order",
            description:
                "Without `lines`, everything that is open arrived. `closes` cancels what is still missing.",
            example: "/v1/purchase-orders/PO1/receive",
            body: "DeliveryRequest",
            read: { body, target throws(HTTPProblem) in
                .receivePurchase(try ReceivePurchase(body, of: target.purchaseOrder()))
            }
        ),
        command(
            .bookInvoice,
            path: "/v1/invoices",
            need: .books,
            label: "book_invoice",
            id: "bookInvoice",
            summary: "Books a supplier's invoice whose lines are matched to items",
            description: "Without `order`, it creates a placed order. It puts nothing on hand.",
            body: "InvoiceRequest",
            read: { body, _ throws(HTTPProblem) in .bookInvoice(try BookInvoice(body)) }
        ),
        command(
            .setReorderPoints,
            path: "/v1/reorder-points",
            need: .books,
            label: "set_reorder_points",
            id: "setReorderPoints",
            summary: "Sets the minimums and maximums of up to 1,000 stock levels",
            description: "A `maximum` of 0 removes both.",
            body: "ReorderPointsRequest",
            read: { body, _ throws(HTTPProblem) in .setReorderPoints(try SetReorderPoints(body)) }
        ),
    ]
}

extension SetSupplier {
    fileprivate init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(
            body,
            allowing: [
                "supplier", "name", "taxId", "contact", "currency", "leadDays", "tolerance",
                "items", "removing",
                "expectedVersion",
            ]
        )
        let items = try members.objects(
            ifAny: "items",
            allowing: ["sku", "code", "packSize", "packUnit", "packCost"]
        )
        self.init(
            supplier: try members.identifier("supplier"),
            name: try members.text(ifAny: "name"),
            taxID: try members.text(ifAny: "taxId"),
            contact: try members.text(ifAny: "contact"),
            currency: try members.text(ifAny: "currency"),
            leadDays: try members.smallNumber(ifAny: "leadDays"),
            tolerance: try members.smallNumber(ifAny: "tolerance"),
            items: try (items ?? []).map { item throws(HTTPProblem) in
                SupplierItem(
                    sku: try item.identifier("sku"),
                    code: try item.text(ifAny: "code") ?? "",
                    packSize: try item.integer(ifAny: "packSize") ?? 0,
                    packUnit: try item.text(ifAny: "packUnit") ?? "",
                    packCost: try item.integer(ifAny: "packCost")
                )
            },
            removing: try (members.texts(ifAny: "removing") ?? []).map { text throws(HTTPProblem) in
                guard let sku = SKU(text) else {
                    throw members.problem("removing", "must be a list of SKUs")
                }
                return sku
            },
            expectedVersion: try members.expectedVersion()
        )
    }
}

extension CreatePurchaseOrder {
    fileprivate init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(
            body,
            allowing: ["supplier", "location", "lines", "expected", "note", "place"]
        )
        self.init(
            supplier: try members.identifier("supplier"),
            location: try members.identifier("location"),
            lines: try members.purchaseLines() ?? [],
            expected: try members.date(ifAny: "expected"),
            note: try members.text(ifAny: "note") ?? "",
            isPlaced: try members.flag("place")
        )
    }
}

extension UpdatePurchaseOrder {
    fileprivate init(_ body: BodyValue, of order: PurchaseOrderID) throws(HTTPProblem) {
        let members = try BodyMembers(
            body,
            allowing: ["lines", "expected", "note", "action", "expectedVersion"]
        )
        let word = try members.text(ifAny: "action")
        let actions: [String?: Action] = ["PLACE": .place, "CLOSE": .close, "CANCEL": .cancel]
        guard word == nil || actions[word] != nil else {
            throw members.problem("action", "must be PLACE, CLOSE or CANCEL")
        }
        self.init(
            order: order,
            lines: try members.purchaseLines(),
            expected: try members.date(ifAny: "expected"),
            note: try members.text(ifAny: "note"),
            action: actions[word],
            expectedVersion: try members.expectedVersion()
        )
    }
}

extension ReceivePurchase {
    fileprivate init(_ body: BodyValue, of order: PurchaseOrderID) throws(HTTPProblem) {
        let members = try BodyMembers(body, allowing: ["location", "lines", "closes"])
        try self.init(members, of: order, at: members.identifier("location"))
    }
}

extension BookInvoice {
    fileprivate init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(
            body,
            allowing: [
                "key", "supplier", "location", "order", "number", "issued", "expected", "currency",
                "lines", "final",
            ]
        )
        let lines = try members.objects(
            ifAny: "lines",
            allowing: ["sku", "quantity", "cost", "code", "packSize", "packUnit"]
        )
        self.init(
            key: try members.identifier("key"),
            supplier: try members.identifier("supplier"),
            location: try members.identifier("location"),
            order: try members.parsed(ifAny: "order", PurchaseOrderID.form),
            number: try members.text(ifAny: "number") ?? "",
            issued: try members.date(ifAny: "issued"),
            expected: try members.date(ifAny: "expected"),
            currency: try members.text("currency"),
            lines: try (lines ?? []).map { line throws(HTTPProblem) in
                InvoiceLine(
                    sku: try line.identifier("sku"),
                    quantity: try line.integer("quantity"),
                    cost: try line.integer("cost"),
                    code: try line.text(ifAny: "code") ?? "",
                    packSize: try line.integer(ifAny: "packSize") ?? 0,
                    packUnit: try line.text(ifAny: "packUnit") ?? ""
                )
            },
            isFinal: try members.flag("final")
        )
    }
}

extension SetReorderPoints {
    fileprivate init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(body, allowing: ["points"])
        let points = try members.objects(
            ifAny: "points",
            allowing: ["sku", "location", "minimum", "maximum"]
        )
        self.init(
            points: try (points ?? []).map { point throws(HTTPProblem) in
                ReorderPoint(
                    sku: try point.identifier("sku"),
                    location: try point.identifier("location"),
                    minimum: try point.integer("minimum"),
                    maximum: try point.integer("maximum")
                )
            }
        )
    }
}

extension RequestTarget {
    fileprivate func purchaseOrder() throws(HTTPProblem) -> PurchaseOrderID {
        guard let id = PurchaseOrderID(try (name() as Reference).text) else { throw .notFound }
        return id
    }
}

extension BodyMembers {
    fileprivate func purchaseLines() throws(HTTPProblem) -> [PurchaseLine]? {
        try objects(ifAny: "lines", allowing: ["sku", "quantity", "cost"])?.map {
            line throws(HTTPProblem) in
            PurchaseLine(
                sku: try line.identifier("sku"),
                quantity: try line.integer("quantity"),
                cost: try line.integer(ifAny: "cost")
            )
        }
    }

    /// Reads a number whose range the command checks; a negative one becomes a number that is out of that range too.
    fileprivate func smallNumber(ifAny name: String) throws(HTTPProblem) -> UInt32? {
        try integer(ifAny: name).map { UInt32(exactly: $0) ?? .max }
    }

    fileprivate func date(ifAny name: String) throws(HTTPProblem) -> CalendarDate? {
        try parsed(ifAny: name, CalendarDate.form)
    }

    fileprivate func parsed<Value: LosslessStringConvertible>(
        ifAny name: String,
        _ form: String
    ) throws(HTTPProblem) -> Value? {
        guard let text = try text(ifAny: name) else { return nil }
        guard let value = Value(text) else { throw problem(name, form) }
        return value
    }
}
