import HTTPCommon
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
            edits: (body.objects(ifAny: "items") ?? []).map { item in
                let replaces = OpenAPI.typed("string", "The code that `code` replaces.")
                return SupplierItemEdit(
                    sku: item.identifier("sku"),
                    entry: item.text(ifAny: "replaces", replaces) ?? item.text(ifAny: "code"),
                    code: item.text(ifAny: "code"),
                    packSize: item.integer(ifAny: "packSize", OpenAPI.fromOne),
                    packUnit: item.text(ifAny: "packUnit"),
                    packCost: item.integer(ifAny: "packCost", OpenAPI.cost),
                    clearsCost: item.has("packCost") && !item.isSet("packCost"),
                    removes: item.flag("remove", "Removes this code, and keeps the item's others.")
                )
            },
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
                ["PLACE": .place, "CLOSE": .close, "CANCEL": .cancel]
            ),
            expectedVersion: body.expectedVersion()
        )
        return .updatePurchaseOrder(update)
    }

    static let invoice = Self("InvoiceRequest") { body in
        let invoice = BookInvoice(
            key: body.identifier("key"),
            supplier: body.identifier("supplier"),
            location: body.identifier("location"),
            order: body.parsed(ifAny: "order", OpenAPI.purchaseOrderNumber, PurchaseOrderID.form) {
                PurchaseOrderID($0)
            },
            number: body.text(ifAny: "number") ?? "",
            issued: body.date(ifAny: "issued"),
            expected: body.date(ifAny: "expected"),
            currency: body.text("currency"),
            lines: body.objects("lines").map { line in
                InvoiceLine(
                    sku: line.identifier("sku"),
                    quantity: line.integer("quantity", OpenAPI.fromOne),
                    cost: line.integer("cost"),
                    code: line.text(ifAny: "code") ?? "",
                    packSize: line.integer(ifAny: "packSize", OpenAPI.fromOne) ?? 0,
                    packUnit: line.text(ifAny: "packUnit") ?? ""
                )
            },
            isFinal: body.flag("final")
        )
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
