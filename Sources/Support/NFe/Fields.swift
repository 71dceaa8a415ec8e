/// Reads the values below one element, and names the field in each error.
struct Fields {
    let element: XMLElement
    /// What an error says before the field's path, such as `line 3: `.
    var context = ""

    /// Returns the element at a path such as `ide/nNF`, in which `*` stands for the first child.
    func find(_ path: String) -> XMLElement? {
        path.split(separator: "/").reduce(element) { parent, name -> XMLElement? in
            name == "*" ? parent?.children.first : parent?[name]
        }
    }

    /// Returns the elements with this name at any depth, including this one, in the order of the file.
    func all(_ name: String) -> [Fields] {
        element.name == name ? [self] : element.children.flatMap { Fields(element: $0).all(name) }
    }

    func invalid(_ path: String, _ rule: String) -> InvoiceError {
        InvoiceError(
            .invalidField,
            "\(context)the field \(path) \(rule); ask the supplier for the original XML file"
        )
    }

    /// Returns a field's text, or nil if the field is missing or empty.
    func optional(_ path: String, max: Int) throws(InvoiceError) -> String? {
        guard let text = find(path)?.text, !text.isEmpty else { return nil }
        guard text.unicodeScalars.count <= max else {
            throw invalid(path, "has more than \(max) characters")
        }
        return text
    }

    func text(_ path: String, max: Int) throws(InvoiceError) -> String {
        guard let text = try optional(path, max: max) else { throw invalid(path, "is missing") }
        return text
    }

    func digits(_ path: String, max: Int) throws(InvoiceError) -> String {
        let text = try text(path, max: max)
        guard text.utf8.allSatisfy(\.isDigit) else { throw invalid(path, "must be a whole number") }
        return text
    }

    /// Returns a decimal number of at most 15 digits, multiplied by 10 to the power of `places`.
    func decimal(_ path: String, places: Int) throws(InvoiceError) -> Int64 {
        let parts = try text(path, max: 16).utf8
            .split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let fraction = parts.count == 2 ? Array(parts[1]) : []
        guard parts.count <= 2, parts[0].count <= 15 - places, fraction.count <= places,
            parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy(\.isDigit) })
        else { throw invalid(path, "must be a number with a point and at most \(places) decimals") }
        let zeros = repeatElement(UInt8(ascii: "0"), count: places - fraction.count)
        return (Array(parts[0]) + fraction + zeros).reduce(0) { $0 * 10 + Int64($1 - 48) }
    }

    /// Returns an amount of money, or nil if the field is missing.
    func amount(_ path: String) throws(InvoiceError) -> Int64? {
        find(path) == nil ? nil : try decimal(path, places: 2)
    }

    /// Returns the sum of the amounts of money that are present.
    func sum(_ paths: String...) throws(InvoiceError) -> Int64 {
        var sum: Int64 = 0
        for path in paths { sum += try amount(path) ?? 0 }
        return sum
    }

    /// Returns the day of a date or time, as `YYYY-MM-DD`.
    func day(_ path: String) throws(InvoiceError) -> String {
        let day = String(try text(path, max: 25).prefix(10))
        let parts = day.split(separator: "-")
        let numbers = parts.compactMap { $0.utf8.allSatisfy(\.isDigit) ? Int($0) : nil }
        guard parts.map(\.count) == [4, 2, 2], numbers.count == 3, 2000...2099 ~= numbers[0],
            1...12 ~= numbers[1], 1...Self.days(in: numbers[1], of: numbers[0]) ~= numbers[2]
        else { throw invalid(path, "must start with a date such as 2027-01-31") }
        return day
    }

    private static func days(in month: Int, of year: Int) -> Int {
        [31, year.isMultiple(of: 4) ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1]
    }

    /// Returns the CNPJ or CPF of a party, or nil if it has neither.
    func taxID(_ party: String) throws(InvoiceError) -> String? {
        for (name, length) in [("CNPJ", 14), ("CPF", 11)] {
            guard let text = try optional("\(party)/\(name)", max: length) else { continue }
            guard text.utf8.count == length, text.utf8.allSatisfy(\.isDigitOrCapital) else {
                throw invalid("\(party)/\(name)", "must have \(length) digits or capitals")
            }
            return text
        }
        return nil
    }

    /// Returns a barcode, or nil for `SEM GTIN`, zeros and anything else that can't identify a product.
    func gtin(_ path: String) -> String? {
        guard let text = find(path)?.text, [8, 12, 13, 14].contains(text.utf8.count),
            text.utf8.allSatisfy(\.isDigit), text.contains(where: { $0 != "0" })
        else { return nil }
        return text
    }
}

extension UInt8 {
    var isDigit: Bool { UInt8(ascii: "0")...UInt8(ascii: "9") ~= self }
    var isDigitOrCapital: Bool { isDigit || UInt8(ascii: "A")...UInt8(ascii: "Z") ~= self }
}
