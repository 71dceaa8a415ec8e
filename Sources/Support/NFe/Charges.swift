/// The amounts of one line of an invoice, from which its cost follows.
struct LineCharges {
    /// The price with freight, insurance, other charges and the older added taxes, less discounts.
    let base: Int64
    /// IBS, CBS and IS.
    let newTaxes: Int64
    /// The line's share of the invoice's total, `vItem`, which is optional and which the tax authority doesn't check.
    let stated: Int64?

    init(_ line: Fields) throws(InvoiceError) {
        func sum(_ path: String, if flag: String) throws(InvoiceError) -> Int64 {
            line.find(flag)?.text == "1" ? try line.sum(path) : 0
        }
        var base = try line.decimal("prod/vProd", places: 2)
        base += try line.sum(
            "prod/vFrete",
            "prod/vSeg",
            "prod/vOutro",
            "imposto/IPI/IPITrib/vIPI",
            "imposto/ICMS/*/vICMSST",
            "imposto/ICMS/*/vFCPST",
            "imposto/ICMS/*/vICMSMonoReten",
            "imposto/II/vII"
        )
        base += try sum("imposto/PISST/vPIS", if: "imposto/PISST/indSomaPISST")
        base += try sum("imposto/COFINSST/vCOFINS", if: "imposto/COFINSST/indSomaCOFINSST")
        base -= try sum("imposto/ICMS/*/vICMSDeson", if: "imposto/ICMS/*/indDeduzDeson")
        base -= try line.sum("prod/vDesc")
        guard base >= 0 else { throw line.invalid("prod/vDesc", "exceeds the line's price") }
        self.base = base
        newTaxes = try line.sum(
            "imposto/IS/vIS",
            "imposto/IBSCBS/gIBSCBS/vIBS",
            "imposto/IBSCBS/gIBSCBS/gCBS/vCBS",
            "imposto/IBSCBS/gIBSCBSMono/vTotIBSMonoItem",
            "imposto/IBSCBS/gIBSCBSMono/vTotCBSMonoItem"
        )
        stated = try line.amount("vItem")
    }
}

/// What an invoice charges in all, and for each line.
///
/// IBS, CBS and IS are charged from 2027 on; earlier invoices only show them. Some issuers add them to a line's price,
/// and others include them in it, so the costs are those that add up to the total.
struct Charges {
    private static let newTaxesStart = "2027-01-01"

    private(set) var total: Int64
    private(set) var costs: [Int64]
    /// Whether the invoice shows IBS, CBS or IS, and has no total that says whether they are added.
    private(set) var leavesOutNewTaxes = false

    init(_ lines: [LineCharges], in note: Fields, issuedOn day: String) throws(InvoiceError) {
        let (oldTotal, bases) = (
            try note.decimal("total/ICMSTot/vNF", places: 2), lines.map(\.base)
        )
        (total, costs) = (oldTotal, bases)
        guard day >= Self.newTaxesStart else { return }
        let shares = lines.compactMap(\.stated)
        let statedSum: Int64? = shares.count == lines.count ? shares.reduce(0, +) : nil
        // Some programs write only the new taxes into these fields, which is less than the old total.
        let newTotal = [try note.amount("total/vNFTot"), statedSum].compactMap { $0 }
            .first { $0 >= oldTotal }
        let total = newTotal ?? oldTotal
        let preferred = lines.map { line -> Int64 in
            if let stated = line.stated, stated >= line.base { return stated }
            return total > oldTotal ? line.base + line.newTaxes : line.base
        }
        let added = lines.map { $0.base + $0.newTaxes }
        self.total = total
        costs = [preferred, added, bases].first { $0.reduce(0, +) == total } ?? preferred
        leavesOutNewTaxes = newTotal == nil && costs == bases && added != bases
    }
}
