/// Makes the rows of a sheet out of its XML, as CSV of a kind of its own.
///
/// The first field is the row's number; numbers begin with a mark that no text has. So a sheet is unpacked
/// once, read several times, and never in memory whole.
struct SheetRows {
    /// Stands before fields that are numbers by their type.
    static let numberMark = UInt8(0x01)

    private let workbook: Workbook
    private var row = 0
    private var column = 0
    private var cells: [(column: Int, text: [UInt8], isNumber: Bool)] = []
    private var type = ""
    private var format = CellFormat.number
    private var value: [UInt8] = []
    private var isValue = false
    private(set) var hiddenRows = 0

    /// What rows of spreadsheets can have.
    private static let columnsMax = 16_384

    init(_ workbook: Workbook) { self.workbook = workbook }

    /// Takes a part of the sheet; gives a row when it is whole.
    mutating func take(_ event: XMLScanner.Event) -> [UInt8]? {
        switch event {
        case .start("row", let facts):
            row = facts["r"].flatMap { Int($0) } ?? row + 1
            column = 0
            cells.removeAll(keepingCapacity: true)
            if ["1", "true"].contains(facts["hidden"] ?? "") { hiddenRows += 1 }
        case .start("c", let facts):
            column = facts["r"].flatMap(Self.column) ?? column + 1
            type = facts["t"] ?? "n"
            let style = facts["s"].flatMap { Int($0) } ?? 0
            format = workbook.formats.indices.contains(style) ? workbook.formats[style] : .number
            value.removeAll(keepingCapacity: true)
        case .start("v", _), .start("t", _): isValue = true
        case .end("v"), .end("t"): isValue = false
        case .text(let bytes) where isValue: value += bytes
        case .end("c"): endCell()
        case .end("row"): return line()
        default: break
        }
        return nil
    }

    private mutating func endCell() {
        guard !value.isEmpty, 1...Self.columnsMax ~= column else { return }
        switch type {
        case "s":
            let index = Int(String(decoding: value, as: UTF8.self))
            cells.append((column, Array(index.flatMap { workbook.texts[$0] } ?? []), false))
        case "n":
            let text = CellNumber.text(
                String(decoding: value, as: UTF8.self),
                format,
                from1904: workbook.countsFrom1904
            )
            cells.append((column, Array(text.utf8), format == .number))
        default: cells.append((column, value, false))
        }
    }

    private func line() -> [UInt8] {
        var line = Array("\(row)".utf8)
        var at = 0
        for cell in cells where cell.column > at {
            for _ in at..<cell.column { line.append(UInt8(ascii: ",")) }
            at = cell.column
            line.append(UInt8(ascii: "\""))
            if cell.isNumber { line.append(Self.numberMark) }
            for byte in cell.text {
                if byte == UInt8(ascii: "\"") { line.append(byte) }
                line.append(byte)
            }
            line.append(UInt8(ascii: "\""))
        }
        line.append(UInt8(ascii: "\n"))
        return line
    }

    /// `C5` is in the third column.
    private static func column(_ reference: String) -> Int? {
        var column = 0
        for byte in reference.utf8 {
            guard UInt8(ascii: "A")...UInt8(ascii: "Z") ~= byte else { break }
            column = column * 26 + Int(byte - UInt8(ascii: "A")) + 1
            guard column <= columnsMax else { return nil }
        }
        return column > 0 ? column : nil
    }
}
