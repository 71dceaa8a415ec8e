import Foundation

/// A workbook of Excel, LibreOffice or Google (`.xlsx`): which sheets it has, and what its cells mean.
struct Workbook {
    struct Sheet {
        var name: String
        var path: String
        var isHidden: Bool
    }

    let archive: ZipArchive
    private(set) var sheets: [Sheet] = []
    /// Days are counted from 1904, as old Macs did, and not from 1900.
    private(set) var countsFrom1904 = false
    private(set) var formats: [CellFormat] = []
    /// The texts that cells name by number.
    private(set) var texts = SharedTexts()

    init(_ archive: ZipArchive, name: String) throws(ByteSourceError) {
        self.archive = archive
        do {
            try readSheets()
            if archive.has("xl/styles.xml") { try readFormats() }
            if archive.has("xl/sharedStrings.xml") { try readTexts() }
        } catch {
            throw error as? ByteSourceError
                ?? ByteSourceError(description: "\(name) is no workbook that can be read: \(error)")
        }
    }

    /// The sheet of a name, in any letter case; without one, the first that is shown.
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

    private mutating func readSheets() throws {
        var targets: [String: String] = [:]
        try read("xl/_rels/workbook.xml.rels") { event in
            guard case .start("Relationship", let facts) = event, let id = facts["Id"],
                let target = facts["Target"]
            else { return }
            targets[id] = target.hasPrefix("/") ? String(target.dropFirst()) : "xl/" + target
        }
        var found: [Sheet] = []
        var is1904 = false
        try read("xl/workbook.xml") { event in
            switch event {
            case .start("workbookPr", let facts):
                is1904 = ["1", "true"].contains(facts["date1904"] ?? "")
            case .start("sheet", let facts):
                guard let name = facts["name"], let path = facts["id"].flatMap({ targets[$0] })
                else { return }
                let isHidden = facts["state"] ?? "visible" != "visible"
                found.append(Sheet(name: name, path: path, isHidden: isHidden))
            default: break
            }
        }
        (sheets, countsFrom1904) = (found, is1904)
    }

    private mutating func readFormats() throws {
        var codes: [Int: String] = [:]
        var found: [CellFormat] = []
        var isInCells = false
        try read("xl/styles.xml") { event in
            switch event {
            case .start("numFmt", let facts):
                guard let id = facts["numFmtId"].flatMap({ Int($0) }) else { return }
                codes[id] = facts["formatCode"]
            case .start("cellXfs", _): isInCells = true
            case .end("cellXfs"): isInCells = false
            case .start("xf", let facts) where isInCells:
                let id = facts["numFmtId"].flatMap { Int($0) } ?? 0
                found.append(CellFormat(id: id, code: codes[id]))
            default: break
            }
        }
        formats = found
    }

    private mutating func readTexts() throws {
        var all = SharedTexts()
        var text: [UInt8] = []
        var isText = false
        // How words are read aloud is beside the text, and none of it.
        var isSpoken = false
        try read("xl/sharedStrings.xml") { event in
            switch event {
            case .start("si", _): text.removeAll(keepingCapacity: true)
            case .end("si"): all.append(text)
            case .start("rPh", _): isSpoken = true
            case .end("rPh"): isSpoken = false
            case .start("t", _): isText = !isSpoken
            case .end("t"): isText = false
            case .text(let bytes) where isText: text += bytes
            default: break
            }
        }
        texts = all
    }

    func read(_ path: String, _ tell: (XMLScanner.Event) throws -> Void) throws {
        var scanner = XMLScanner()
        var failure: (any Error)?
        try archive.unpack(path) { (piece) throws(ByteSourceError) in
            guard failure == nil else { return }
            do { try scanner.take(piece, tell) } catch { failure = error }
        }
        if let failure { throw failure }
    }
}

/// Many texts, by number.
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

/// What a number in a cell is shown as, as far as it changes what it says.
enum CellFormat: Equatable {
    case number
    /// With zeros before it, as codes have them.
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
        // Letters in quotes and brackets are text, colours and currencies.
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
