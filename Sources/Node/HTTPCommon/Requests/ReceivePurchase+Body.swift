package import Ledger

extension ReceivePurchase {
    /// Parses the members `lines` and `closes` of a delivery, for both nodes and stores' agents.
    package init(
        _ members: BodyMembers,
        of order: PurchaseOrderID,
        at location: LocationID
    ) throws(HTTPProblem) {
        let lines = try members.objects(ifAny: "lines", allowing: ["sku", "ok", "rejected"])
        // The command reads an empty list as "everything", which a client with an empty selection doesn't mean.
        guard lines?.isEmpty != true else {
            throw members.problem(
                "lines",
                "must not be empty; omit it to receive everything that is open"
            )
        }
        self.init(
            order: order,
            location: location,
            lines: try (lines ?? []).map { line throws(HTTPProblem) in
                DeliveryLine(
                    sku: try line.identifier("sku"),
                    ok: try line.integer("ok"),
                    rejected: try line.integer(ifAny: "rejected") ?? 0
                )
            },
            closes: try members.flag("closes")
        )
    }
}
