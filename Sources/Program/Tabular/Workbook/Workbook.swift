import Foundation
import ProcessSupport
import XML

/// An `.xlsx` workbook from Excel, LibreOffice or Google Sheets: its sheets, cell formats and shared strings.
struct Workbook {
    struct Sheet {
        var name: String
        var path: String
        var isHidden: Bool
    }

    private let archive: ZipArchive
    private let name: String
    private(set) var sheets: [Sheet] = []
    /// Whether dates count days from 1904, as on old Macs, instead of from 1900.
    private(set) var countsFrom1904 = false
    /// Whether the program that wrote the workbook didn't compute its formulas, so that a stored 0 is only a
    /// placeholder.
    private(set) var needsCalculation = false
    private(set) var formats: [CellFormat] = []
    /// The shared strings, which cells refer to by index.
    private(set) var texts = SharedTexts()

    init(_ archive: ZipArchive, name: String) throws(ByteSourceError) {
        self.archive = archive
        self.name = name
        // Some programs leave relationships out and rely on Excel's paths.
        let main =
            try relationships(of: "").path(type: "officeDocument") ?? "xl/workbook.xml"
        let parts = try relationships(of: main)
        try readSheets(main, parts)
        let styles = parts.path(type: "styles")
        if styles != nil || archive.has("xl/styles.xml") {
            try readFormats(styles ?? "xl/styles.xml")
        }
        // A missing table of shared strings is an error only if a cell refers to it.
        let texts = parts.path(type: "sharedStrings") ?? "xl/sharedStrings.xml"
        if archive.has(texts) { try readTexts(texts) }
    }

    /// Returns the sheet with the given name, ignoring case, or the first visible sheet if no name is given.
    func sheet(named wanted: String?, in file: String) throws(ByteSourceError) -> Sheet {
        let found =
            wanted.map { name in
                sheets.first { $0.name.lowercased() == name.lowercased() }
            } ?? sheets.first { !$0.isHidden } ?? sheets.first
        guard let found else {
            let names = sheets.map(\.name).joined(separator: ", ")
            throw ByteSourceError(
                description: "\(file) has no sheet '\(wanted ?? "")'; it has \(names)"
            )
        }
        return found
    }

    // MARK: - Parts

    private func relationships(of part: String) throws(ByteSourceError) -> PartRelationships {
        var found = PartRelationships()
        let path = PartRelationships.path(for: part)
        if archive.has(path) { try read(path) { found.take($0, of: part) } }
        return found
    }

    private mutating func readSheets(
        _ path: String,
        _ parts: PartRelationships
    ) throws(ByteSourceError) {
        var found: [Sheet] = []
        var is1904 = false
        var isUncalculated = false
        try read(path) { [name] event in
            switch event {
            case .start("workbookPr", let facts):
                // Excel writes a second element of this name, without the date system, in an extension.
                is1904 = is1904 || ["1", "true"].contains(facts["date1904"] ?? "")
            case .start("calcPr", let facts):
                isUncalculated =
                    ["1", "true"].contains(facts["fullCalcOnLoad"] ?? "")
                    || ["0", "false"].contains(facts["calcOnSave"] ?? "")
            case .start("sheet", let facts):
                let title = CellText.unescaped(Array((facts["name"] ?? "").utf8))
                let isHidden = facts["state"] ?? "visible" != "visible"
                // Skipping a missing visible sheet would silently import the next one instead.
                guard let path = facts["id"].flatMap(parts.path(id:)) else {
                    if isHidden { return }
                    throw ByteSourceError.damagedWorkbook(name, "one of its sheets is missing")
                }
                found.append(
                    Sheet(
                        name: String(decoding: title, as: UTF8.self),
                        path: path,
                        isHidden: isHidden
                    )
                )
            default: break
            }
        }
        (sheets, countsFrom1904, needsCalculation) = (found, is1904, isUncalculated)
    }

    private mutating func readFormats(_ path: String) throws(ByteSourceError) {
        var custom: [Int: CellFormat] = [:]
        var found: [CellFormat] = []
        var isInCells = false
        try read(path) { event in
            switch event {
            case .start("numFmt", let facts):
                guard let id = facts["numFmtId"].flatMap({ Int($0) }) else { return }
                custom[id] = CellFormat(id: id, code: facts["formatCode"])
            case .start("cellXfs", _): isInCells = true
            case .end("cellXfs"): isInCells = false
            case .start("xf", let facts) where isInCells:
                let id = facts["numFmtId"].flatMap { Int($0) } ?? 0
                found.append(custom[id] ?? CellFormat(id: id, code: nil))
            default: break
            }
        }
        formats = found
    }

    private mutating func readTexts(_ path: String) throws(ByteSourceError) {
        var all = SharedTexts()
        var text = RichText()
        try read(path) { event in
            switch event {
            case .start("si", _): text = RichText()
            case .end("si"): all.append(text.bytes)
            default: text.take(event)
            }
        }
        texts = all
    }

    /// Passes the XML of a part to `handle`, and throws if the part is damaged or incomplete.
    func read(
        _ path: String,
        _ handle: (XMLReader.Event) throws -> Void
    ) throws(ByteSourceError) {
        let nextChunk = try archive.open(path)
        do {
            try XMLReader.read(depthMax: 256, from: nextChunk, handle)
        } catch let error as ByteSourceError {
            throw error
        } catch {
            // Unpack the rest, because a wrong checksum is the better explanation.
            while try !nextChunk().isEmpty {}
            let cause = (error as? SheetRows.Invalid)?.cause
            throw .damagedWorkbook(
                name,
                cause ?? "\(Printable.text(path)) is not complete and valid XML"
            )
        }
    }
}

/// A workbook's table of shared strings, stored compactly and accessed by index.
struct SharedTexts {
    private var bytes: [UInt8] = []
    private var ends: [Int] = []

    mutating func append(_ text: [UInt8]) {
        bytes += text
        ends.append(bytes.count)
    }

    subscript(index: Int) -> ArraySlice<UInt8>? {
        guard ends.indices.contains(index) else { return nil }
        return bytes[(index == 0 ? 0 : ends[index - 1])..<ends[index]]
    }
}

/// The aspects of a cell's number format that change the cell's meaning.
enum CellFormat: Equatable {
    case number
    /// The number is padded with leading zeros to this many digits, as codes are.
    case padded(Int)
    case date

    init(id: Int, code: String?) {
        guard let code else {
            self = 14...22 ~= id || 45...47 ~= id ? .date : .number
            return
        }
        if !code.isEmpty, code.allSatisfy({ $0 == "0" }) {
            self = code.count > 1 ? .padded(code.count) : .number
            return
        }
        // Ignore letters in quotes and brackets, which are literal text, colours and currencies.
        var shown = ""
        var closing: Character?
        var isEscaped = false
        for letter in code.prefix(while: { $0 != ";" }).lowercased() {
            if isEscaped {
                isEscaped = false
            } else if let close = closing {
                if letter == close { closing = nil }
            } else {
                switch letter {
                case "\\", "_", "*": isEscaped = true
                case "\"": closing = "\""
                case "[": closing = "]"
                default: shown.append(letter)
                }
            }
        }
        self =
            shown.contains { "ymdhs".contains($0) } && !shown.contains("general") ? .date : .number
    }
}
