/// A stateless scanner that finds the end of one CSV record (RFC 4180), and splits the record into fields.
///
/// ```
///            "               "
/// start ──────▶ quoted ──────────▶ closing ──▶ , or line end
///   │             ▲  any byte        │ "
///   │             └──────────────────┘ (an escaped quote)
///   └─ any other byte ▶ plain ──▶ , or line end
/// ```
/// Lines end with LF or CRLF, and the last line needs no line end. Spaces around a field or around its quotes are
/// dropped. Spaces within quotes are kept.
///
/// Spreadsheets quote the fields of tab-separated files, but other programs don't. With tabs, a quote that can't be
/// quoting is therefore ordinary text, as in `TV 32" LED`.
struct CSVScanner: Sendable {
    /// The result of scanning the start of the input.
    enum Scan: Equatable {
        /// A complete record that takes up `bytes`, including its line end.
        case record(bytes: Int)
        /// The input ends before the record does, so the caller must supply more bytes.
        case needsMore
        /// The record is malformed.
        ///
        /// Only its first line is lost, so reading continues after `bytes`.
        case malformed(CSVProblem, bytes: Int)
        /// The line doesn't end within the limit of a record.
        case endlessLine
    }

    private enum State {
        case start
        case plain
        case quoted
        case closing
        /// A space has followed the closing quote, so another quote is not an escaped one.
        case closed
    }

    var limits: CSVLimits
    /// The byte that separates fields.
    var separator = UInt8(ascii: ",")

    /// Scans one record from the start of `input`.
    /// - Parameters:
    ///   - input: The unread bytes, which must not be empty.
    ///   - isWhole: Whether `input` reaches to the end of the file.
    ///   - record: Receives the fields.
    /// - Returns: The record's length, or the reason why there is no record.
    func scan(_ input: Span<UInt8>, isWhole: Bool, into record: inout TableRow) -> Scan {
        let result = scan(input, isWhole: isWhole, hasQuoting: true, into: &record)
        guard separator == Byte.tab, case .malformed(.textAfterQuote, _) = result else {
            return result
        }
        return scan(input, isWhole: isWhole, hasQuoting: false, into: &record)
    }

    private func scan(
        _ input: Span<UInt8>,
        isWhole: Bool,
        hasQuoting: Bool,
        into record: inout TableRow
    ) -> Scan {
        record.reset()
        var state = State.start
        var quoted = (hasTab: false, hasLineEnd: false)
        let end = min(input.count, limits.recordBytesMax)
        var index = 0
        while index < end {
            let byte = input[index]
            index += 1
            switch (state, byte) {
            case (.quoted, Byte.quote):
                // Otherwise two literal quotes on different lines would swallow the lines between them.
                guard separator != Byte.tab || !quoted.hasTab || !quoted.hasLineEnd else {
                    return malformed(.unclosedQuote, input, isWhole: isWhole)
                }
                state = .closing
            case (.quoted, _):
                if byte == Byte.tab { quoted.hasTab = true }
                if byte == Byte.lineFeed { quoted.hasLineEnd = true }
                take(byte, &record)
            case (.closing, Byte.quote):
                take(byte, &record)
                state = .quoted
            case (_, separator):
                endField(after: state, &record)
                state = .start
            case (_, Byte.lineFeed):
                endField(after: state, &record)
                return .record(bytes: index)
            case (_, Byte.carriageReturn):
                guard index < input.count else {
                    // A lone carriage return at the end of the file counts as a line end.
                    guard isWhole else { return shortage(input, isWhole: isWhole, state) }
                    endField(after: state, &record)
                    return .record(bytes: index)
                }
                guard input[index] == Byte.lineFeed else {
                    return malformed(.strayCarriageReturn, input, isWhole: isWhole)
                }
            case (.start, Byte.quote) where hasQuoting:
                state = .quoted
                quoted = (false, false)
            case (.start, Byte.space), (.start, Byte.tab): continue
            case (.closing, Byte.space), (.closing, Byte.tab), (.closed, Byte.space),
                (.closed, Byte.tab):
                state = .closed
            case (.plain, Byte.quote) where separator != Byte.tab && !record.isOpenFieldTextFormula:
                return malformed(.quoteInField, input, isWhole: isWhole)
            case (.closing, _), (.closed, _):
                return malformed(.textAfterQuote, input, isWhole: isWhole)
            case (.start, _), (.plain, _):
                take(byte, &record)
                state = .plain
            }
        }
        guard isWhole, end == input.count, state != .quoted else {
            return shortage(input, isWhole: isWhole, state)
        }
        endField(after: state, &record)
        return .record(bytes: end)
    }

    private func take(_ byte: UInt8, _ record: inout TableRow) {
        guard record.problem == nil else { return }
        guard record.openFieldBytes < limits.fieldBytesMax else {
            record.note(.fieldTooLong(max: limits.fieldBytesMax))
            return
        }
        record.append(byte)
    }

    private func endField(after state: State, _ record: inout TableRow) {
        guard record.problem == nil else { return }
        if state == .plain { record.trimOpenField() }
        record.unwrapOpenField()
        guard record.count < limits.fieldsMax else {
            record.note(.tooManyFields(max: limits.fieldsMax))
            return
        }
        record.endField()
    }

    /// Handles input that ends before the record does: asks for more, or reports the record as malformed.
    private func shortage(_ input: Span<UInt8>, isWhole: Bool, _ state: State) -> Scan {
        if input.count < limits.recordBytesMax, !isWhole { return .needsMore }
        let problem: CSVProblem =
            state == .quoted ? .unclosedQuote : .recordTooLong(max: limits.recordBytesMax)
        return malformed(problem, input, isWhole: isWhole)
    }

    private func malformed(_ problem: CSVProblem, _ input: Span<UInt8>, isWhole: Bool) -> Scan {
        let end = min(input.count, limits.recordBytesMax)
        for index in 0..<end where input[index] == Byte.lineFeed {
            return .malformed(problem, bytes: index + 1)
        }
        if isWhole, end == input.count { return .malformed(problem, bytes: end) }
        return input.count < limits.recordBytesMax ? .needsMore : .endlessLine
    }
}

private enum Byte {
    static let space = UInt8(ascii: " ")
    static let tab = UInt8(ascii: "\t")
    static let quote = UInt8(ascii: "\"")
    static let lineFeed = UInt8(ascii: "\n")
    static let carriageReturn = UInt8(ascii: "\r")
}
