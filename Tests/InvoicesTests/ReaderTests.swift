import Foundation
import TestSupport
import Testing

@testable import NFe

@Suite struct ReaderTests {
    private let sample = SampleInvoice()

    private func refusal(of xml: String) -> InvoiceError? {
        do {
            _ = try NFe(xml: Array(xml.utf8))
            return nil
        } catch {
            return error
        }
    }

    @Test func `an authorized invoice yields its parties, its day and its lines`() throws {
        let line = SampleInvoice.Line(
            code: "\n CAF  500 ",
            gtin: "17891000100100",
            unit: "cx",
            quantity: "2.5",
            taxedGTIN: "7891000100103",
            taxedUnit: "UN",
            taxedQuantity: "30",
            more: "<xPed>PO7</xPed>"
        )
        let invoice = try SampleInvoice(lines: [line, line]).read()
        #expect(invoice.key == sample.key && invoice.name == "invoice 4711 of Torrefação Aurora")
        #expect(invoice.supplierTaxID == "11222333000181")
        #expect(invoice.recipientTaxID == "44555666000181")
        #expect(invoice.issuedOn == "2027-01-04" && invoice.total == 24_000)
        #expect(invoice.orders == ["PO7"])
        let expected = NFe.Line(
            number: 2,
            code: "CAF 500",
            description: "Café & cia",
            cfop: "5102",
            sold: .init(amount: 25_000, unit: "CX", gtin: "17891000100100"),
            taxed: .init(amount: 300_000, unit: "UN", gtin: "7891000100103"),
            cost: 24_000
        )
        #expect(invoice.lines.last == expected)
        #expect([expected.sold.text, expected.taxed.text] == ["2.5", "30"])
    }

    @Test(arguments: [("0", 27_350), ("1", 26_650)] as [(String, Int64)])
    func `a line's cost has its charges and added taxes, less its discounts`(
        deductsRelief: String,
        cost: Int64
    ) throws {
        let line = SampleInvoice.Line(
            more: "<vFrete>10.00</vFrete><vSeg>1</vSeg><vDesc>5.00</vDesc><vOutro>0.50</vOutro>",
            taxes: """
                <ICMS><ICMS70><vICMS>43.20</vICMS><vICMSST>12.00</vICMSST><vFCPST>3.00</vFCPST>\
                <vICMSDeson>7.00</vICMSDeson><indDeduzDeson>\(deductsRelief)</indDeduzDeson></ICMS70></ICMS>\
                <IPI><cEnq>999</cEnq><IPITrib><vIPI>12.00</vIPI></IPITrib></IPI>
                """
        )
        #expect(try SampleInvoice(lines: [line]).read().lines[0].cost == cost)
    }

    @Test func `the check digit agrees with sums worked out by hand, also for letters`() throws {
        // 1 × 2 = 2, and 11 − 2 = 9. A counts as 17: 17 × 3 + 2 = 53, which leaves 9, and 11 − 9 = 2.
        #expect(NFe.checkDigit(of: "1".utf8) == UInt8(ascii: "9"))
        #expect(NFe.checkDigit(of: "A1".utf8) == UInt8(ascii: "2"))
        #expect(try SampleInvoice(supplier: "12ABC34501DE35").read().key.contains("12ABC34501DE35"))
    }

    @Test(
        arguments: [
            ("<tpAmb>1</tpAmb><fin", "<tpAmb>2</tpAmb><fin", .test),
            ("<tpAmb>1</tpAmb><chNFe>", "<tpAmb>2</tpAmb><chNFe>", .test),
            ("<cStat>100", "<cStat>302", .unauthorized),
            ("<chNFe>35", "<chNFe>41", .unauthorized),
            ("<mod>55", "<mod>65", .consumerReceipt),
            ("<finNFe>1", "<finNFe>4", .returnOfGoods),
            ("<finNFe>1", "<finNFe>2", .correction),
            ("<finNFe>1", "<finNFe>6", .correction),
            ("<tpNF>1", "<tpNF>0", .inbound),
        ] as [(String, String, InvoiceError.Reason)]
    )
    func `an invoice that announces no purchase is named and refused`(
        old: String,
        new: String,
        reason: InvoiceError.Reason
    ) {
        let error = refusal(of: sample.xml.replacing(old, with: new))
        #expect(error?.reason == reason)
        #expect(error?.description.hasPrefix("invoice 4711 of Torrefação Aurora ") == true)
    }

