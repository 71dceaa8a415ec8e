import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import Shapes

extension RequestBody<Command> {
    static let supplier = Self("SupplierRequest") { body in
        let edit = SetSupplier(
            supplier: body.identifier("supplier"),
            name: body.text(ifAny: "name"),
            taxID: body.text(ifAny: "taxId")?.asTaxID,
            contact: body.text(ifAny: "contact"),
            currency: body.text(ifAny: "currency"),
            leadDays: body.smallNumber(ifAny: "leadDays"),
            tolerance: body.smallNumber(ifAny: "tolerance"),
            edits: (body.objects(ifAny: "items") ?? []).map { $0.supplierItemEdit() },
            removing: (body.texts(ifAny: "removing", OpenAPI.list(of: "SKU")) ?? []).compactMap {
                SKU($0) ?? body.fail("removing", "must be a list of SKUs")
            },
            expectedVersion: body.expectedVersion()
        )
        return .setSupplier(edit)
    }

    static let purchaseOrder = Self("PurchaseOrderRequest") { body in
        let order = CreatePurchaseOrder(
            supplier: body.identifier("supplier"),
            location: body.identifier("location"),
            lines: body.objects("lines").map { $0.purchaseLine() },
            expected: body.date(ifAny: "expected"),
            note: body.text(ifAny: "note") ?? "",
            isPlaced: body.flag("place")
        )
        return .createPurchaseOrder(order)
    }

    static let purchaseUpdate = Self("PurchaseUpdateRequest") { body in
        let update = UpdatePurchaseOrder(
            order: body.purchaseOrder(),
            lines: body.objects(ifAny: "lines")?.map { $0.purchaseLine() },
            expected: body.date(ifAny: "expected"),
            note: body.text(ifAny: "note"),
            action: body.choice(
                ifAny: "action",
                ["PLACE": .place, "CLOSE": .close, "CANCEL": .cancel, "REOPEN": .reopen]
            ),
            expectedVersion: body.expectedVersion()
        )
        return .updatePurchaseOrder(update)
    }

    static let invoice = Self("InvoiceRequest") { body in
        var invoice = BookInvoice(
            key: body.identifier("key"),
            supplier: body.identifier("supplier"),
            location: body.identifier("location"),
            order: body.purchaseOrder(ifAny: "order"),
            number: body.text(ifAny: "number") ?? "",
            issued: body.date(ifAny: "issued"),
            expected: body.date(ifAny: "expected"),
            currency: body.text("currency"),
            lines: body.objects("lines").map { $0.invoiceLine() },
            isFinal: body.flag("final")
        )
        invoice.entries = body.entries()
        return .bookInvoice(invoice)
    }

    static let reorderPoints = Self("ReorderPointsRequest") { body in
        let points = body.objects("points").map { point in
            ReorderPoint(
                sku: point.identifier("sku"),
                location: point.identifier("location"),
                minimum: point.integer("minimum"),
                maximum: point.integer("maximum")
            )
        }
        return .setReorderPoints(SetReorderPoints(points: points))
    }
}

extension BodyMembers {
    func purchaseOrder(ifAny name: String) -> PurchaseOrderID? {
        parsed(ifAny: name, OpenAPI.purchaseOrderNumber, PurchaseOrderID.form) {
            PurchaseOrderID($0)
        }
    }

    fileprivate func supplierItemEdit() -> SupplierItemEdit {
        let replaces = OpenAPI.typed("string", "The code that `code` replaces.")
        var edit = SupplierItemEdit(
            sku: identifier("sku"),
            entry: text(ifAny: "replaces", replaces) ?? text(ifAny: "code"),
            code: text(ifAny: "code"),
            packSize: integer(ifAny: "packSize", OpenAPI.fromOne),
            packUnit: text(ifAny: "packUnit"),
            packCost: integer(ifAny: "packCost", OpenAPI.cost),
            removes: flag("remove", "Removes this code, and keeps the item's others.")
        )
        let fraction = OpenAPI.typed("integer", ListedSupplierItem.aboutFraction)
        edit.packCostFraction = integer(ifAny: "packCostFraction", fraction) ?? 0
        check(
            edit.packCostFraction == 0 || edit.packCost != nil,
            "packCostFraction",
            "needs packCost"
        )
        if edit.packCost == 0, edit.packCostFraction == 0 { edit.packCost = nil }
        edit.clearsCost = has("packCost") && edit.packCost == nil
        return edit
    }

    fileprivate func invoiceLine() -> InvoiceLine {
        var line = InvoiceLine(
            sku: identifier("sku"),
            quantity: integer("quantity", OpenAPI.fromOne),
            cost: integer("cost"),
            code: text(ifAny: "code") ?? "",
            packSize: integer(ifAny: "packSize", OpenAPI.fromOne) ?? 0,
            packUnit: text(ifAny: "packUnit") ?? ""
        )
        let about =
            "A text of up to 64 bytes that the ledger stores with the code, for an importer."
        line.fingerprint = text(ifAny: "fingerprint", OpenAPI.typed("string", about)) ?? ""
        return line
    }

    fileprivate func entries() -> [UInt64] {
        let schema = OpenAPI.typed("array", Invoice.aboutEntries) + ["items": OpenAPI.fromOne]
        guard let given = value("entries", schema) else { return [] }
        let form = "must be a list of whole numbers above 0"
        guard case .list(let values) = given else { return fail("entries", form) ?? [] }
        return values.compactMap { value -> UInt64? in
            guard case .integer(let number) = value, number > 0 else {
                return fail("entries", form)
            }
            return UInt64(number)
        }
    }

    fileprivate func purchaseLine() -> PurchaseLine {
        PurchaseLine(
            sku: identifier("sku"),
            quantity: integer("quantity", OpenAPI.fromOne),
            cost: integer(ifAny: "cost", OpenAPI.cost)
        )
    }

    /// Reads a number whose range the command checks; a negative one becomes a number that is out of that range too.
    fileprivate func smallNumber(ifAny name: String) -> UInt32? {
        integer(ifAny: name).map { UInt32(exactly: $0) ?? .max }
    }
}
