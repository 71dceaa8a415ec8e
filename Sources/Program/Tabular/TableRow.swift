import Foundation

/// One row of a table, whatever file it comes from; the same storage serves row after row.
package struct TableRow: Sendable {
    /// The line of the file, or the row of the sheet, on which it begins, from 1.
    package var line = 0
    /// Its file leaves out what is empty at its end, as workbooks do.
    package var mayBeShort = false
    /// Why it can't be used; its fields mean nothing then.
    package var problem: CSVProblem?

    /// The fields' bytes, each followed by a comma.
    ///
    /// The commas keep the halves of a broken UTF-8 sequence in two fields from passing as one whole.
    package private(set) var bytes: [UInt8] = []
    /// Where each field ends in `bytes`.
    private(set) var ends: [Int] = []
    /// The fields that are numbers by their type, as workbooks have them; their decimal sign is a point.
    private var numbers: [Int] = []
    /// The cells that have no usable value according to their workbook.
    private var cellProblems: [(index: Int, problem: CellProblem)] = []

    package var count: Int { ends.count }

    /// A row without anything on it.
    package var isBlank: Bool { problem == nil && ends.indices.allSatisfy(isEmpty) }

    /// Nothing stands there, or only spaces.
    package func isEmpty(_ index: Int) -> Bool {
        index >= ends.count || trimmedRange(index).isEmpty
    }

    /// It is digits alone: a number that can be read in one way.
    package func isDigits(_ index: Int) -> Bool {
        index < ends.count && bytes[start(of: index)..<ends[index]].allSatisfy(Self.isDigit)
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte
    }

    /// Its type says that it is a number.
    package func isNumber(_ index: Int) -> Bool { numbers.contains(index) }

    /// Returns why a cell has no usable value, or nil if it has one.
    package func cellProblem(_ index: Int) -> CellProblem? {
        if let marked = cellProblems.first(where: { $0.index == index }) { return marked.problem }
        guard index < ends.count, bytes[start(of: index)] == UInt8(ascii: "#") else { return nil }
        return CellProblem.errorTexts.contains(trimmed(index)) ? .error : nil
    }

    /// The text of a field; empty when the row is too short for it.
    ///
    /// - Precondition: there is no problem.
    package subscript(index: Int) -> String {
        guard index < ends.count else { return "" }
        return text(FormulaGuard.text(bytes[start(of: index)..<ends[index]]))
    }

    /// All fields as the file has them; none when there is a problem.
    package var fields: [String] {
        problem == nil ? ends.indices.map { text(bytes[start(of: $0)..<ends[$0]]) } : []
    }

    /// The text of a field without the spaces and tabs around it.
    package func trimmed(_ index: Int) -> String {
        guard index < ends.count else { return "" }
        return text(FormulaGuard.text(bytes[trimmedRange(index)]))
    }

    /// Accents that were typed or stored as letters of their own become one with theirs.
    private func text(_ bytes: ArraySlice<UInt8>) -> String {
        let text = String(decoding: bytes, as: UTF8.self)
        let hasMarks = bytes.contains { $0 == 0xCC || $0 == 0xCD }
        return hasMarks ? text.precomposedStringWithCanonicalMapping : text
    }

    private func trimmedRange(_ index: Int) -> Range<Int> {
        var (start, end) = (start(of: index), ends[index])
        while start < end {
            if Self.isSpace(bytes[start]) {
                start += 1
            } else if bytes[start...].starts(with: Self.noBreakSpace) {
                start += Self.noBreakSpace.count
            } else {
                break
            }
        }
        while start < end {
            if Self.isSpace(bytes[end - 1]) {
                end -= 1
            } else if bytes[start..<end].suffix(2).elementsEqual(Self.noBreakSpace) {
                end -= Self.noBreakSpace.count
            } else {
                break
            }
        }
        return start..<end
    }

    private static let noBreakSpace: [UInt8] = [0xC2, 0xA0]

    private static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || 0x09...0x0D ~= byte }

    private func start(of index: Int) -> Int { index == 0 ? 0 : ends[index - 1] + 1 }

    // MARK: - Filling

    /// Forgets everything but the memory.
    mutating func reset() {
        problem = nil
        bytes.removeAll(keepingCapacity: true)
        ends.removeAll(keepingCapacity: true)
        numbers.removeAll(keepingCapacity: true)
        cellProblems.removeAll(keepingCapacity: true)
    }

    mutating func append(_ byte: UInt8) { bytes.append(byte) }

    /// How long the field is that has not been ended yet.
    var openFieldBytes: Int { bytes.count - (ends.last.map { $0 + 1 } ?? 0) }

    /// Takes the spaces back that the open field ends with.
    mutating func trimOpenField() {
        var spaces = 0
        while spaces < openFieldBytes, Self.isSpace(bytes[bytes.count - 1 - spaces]) { spaces += 1 }
        bytes.removeLast(spaces)
    }

    mutating func endField() {
        ends.append(bytes.count)
        bytes.append(UInt8(ascii: ","))
    }

    /// Appends a whole field.
    mutating func append(field: String, isNumber: Bool = false, problem: CellProblem? = nil) {
        if let problem { cellProblems.append((ends.count, problem)) }
        if isNumber { numbers.append(ends.count) }
        bytes.append(contentsOf: field.utf8)
        endField()
    }

    /// Notes the first problem only.
    mutating func note(_ next: CSVProblem) {
        if problem == nil { problem = next }
    }

    /// Reads the fields' bytes as Windows-1252; notes it when they can't be that either.
    mutating func decodeWindows1252() {
        let (old, oldEnds) = (bytes, ends)
        var start = 0
        bytes.removeAll(keepingCapacity: true)
        ends.removeAll(keepingCapacity: true)
        for end in oldEnds {
            for byte in old[start..<end] {
                guard byte >= 0x80 else {
                    bytes.append(byte)
                    continue
                }
                guard let letter = Windows1252.scalar(byte).flatMap(UTF8.encode) else {
                    return note(.invalidUTF8)
                }
                bytes.append(contentsOf: letter)
            }
            endField()
            start = end + 1
        }
    }

    package init() {}
}