    @Test func `an invoice needs its authorization, which may be late or have a warning`() {
        #expect(refusal(of: sample.note)?.reason == .unauthorized)
        #expect(refusal(of: sample.xml.replacing("<cStat>100", with: "<cStat>150")) == nil)
        #expect(refusal(of: sample.xml.replacing("<cStat>100", with: "<cStat>120")) == nil)
    }

    @Test(arguments: [
        ("Id=\"NFe35", "Id=\"NFe36", "Id"), ("24.0000</qCom>", "24,5</qCom>", "qCom"),
        ("24.0000</qCom>", "1.00001</qCom>", "qCom"), ("<qCom>", "<qCom>-", "qCom"),
        ("<vProd>240", "<vProd>99999999999999", "vProd"), ("2027-01-04", "2027-02-29", "dhEmi"),
        ("CAF-500", "", "cProd"), ("</prod>", "<vDesc>240.01</vDesc></prod>", "vDesc"),
        ("<CNPJ>11", "<CNPJ>", "emit/CNPJ"), ("<CFOP>5102", "<CFOP>", "CFOP"),
    ])
    func `a damaged field is named`(old: String, new: String, field: String) {
        let error = refusal(of: sample.xml.replacing(old, with: new))
        #expect(error?.reason == .invalidField)
        #expect(error?.description.contains("\(field) ") == true)
    }

    /// Returns the tax authority's answer to an event about the sample invoice.
    private func event(_ type: String = "110111", status: String = "135") -> String {
        "<retEvento><infEvento><cStat>\(status)</cStat><chNFe>\(sample.key)</chNFe><tpEvento>\(type)</tpEvento></infEvento></retEvento>"
    }

    @Test func `a registered cancellation counts, in the invoice's file or in its own`() {
        func appending(_ event: String) -> String {
            sample.xml.replacing("</nfeProc>", with: event + "</nfeProc>")
        }
        for file in [
            appending(event()), appending(event(status: "155")),
            "<procEventoNFe>\(event())</procEventoNFe>",
            sample.xml.replacing("<cStat>100", with: "<cStat>101"),
        ] {
            let error = refusal(of: file)
            #expect(error?.reason == .cancelled && error?.cancelledKey == sample.key)
            #expect(error?.description.hasPrefix("invoice 4711 ") == true)
        }
        let ofAnother = event().replacing(
            sample.key,
            with: SampleInvoice(supplier: "12ABC34501DE35").key
        )
        for other in [event("110110"), event(status: "501"), ofAnother] {
            #expect(refusal(of: appending(other)) == nil)
        }
    }

    @Test func `an invoice is found inside a program's wrapper, but only if it is alone`() throws {
        #expect(try NFe(xml: Array("<log>\(sample.xml)</log>".utf8)) == sample.read())
        let error = refusal(of: "<log>\(sample.xml)\(sample.xml)</log>")
        #expect(error?.description.contains("holds 2 invoices") == true)
    }

