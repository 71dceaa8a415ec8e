extension NFe {
    /// Reads an invoice's XML file, and throws unless it is an authorized invoice of outgoing goods.
    package init(xml: [UInt8]) throws(InvoiceError) {
        guard xml.count <= Self.bytesMax else {
            throw InvoiceError(
                .tooLarge,
                "the file is larger than \(Self.bytesMax >> 20) MiB, which no invoice is"
            )
        }
        let root = Fields(element: try XMLElement.parse(xml))
        try Self.checkNotCancelled(root)
        let note = try Self.note(in: root)
        let authorization = root.all("infProt").first ?? root
        number = try note.digits("ide/nNF", max: 9)
        supplierName = try note.text("emit/xNome", max: 60)
        if let (reason, text) = try Self.objection(to: note, authorization) {
            throw InvoiceError(
                reason,
                "\(Self.name(number: number, supplier: supplierName)) \(text)"
            )
        }
        key = try Self.key(of: note)
        guard try authorization.text("chNFe", max: 44) == key else {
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

        let details = note.element.children.filter { $0.name == "det" }
        guard 1...Self.linesMax ~= details.count else {
            throw note.invalid("det", "must occur 1 to \(Self.linesMax) times")
        }
        let fields = zip(1..., details).map { Fields(element: $1, context: "line \($0): ") }
        let amounts = try fields.map { line throws(InvoiceError) in try LineCharges(line) }
        let charges = try Charges(amounts, in: note, issuedOn: issuedOn)
        (total, leavesOutNewTaxes) = (charges.total, charges.leavesOutNewTaxes)
        var named = [try note.optional("compra/xPed", max: 60)]
        lines = []
        for (index, line) in fields.enumerated() {
            lines.append(try Line(index + 1, line, cost: charges.costs[index]))
            named.append(try line.optional("prod/xPed", max: 60))
        }
        var seen = Set<String>()
        orders = named.compactMap { $0 }.filter { seen.insert($0).inserted }
    }

    /// Returns the signed parts, `infNFe`, of the file's invoices, which programs wrap in elements of their own.
    private static func notes(in root: Fields) -> [XMLElement] {
        root.all("NFe").compactMap { $0.find("infNFe") }
    }

    /// Throws if the file reports that its invoice was cancelled, or if it is only the cancellation of an invoice.
    private static func checkNotCancelled(_ root: Fields) throws(InvoiceError) {
        func keys(_ answers: [Fields], withStatus statuses: [String]) -> [String] {
            answers.filter { statuses.contains($0.find("cStat")?.text ?? "") }
                .compactMap { $0.find("chNFe")?.text }
        }
        // Some programs append the registered event to the invoice, and others change the status of its protocol.
        let events = root.all("infEvento").filter { $0.find("tpEvento")?.text == "110111" }
        let cancelled =
            keys(events, withStatus: ["135", "136", "155"])
            + keys(root.all("infProt"), withStatus: ["101", "151", "155"])
        let ids = notes(in: root).map { $0.attributes["Id"] }
        let key = cancelled.first { isKey($0) && (ids.isEmpty || ids == ["NFe\($0)"]) }
        guard let key else { return }
        let number = String(key.dropFirst(25).prefix(9).drop { $0 == "0" })
        throw InvoiceError(
            .cancelled,
            "invoice \(number) was cancelled by its issuer",
            cancelledKey: key
        )
    }

    private static func note(in root: Fields) throws(InvoiceError) -> Fields {
        let notes = notes(in: root)
        guard let element = notes.first else {
            throw InvoiceError(
                .notAnInvoice,
                "the file is a <\(root.element.name.unicodeScalars.prefix(40).map(String.init).joined())> and holds no NF-e; use the file that starts with <nfeProc>"
            )
        }
        guard notes.count == 1 else {
            throw InvoiceError(
                .notAnInvoice,
                "the file holds \(notes.count) invoices; use the file of each, which starts with <nfeProc>"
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
        _ authorization: Fields
    ) throws(InvoiceError) -> (InvoiceError.Reason, String)? {
        let environments = [
            try note.digits("ide/tpAmb", max: 1),
            try authorization.optional("tpAmb", max: 1) ?? "1",
        ]
        guard environments == ["1", "1"] else {
            return (.test, "is a test without fiscal value; ask the supplier for the real invoice")
        }
        guard let status = try authorization.optional("cStat", max: 4) else {
            return (
                .unauthorized,
                "has no authorization; ask the supplier for the file that starts with <nfeProc>"
            )
        }
        // 120 is an authorization with a warning, and 150 is one that was granted late.
        guard ["100", "120", "150"].contains(status) else {
            let cause = try authorization.optional("xMotivo", max: 255) ?? "no reason given"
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
        let key = String(id.dropFirst(3))
        guard id.hasPrefix("NFe"), isKey(key) else {
            throw note.invalid("Id", "must be NFe and a key of 44 characters with its check digit")
        }
        return key
    }

    private static func isKey(_ text: String) -> Bool {
        let key = Array(text.utf8)
        return key.count == 44 && key.allSatisfy(\.isDigitOrCapital)
            && (key[..<6] + key[18...]).allSatisfy(\.isDigit)
            && checkDigit(of: key[..<43]) == key[43]
    }
}

extension NFe.Line {
    fileprivate init(_ number: Int, _ line: Fields, cost: Int64) throws(InvoiceError) {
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
        self.init(
            number: number,
            code: try line.text("prod/cProd", max: 60),
            description: try line.text("prod/xProd", max: 120),
            cfop: try line.digits("prod/CFOP", max: 4),
            sold: try count("prod/qCom", "prod/uCom", "prod/cEAN"),
            taxed: try count("prod/qTrib", "prod/uTrib", "prod/cEANTrib"),
            cost: cost
        )
    }
}
