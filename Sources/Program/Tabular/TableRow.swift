import CSVText
import Foundation

/// One row of a table from any kind of file.
///
/// Readers reuse the same value for row after row, to avoid allocations.
package struct TableRow: Sendable {
    /// The line of the file, or the row of the sheet, on which the row begins, counted from 1.
    package var line = 0
    /// Whether the row may have fewer fields than the header, because workbooks omit trailing empty cells.
    package var mayBeShort = false
    /// The reason why the row is unusable.
    ///
    /// If it is set, the fields are meaningless.
    package var problem: CSVProblem?

    /// The bytes of all fields, each followed by a comma.
    package private(set) var bytes: [UInt8] = []
    /// The offset in `bytes` at which each field ends.
    private(set) var ends: [Int] = []
    /// The indexes of the fields that a workbook types as numbers.
    ///
    /// Their decimal separator is always a point.
    private var numbers: [Int] = []
    /// The cells that have no usable value according to their workbook.
    private var cellProblems: [(index: Int, problem: CellProblem)] = []

    package var count: Int { ends.count }

    /// Whether the row is well formed and all of its fields are empty.
    package var isBlank: Bool { problem == nil && ends.indices.allSatisfy(isEmpty) }

    /// Returns whether a field is missing, empty or only whitespace.
    package func isEmpty(_ index: Int) -> Bool {
        index >= ends.count || trimmedRange(index).isEmpty
    }

    /// Returns whether a field has only digits, so that the decimal separator doesn't matter for it.
    package func isDigits(_ index: Int) -> Bool {
        index < ends.count && bytes[start(of: index)..<ends[index]].allSatisfy(Self.isDigit)
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte
    }

    /// Returns whether the workbook types this field as a number.
    package func isNumber(_ index: Int) -> Bool { numbers.contains(index) }

    /// Returns why a cell has no usable value, or nil if it has one.
    package func cellProblem(_ index: Int) -> CellProblem? {
        if let marked = cellProblems.first(where: { $0.index == index }) { return marked.problem }
        guard index < ends.count, bytes[start(of: index)] == UInt8(ascii: "#") else { return nil }
        return CellProblem.errorTexts.contains(trimmed(index)) ? .error : nil
    }

    /// The text of a field, or an empty string if the row is too short.
    ///
    /// The row must have no `problem`.
    package subscript(index: Int) -> String {
        guard index < ends.count else { return "" }
        return text(FormulaGuard.text(bytes[start(of: index)..<ends[index]]))
    }

    /// All fields as the file has them, without unescaping, or none if the row has a `problem`.
    package var fields: [String] {
        problem == nil ? ends.indices.map { text(bytes[start(of: $0)..<ends[$0]]) } : []
    }

    /// The text of a field without the spaces and tabs around it.
    package func trimmed(_ index: Int) -> String {
        guard index < ends.count else { return "" }
        return text(FormulaGuard.text(bytes[trimmedRange(index)]))
    }

    /// Decodes a field, and composes any combining accents with their letters (NFC).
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

    /// Empties the row, but keeps its storage for reuse.
    mutating func reset() {
        problem = nil
        bytes.removeAll(keepingCapacity: true)
        ends.removeAll(keepingCapacity: true)
        numbers.removeAll(keepingCapacity: true)
        cellProblems.removeAll(keepingCapacity: true)
    }

    mutating func append(_ byte: UInt8) { bytes.append(byte) }

    /// The length in bytes of the field that is being filled.
    var openFieldBytes: Int { bytes.count - (ends.last.map { $0 + 1 } ?? 0) }

    /// Removes trailing whitespace from the field that is being filled.
    mutating func trimOpenField() {
        var spaces = 0
        while spaces < openFieldBytes, Self.isSpace(bytes[bytes.count - 1 - spaces]) { spaces += 1 }
        bytes.removeLast(spaces)
    }

    /// Whether the field that is being filled begins like `="0123"`, with which exporters keep a code as text.
    var isOpenFieldTextFormula: Bool {
        let length = openFieldBytes
        return length > 0 && bytes[bytes.count - length] == UInt8(ascii: "=")
            && (length == 1 || bytes[bytes.count - length + 1] == UInt8(ascii: "\""))
    }

    /// Replaces `="0123"` with `0123` in the field that is being filled.
    mutating func unwrapOpenField() {
        guard isOpenFieldTextFormula, openFieldBytes > 2 else { return }
        let start = bytes.count - openFieldBytes
        guard bytes[(start + 2)...].firstIndex(of: UInt8(ascii: "\"")) == bytes.count - 1 else {
            return
        }
        bytes.removeLast()
        bytes.removeSubrange(start..<start + 2)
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

    /// Records a problem, unless the row already has one.
    mutating func note(_ next: CSVProblem) {
        if problem == nil { problem = next }
    }

    package init() {}
}