    @Test(
        arguments: [
            ("2027", "381.00", "381.00", 38_100, 38_100, false),
            ("2027", nil, "381.00", 38_100, 38_100, false),
            ("2027", "381.00", nil, 38_100, 38_100, false),
            ("2027", "141.00", "381.00", 38_100, 38_100, false),
            ("2027", "240.00", "240.00", 24_000, 24_000, false),
            ("2027", nil, nil, 24_000, 24_000, true), ("2027", nil, "141.00", 24_000, 24_000, true),
            ("2027", "381.00", "400.00", 38_100, 40_000, false),
            ("2026", "381.00", "381.00", 24_000, 24_000, false),
        ] as [(String, String?, String?, Int64, Int64, Bool)]
    )
    func `from 2027 on, a line costs its IBS, CBS and IS if the total has them`(
        year: String,
        share: String?,
        newTotal: String?,
        cost: Int64,
        total: Int64,
        leavesOut: Bool
    ) throws {
        let line = SampleInvoice.Line(
            taxes:
                "<IS><vIS>50.00</vIS></IS><IBSCBS><gIBSCBS><vIBS>1.00</vIBS><gCBS><vCBS>90.00</vCBS></gCBS></gIBSCBS></IBSCBS>",
            share: share
        )
        let xml = SampleInvoice(lines: [line]).xml.replacing("<dhEmi>2027", with: "<dhEmi>\(year)")
            .replacing(
                "</total>",
                with: (newTotal.map { "<vNFTot>\($0)</vNFTot>" } ?? "") + "</total>"
            )
        let invoice = try NFe(xml: Array(xml.utf8))
        #expect(invoice.lines[0].cost == cost && invoice.total == total)
        #expect(invoice.leavesOutNewTaxes == leavesOut)
    }

    @Test func `withheld ICMS on fuel is a cost, and so are PIS-ST and COFINS-ST if flagged`()
        throws
    {
        let line = SampleInvoice.Line(
            taxes: """
                <ICMS><ICMS15><vICMSMonoReten>4.00</vICMSMonoReten></ICMS15></ICMS>\
                <PISST><vPIS>2.00</vPIS><indSomaPISST>1</indSomaPISST></PISST>\
                <COFINSST><vCOFINS>9.00</vCOFINS><indSomaCOFINSST>0</indSomaCOFINSST></COFINSST>
                """
        )
        #expect(try SampleInvoice(lines: [line]).read().lines[0].cost == 24_600)
    }

    @Test(arguments: ["", "<?xml version=\"1.0\" encoding=\"Windows-1252\"?>"])
    func `a file in an encoding that can't be read says so`(declaration: String) {
        let bytes = (declaration + sample.xml).unicodeScalars.map { UInt8($0.value) }
        let error = #expect(throws: InvoiceError.self) { try NFe(xml: bytes) }
        #expect(error?.reason == .otherEncoding)
    }

    @Test func `other documents are refused`() {
        #expect(refusal(of: "")?.reason == .notXML)
        #expect(refusal(of: "%PDF-1.7")?.reason == .notXML)
        #expect(refusal(of: String(sample.xml.dropLast(3)))?.reason == .notXML)
        #expect(refusal(of: "<procEventoNFe/>")?.reason == .notAnInvoice)
        #expect(refusal(of: sample.xml.replacing("4.00", with: "3.10"))?.reason == .otherVersion)
    }

    @Test(arguments: [
        "<!DOCTYPE nfeProc>", "<!DOCTYPE nfeProc SYSTEM \"missing.dtd\">",
        "<!DOCTYPE nfeProc [<!ENTITY a \"aa\"><!ENTITY b \"&a;&a;\">]>",
    ])
    func `a DTD is refused`(doctype: String) {
        #expect(refusal(of: doctype + sample.xml)?.reason == .hasDoctype)
    }

    @Test func `an entity is refused`() {
        #expect(refusal(of: sample.xml.replacing("&amp;", with: "&a;"))?.reason == .notXML)
    }

