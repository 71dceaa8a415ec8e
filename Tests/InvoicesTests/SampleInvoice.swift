import NFe

/// Writes the XML of an invoice with the fields that the reader uses.
///
/// Tests/Clients/checks/invoice_files.py writes complete invoices, which are validated against the official schema.
struct SampleInvoice {
    struct Line {
        var code = "CAF-500"
        var description = "Café &amp; cia"
        var cfop = "5102"
        var gtin = "SEM GTIN"
        var unit = "UN"
        var quantity = "24.0000"
        var taxedGTIN: String?
        var taxedUnit: String?
        var taxedQuantity: String?
        var price = "240.00"
        var more = ""
        var taxes = ""
        /// The line's share of the total, `vItem`.
        var share: String?

        var xml: String {
            """
            <det><prod><cProd>\(code)</cProd><cEAN>\(gtin)</cEAN><xProd>\(description)</xProd><CFOP>\(cfop)</CFOP><uCom>\(unit)</uCom>\
            <qCom>\(quantity)</qCom><vProd>\(price)</vProd><cEANTrib>\(taxedGTIN ?? gtin)</cEANTrib>\
            <uTrib>\(taxedUnit ?? unit)</uTrib><qTrib>\(taxedQuantity ?? quantity)</qTrib>\(more)</prod>\
            <imposto>\(taxes)</imposto>\(share.map { "<vItem>\($0)</vItem>" } ?? "")</det>
            """
        }
    }

    var supplier = "11222333000181"
    var lines = [Line()]

    var key: String {
        let body = "352701\(supplier)55001000004711112345678"
        return body + String(UnicodeScalar(NFe.checkDigit(of: body.utf8)))
    }

    var note: String {
        """
        <NFe><infNFe versao="4.00" Id="NFe\(key)"><ide><mod>55</mod><serie>1</serie><nNF>4711</nNF>\
        <dhEmi>2027-01-04T23:30:00-03:00</dhEmi><tpNF>1</tpNF><tpAmb>1</tpAmb><finNFe>1</finNFe></ide>
        <emit><CNPJ>\(supplier)</CNPJ><xNome>Torrefação Aurora</xNome></emit><dest><CNPJ>44555666000181</CNPJ></dest>
        \(lines.map(\.xml).joined())<total><ICMSTot><vNF>240.00</vNF></ICMSTot></total></infNFe></NFe>
        """
    }

    var xml: String {
        """
        <nfeProc xmlns="http://www.portalfiscal.inf.br/nfe" versao="4.00">\(note)
        <protNFe><infProt><tpAmb>1</tpAmb><chNFe>\(key)</chNFe><cStat>100</cStat></infProt></protNFe></nfeProc>
        """
    }

    func read() throws(InvoiceError) -> NFe { try NFe(xml: Array(xml.utf8)) }
}
