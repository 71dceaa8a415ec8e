import HTTPCommon
import JSON
import Ledger
import LedgerAPI
import Shapes

extension RequestBody<Command> {
    static let reversal = Self("ReversalRequest") { body in
        let reversal = ReverseDelivery(
            order: body.purchaseOrder(ifAny: "order"),
            entry: body.entry(),
            location: body.identifier("location"),
            lines: body.deliveryLines(orElse: "take out all units"),
            isReturn: body.flag(
                "isReturn",
                "The goods had arrived, and went back to the supplier."
            ),
            document: body.document()
        )
        return .reverseDelivery(reversal)
    }

    static let costCorrection = Self("CostCorrectionRequest") { body in
        let correction = CorrectCost(
            order: body.purchaseOrder(ifAny: "order"),
            entry: body.entry(),
            location: body.identifier("location"),
            lines: body.objects("lines", BodyMembers.nonEmptyList).map { line in
                PurchaseLine(
                    sku: line.identifier("sku"),
                    quantity: line.integer("quantity", OpenAPI.fromOne),
                    cost: line.integer("cost")
                )
            },
            currency: body.text("currency")
        )
        return .correctCost(correction)
    }

    static let takeBackInvoice = Self("TakeBackInvoiceRequest") { body in
        .takeBackInvoice(TakeBackInvoice(key: body.identifier("key")))
    }

    static let renameItem = Self("RenameItemRequest") { body in
        let rename = RenameItem(
            sku: body.identifier("sku"),
            newSKU: body.identifier("newSku"),
            expectedVersion: body.expectedVersion()
        )
        return .renameItem(rename)
    }

    static let changeUnit = Self("ChangeUnitRequest") { body in
        let sku: SKU = body.identifier("sku")
        let name = body.text(
            "unit",
            OpenAPI.typed("string", "A unit such as `kg`, or an empty string for pieces.")
        )
        let unit = Measure.unit(named: name) ?? name
        let about =
            "The decimal places of quantities. The default suits the unit, such as 3 for `kg`."
        let decimals = body.integer(ifAny: "decimals", OpenAPI.count(about)).map {
            Int(clamping: $0)
        }
        // A measure would silently clamp the number.
        body.check(
            (0...Measure.decimalsMax).contains(decimals ?? 0),
            "decimals",
            "must be 0 to \(Measure.decimalsMax)"
        )
        let measure = Measure(unit: unit, decimals: decimals ?? Measure.defaultDecimals(for: unit))
        return .changeUnit(
            ChangeUnit(sku: sku, measure: measure, expectedVersion: body.expectedVersion())
        )
    }
}

extension BodyMembers {
    /// Parses the number of a journal entry, or returns 0 if there is none.
    fileprivate func entry() -> UInt64 {
        let about = "The `sequence` number of the journal entry, if there is no purchase order."
        guard let number = integer(ifAny: "entry", OpenAPI.fromOne + ["description": .text(about)])
        else {
            return 0
        }
        check(number > 0, "entry", "must be above 0")
        return UInt64(clamping: number)
    }
}
