import Barcodes
import Testing

struct BarcodeTests {
    private static let layouts = ScaleLayout.list("20IIIIIWWWWWC 2IIIIXXPPPPPC")

    @Test(arguments: [
        ("04252614", "00042100005264"), ("425261", "00042100005264"),
        ("]E04006381333931", "04006381333931"), ("96385074", "00000096385074"),
        ("0-306-40615-2", "09780306406157"), ("ISBN 978-0-306-40615-7", "09780306406157"),
        ("ISBN-10: 080442957x", "09780804429573"), ("978030640615751299", "09780306406157"),
        ("978-0-306-40615-7 51299", "09780306406157"), ("977123456700305", "09771234567003"),
        ("04210000526451299", "00042100005264"),
    ])
    func `a short form, a book's number and an add-on give the GTIN`(text: String, gtin: String) {
        #expect(Barcode(text).gtin == gtin)
        #expect(Barcode(text).candidates.first == text)
        #expect(Barcode(text).candidates.contains(gtin))
    }

    @Test(arguments: [
        ("042100005264", "04252614"), ("9780306406157", "0306406152"),
        ("9780306406157", "0-306-40615-2"), ("0306406152", "978-0-306-40615-7"),
        ("9780804429573", "080442957X"), ("9791090636071", "979-10-90636-07-1"),
    ])
    func `a scan finds the other ways to write its number`(text: String, stored: String) {
        #expect(Barcode(text).candidates.contains(stored))
    }

    @Test(arguments: [
        "", "]", "HAM-1", "4006381333932", "04252615", "0306406153", "0104006381333932",
        "https://example.com/01/4006381333932", "(01)", "２０００００２００１０２７",
    ])
    func `a text with a wrong check digit or no standard is only itself`(text: String) {
        let code = Barcode(text, layouts: Self.layouts)
        #expect(code.candidates == [text])
        #expect(code.gtin == nil && !code.isInScaleRange)
    }

    @Test(arguments: [
        "010400638133393117270200310300125010LOT-1",
        "]d2010400638133393110LOT-1\u{1D}172702003103001250",
        "]C1\u{1D}3103001250172702000104006381333931",
        "(01) 04006381333931 (10) LOT-1 (17) 270200 (3103) 001250",
        "https://shop.example/p/01/4006381333931/10/LOT-1?utm=1&17=270200&3103=001250#top",
    ])
    func `every form of a GS1 code gives the same fields`(text: String) {
        let code = Barcode(text)
        #expect(code.gtin == "04006381333931")
        #expect(code.expiry?.text(inYear: 2027) == "2027-02-28")
        #expect(code.amount?.value == 1_250 && code.amount?.decimals == 3)
        #expect(code.amount?.unit == .kilogram)
    }

    @Test func `a count belongs to the kind of GTIN that it follows`() {
        #expect(Barcode("01040063813339313012").count == .pieces(12))
        #expect(Barcode("02040063813339313712").count == .packages(12))
        #expect(Barcode("01040063813339313712").count == nil)
    }

    @Test func `a lost separator or a bad field leaves the item known`() {
        for rest in ["10LOT17270200", "301217270200", "17271301", "17270230", "3109001250"] {
            let code = Barcode("0104006381333931" + rest)
            #expect(code.gtin == "04006381333931")
            #expect(code.expiry == nil && code.count == nil && code.amount == nil)
        }
    }

    @Test func `a year is at most 49 years past and 50 ahead`() {
        let date = { Barcode("010400638133393115" + $0).expiry?.text(inYear: 2027) }
        #expect(date("770101") == "2077-01-01")
        #expect(date("780101") == "1978-01-01")
        #expect(date("280200") == "2028-02-29")
    }

    @Test func `the first layout that fits reads a scale's label`() {
        let weighed = Barcode("2000002001027", layouts: Self.layouts).scaleLabel
        #expect(weighed?.item == 2 && weighed?.value == .weight(102))
        let priced = Barcode("2123400008723", layouts: Self.layouts).scaleLabel
        #expect(priced?.item == 1_234 && priced?.value == .price(872))
        #expect(Barcode("02000002001027", layouts: Self.layouts).scaleLabel == weighed)
        #expect(Barcode("2000002001027").isInScaleRange)
        #expect(Barcode("200002001023").isInScaleRange)
        #expect(Barcode("2000002001027").scaleLabel == nil)
        #expect(Barcode("2000002001028", layouts: Self.layouts).scaleLabel == nil)
    }

    @Test(arguments: [
        "", "20IIIIIWWWWC", "30IIIIIWWWWWC", "20IIIIIWWWWWW", "20IIIIIWWPPPC", "2IIWWWWWIIIIC",
        "2000000WWWWWC", "20IIIIIXXXXXC", "20iiiiiwwwwwc", "20IIIICWWWWWC",
    ])
    func `a mask that breaks the rule is refused`(mask: String) {
        #expect(ScaleLayout(mask) == nil)
    }
}