    @Test func `size, nesting and the numbers of elements and lines are limited`() throws {
        let padding = NFe.bytesMax - sample.xml.utf8.count
        #expect(refusal(of: sample.xml + String(repeating: " ", count: padding)) == nil)
        let tooLong = sample.xml + String(repeating: " ", count: padding + 1)
        #expect(refusal(of: tooLong)?.reason == .tooLarge)
        #expect(refusal(of: String(repeating: "<a>", count: 100_000))?.reason == .tooDeep)
        let crowded = "<a>" + String(repeating: "<b/>", count: XMLElement.countMax)
        #expect(refusal(of: crowded)?.reason == .tooLarge)

        var long = SampleInvoice(lines: (1...990).map { .init(code: "C\($0)") })
        #expect(try long.read().lines.map(\.code) == long.lines.map(\.code))
        long.lines.append(.init())
        #expect(refusal(of: long.xml)?.reason == .invalidField)
    }

    @Test func `encodings and namespace prefixes don't change an invoice`() throws {
        let latin = "<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>" + sample.xml
        let prefixed = sample.xml.replacing(/<(\/?)/) { "<\($0.1)n:" }
        let files: [[UInt8]] = [
            latin.unicodeScalars.map { UInt8($0.value) }, Array(("\u{FEFF}" + sample.xml).utf8),
            ("\u{FEFF}" + sample.xml).utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] },
            Array(prefixed.replacing("xmlns", with: "xmlns:n").utf8),
        ]
        for file in files { #expect(try NFe(xml: file) == sample.read()) }
    }

    /// Set `FUZZ_ROUNDS` for a longer run.
    @Test func `a mutated invoice is refused, or read within the reader's bounds`() {
        let rounds = ProcessInfo.processInfo.environment["FUZZ_ROUNDS"].flatMap { Int($0) } ?? 2000
        let line = SampleInvoice.Line(
            gtin: "7891000100103",
            more: "<vFrete>1.00</vFrete><vDesc>5.00</vDesc><xPed>PO1</xPed>",
            taxes: "<ICMS><ICMS10><vICMSST>1.00</vICMSST></ICMS10></ICMS>"
        )
        let original = Array(SampleInvoice(lines: [line, .init()]).xml.utf8)
        var random = SplitMix(seed: 85)
        var outcomes = Set<InvoiceError.Reason?>()
        for _ in 0..<rounds {
            var file = original
            for _ in 0..<random.pick([1, 1, 2, 4]) { mutate(&file, &random) }
            do {
                let invoice = try NFe(xml: file)
                outcomes.insert(nil)
                #expect(invoice.key == sample.key && !invoice.lines.isEmpty)
                #expect(invoice.lines.allSatisfy { $0.cost >= 0 && $0.sold.amount >= 0 })
                #expect(invoice.lines.allSatisfy { 1...60 ~= $0.code.unicodeScalars.count })
            } catch {
                outcomes.insert(error.reason)
                #expect(error.description.unicodeScalars.count < 500)
            }
        }
        #expect(outcomes.isSuperset(of: [nil, .notXML, .invalidField, .unauthorized, .test]))
    }

    /// Changes bytes, which mostly reaches Expat, or one element's text, which reaches the reading of fields.
    private func mutate(_ file: inout [UInt8], _ random: inout SplitMix) {
        let start = Int.random(in: 0...file.count, using: &random)
        let end = min(file.count, start + Int.random(in: 0...40, using: &random))
        let texts = [
            "", "0", "2", ".", "1.", "-1", "1e9", "9999999999999.99", "99999999999.9999", "٣",
            "\u{301}", "&#x9B;", "&#0;", "<![CDATA[7]]>", "<a>1</a>", "2027-00-00", "2027-13-+1",
            String(repeating: "9", count: 700),
        ]
        switch random.pick([0, 1, 2, 3, 3, 3, 3]) {
        case 0: file.removeSubrange(start..<end)
        case 1: file.insert(contentsOf: Array(file[start..<end]), at: start)
        case 2: file.insert(UInt8.random(in: 0...255, using: &random), at: start)
        default:
            guard let open = file[start...].firstIndex(of: UInt8(ascii: ">")),
                let close = file[open...].firstIndex(of: UInt8(ascii: "<"))
            else { return }
            file.replaceSubrange(open + 1..<close, with: random.pick(texts).utf8)
        }
    }
}
