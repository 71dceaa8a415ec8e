extension NFe {
    /// Reads an invoice's XML file, and throws unless it is an authorized invoice of a sale.
    package init(xml: [UInt8]) throws(InvoiceError) {
        guard xml.count <= Self.bytesMax else {
            throw InvoiceError(
                .tooLarge,
                "the file is larger than \(Self.bytesMax >> 20) MiB, which no invoice is"
            )
        }
        let root = Fields(element: try XMLElement.parse(xml))
        let note = try Self.note(in: root)
        number = try note.digits("ide/nNF", max: 9)
        supplierName = try note.text("emit/xNome", max: 60)
        if let (reason, text) = try Self.objection(to: note, in: root) {
            throw InvoiceError(
                reason,
                "\(Self.name(number: number, supplier: supplierName)) \(text)"
            )
        }
        key = try Self.key(of: note)
        guard try root.text("protNFe/infProt/chNFe", max: 44) == key else {
            throw InvoiceError(
                .unauthorized,
                "\(Self.name(number: number, supplier: supplierName)) comes with the authorization of another invoice; ask the supplier for the original XML file"
            )
        }
        series = try note.digits("ide/serie", max: 3)
        issuedOn = try note.day("ide/dhEmi")
        deliveryOn = note.find("ide/dPrevEntrega") == nil ? nil : try note.day("ide/dPrevEntrega")
        guard let taxID = try note.taxID("emit") else {
            throw note.invalid("emit/CNPJ", "is missing")
        }
        supplierTaxID = taxID
        recipientTaxID = try note.taxID("dest")
        total = try note.decimal("total/ICMSTot/vNF", places: 2)

        let details = note.element.children.filter { $0.name == "det" }
        guard 1...Self.linesMax ~= details.count else {
            throw note.invalid("det", "must occur 1 to \(Self.linesMax) times")
        }
        var named = [try note.optional("compra/xPed", max: 60)]
        lines = []
        for (number, element) in zip(1..., details) {
            let line = Fields(element: element, context: "line \(number): ")
            lines.append(try Line(number, line))
            named.append(try line.optional("prod/xPed", max: 60))
        }
        var seen = Set<String>()
        orders = named.compactMap { $0 }.filter { seen.insert($0).inserted }
    }

    /// Returns the signed part of the invoice, `infNFe`.
    private static func note(in root: Fields) throws(InvoiceError) -> Fields {
        let paths = ["nfeProc": "NFe/infNFe", "NFe": "infNFe"]
        guard let element = paths[root.element.name].flatMap(root.find) else {
            throw InvoiceError(
                .notAnInvoice,
                "the file is a <\(root.element.name.unicodeScalars.prefix(40).map(String.init).joined())> and holds no NF-e; use the file that starts with <nfeProc>"
            )
        }
        guard element.attributes["versao"] == "4.00" else {
            throw InvoiceError(
                .otherVersion,
                "the file is not an NF-e of version 4.00; enter its goods as a purchase order"
            )
        }
        return Fields(element: element)
    }

    /// Returns why a well-formed invoice announces no purchase, with a text that follows the invoice's name.
    private static func objection(
        to note: Fields,
        in root: Fields
    ) throws(InvoiceError) -> (InvoiceError.Reason, String)? {
        let environments = [
            try note.digits("ide/tpAmb", max: 1),
            try root.optional("protNFe/infProt/tpAmb", max: 1) ?? "1",
        ]
        guard environments == ["1", "1"] else {
            return (.test, "is a test without fiscal value; ask the supplier for the real invoice")
        }
        guard let status = try root.optional("protNFe/infProt/cStat", max: 4) else {
            return (
                .unauthorized,
                "has no authorization; ask the supplier for the file that starts with <nfeProc>"
            )
        }
        // 150 is an authorization that was granted late.
        guard ["100", "150"].contains(status) else {
            let cause = try root.optional("protNFe/infProt/xMotivo", max: 255) ?? "no reason given"
            return (
                .unauthorized, "is not authorized (status \(status): \(cause)); ask the supplier"
            )
        }
        guard try note.digits("ide/mod", max: 2) == "55" else {
            return (
                .consumerReceipt,
                "is a consumer's receipt (NFC-e); ask for an NF-e, or enter a purchase order"
            )
        }
        switch try note.digits("ide/finNFe", max: 1) {
        case "1": break
        case "4":
            return (.returnOfGoods, "is a return of goods; book it as a return or an adjustment")
        default:
            return (.correction, "only corrects the amounts of another invoice; import that one")
        }
        guard try note.digits("ide/tpNF", max: 1) == "1" else {
            return (
                .inbound,
                "records goods that its issuer received, such as an import; enter a purchase order"
            )
        }
        return nil
    }

    private static func key(of note: Fields) throws(InvoiceError) -> String {
        let id = note.element.attributes["Id"] ?? ""
        let key = Array(id.utf8.dropFirst(3))
        guard id.hasPrefix("NFe"), key.count == 44, key.allSatisfy(\.isDigitOrCapital),
            (key[..<6] + key[18...]).allSatisfy(\.isDigit), checkDigit(of: key[..<43]) == key[43]
        else {
            throw note.invalid("Id", "must be NFe and a key of 44 characters with its check digit")
        }
        return String(decoding: key, as: UTF8.self)
    }
}

extension NFe.Line {
    fileprivate init(_ number: Int, _ line: Fields) throws(InvoiceError) {
        func count(
            _ amount: String,
            _ unit: String,
            _ gtin: String
        ) throws(InvoiceError) -> NFe.Count {
            NFe.Count(
                amount: try line.decimal(amount, places: NFe.Count.decimals),
                unit: try line.text(unit, max: 6).uppercased(),
                gtin: line.gtin(gtin)
            )
        }
        let charges = try line.sum("prod/vFrete", "prod/vSeg", "prod/vOutro")
        let taxes = try line.sum(
            "imposto/IPI/IPITrib/vIPI",
            "imposto/ICMS/*/vICMSST",
            "imposto/ICMS/*/vFCPST",
            "imposto/II/vII"
        )
        let deductsRelief = line.find("imposto/ICMS/*/indDeduzDeson")?.text == "1"
        let discounts =
            try line.sum("prod/vDesc") + (deductsRelief ? line.sum("imposto/ICMS/*/vICMSDeson") : 0)
        self.init(
            number: number,
            code: try line.text("prod/cProd", max: 60),
            description: try line.text("prod/xProd", max: 120),
            sold: try count("prod/qCom", "prod/uCom", "prod/cEAN"),
            taxed: try count("prod/qTrib", "prod/uTrib", "prod/cEANTrib"),
            cost: try line.decimal("prod/vProd", places: 2) + charges + taxes - discounts
        )
        guard cost >= 0 else { throw line.invalid("prod/vDesc", "exceeds the line's price") }
    }
}
