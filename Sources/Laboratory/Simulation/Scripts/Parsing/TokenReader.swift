import Raft

/// Reads a line's tokens in order.
struct TokenReader {
    private let tokens: [ScriptToken]
    private var slot = 0
    let limits: ScriptLimits

    init(_ tokens: [ScriptToken], limits: ScriptLimits) {
        self.tokens = tokens
        self.limits = limits
    }

    var isAtEnd: Bool { slot == tokens.count }

    func peek(_ offset: Int = 0) -> ScriptToken? {
        slot + offset < tokens.count ? tokens[slot + offset] : nil
    }

    mutating func next() -> ScriptToken? {
        guard let token = peek() else { return nil }
        slot += 1
        return token
    }

    /// Throws if any token remains after the command.
    func end() throws(ScriptLineError) {
        guard let token = peek() else { return }
        throw ScriptLineError("unexpected \(token)")
    }

    // MARK: - Words and signs

    mutating func word(_ what: String) throws(ScriptLineError) -> String {
        guard case .word(let text)? = peek() else { throw missing(what) }
        slot += 1
        return text
    }

    /// Consumes `word` if it is the next token, and returns whether it did.
    mutating func take(_ word: String) -> Bool {
        guard peek() == .word(word) else { return false }
        slot += 1
        return true
    }

    mutating func take(_ sign: ScriptToken.Sign) -> Bool {
        guard peek() == .sign(sign) else { return false }
        slot += 1
        return true
    }

    mutating func require(_ word: String) throws(ScriptLineError) {
        guard take(word) else { throw missing("\"\(word)\"") }
    }

    mutating func require(_ sign: ScriptToken.Sign) throws(ScriptLineError) {
        guard take(sign) else { throw missing("\"\(sign.rawValue)\"") }
    }

    mutating func string(_ what: String) throws(ScriptLineError) -> String {
        guard case .string(let text)? = peek() else { throw missing(what) }
        slot += 1
        return text
    }

    /// Returns the error for a next token that isn't the expected `what`.
    func missing(_ what: String) -> ScriptLineError {
        guard let token = peek() else { return ScriptLineError("expected \(what) at the end") }
        return ScriptLineError("expected \(what) instead of \(token)")
    }

    // MARK: - Numbers

    /// Whether a number comes next.
    var isAtNumber: Bool { if case .number? = peek() { true } else { false } }

    mutating func anyNumber(_ what: String) throws(ScriptLineError) -> UInt64 {
        guard case .number(let value)? = peek() else { throw missing(what) }
        slot += 1
        return value
    }

    mutating func number(
        _ what: String,
        max: UInt64? = nil
    ) throws(ScriptLineError) -> UInt64 {
        let value = try anyNumber(what)
        let max = max ?? limits.numberMax
        guard value <= max else { throw ScriptLineError("\(what) is at most \(max)") }
        return value
    }

    /// Reads an optional count at the end of a command, which by default is unlimited.
    mutating func count(
        _ what: String,
        max: UInt64? = nil,
        default other: Int = .max
    ) throws(ScriptLineError) -> Int {
        isAtEnd ? other : Int(try number(what, max: max))
    }

    /// Reads an expected number, which may be preceded by `>=` or `<=`.
    mutating func expectedNumber(_ what: String) throws(ScriptLineError) -> ScriptNumber {
        let bound: ScriptBound =
            if take(.atLeast) { .atLeast } else if take(.atMost) { .atMost } else { .exactly }
        return ScriptNumber(bound: bound, value: try number(what))
    }

    mutating func numbers(_ what: String) throws(ScriptLineError) -> [UInt64] {
        var found: [UInt64] = []
        while isAtNumber { found.append(try number(what)) }
        return found
    }

    mutating func position(_ what: String) throws(ScriptLineError) -> LogPosition {
        let index = try number(what)
        try require(.at)
        return LogPosition(index: LogIndex(index), term: Term(try number("a term")))
    }

    /// Reads a comma-separated list in parentheses.
    mutating func set<Item>(
        _ item: (inout TokenReader) throws(ScriptLineError) -> Item
    ) throws(ScriptLineError) -> [Item] {
        try require(.open)
        var items: [Item] = []
        if take(.close) { return items }
        repeat { items.append(try item(&self)) } while take(.comma)
        try require(.close)
        return items
    }

    // MARK: - Nodes and links

    /// Reads node references for as long as words follow, and stops before any of `stops`.
    mutating func nodes(before stops: String...) throws(ScriptLineError) -> [ScriptNodes] {
        var found: [ScriptNodes] = []
        while case .word(let text)? = peek(), !stops.contains(text) {
            found.append(try anyNodes())
        }
        return found
    }

    /// Reads one or more node references, and stops before any of `stops`.
    mutating func someNodes(before stops: [String] = []) throws(ScriptLineError) -> [ScriptNodes] {
        var found: [ScriptNodes] = []
        while case .word(let text)? = peek(), !stops.contains(text) {
            found.append(try anyNodes())
        }
        guard !found.isEmpty else { throw missing("a node") }
        return found
    }

    /// Reads one or more node references, and leaves the line's last token unread.
    mutating func nodesBeforeLastWord() throws(ScriptLineError) -> [ScriptNodes] {
        var found: [ScriptNodes] = []
        while slot + 1 < tokens.count { found.append(try anyNodes()) }
        guard !found.isEmpty else { throw missing("a node") }
        return found
    }

    private mutating func anyNodes() throws(ScriptLineError) -> ScriptNodes {
        take("all") ? .all : try node()
    }

    /// Reads a reference to exactly one node.
    mutating func node() throws(ScriptLineError) -> ScriptNodes {
        take("leader") ? .leader : .named(try name("a node"))
    }

    mutating func name(_ what: String) throws(ScriptLineError) -> NodeID {
        let text = try word(what)
        return try ScriptKeywords.name(text)
    }

    /// Whether a link comes next, which starts with `*` or with a token followed by an arrow.
    var isAtLink: Bool {
        peek() == .sign(.star) || peek(1) == .sign(.to) || peek(1) == .sign(.both)
    }

    mutating func links() throws(ScriptLineError) -> [ScriptLinks] {
        var found: [ScriptLinks] = []
        while isAtLink { found.append(try link()) }
        return found
    }

    mutating func someLinks() throws(ScriptLineError) -> [ScriptLinks] {
        let found = try links()
        guard !found.isEmpty else { throw missing("a link such as n1->n2") }
        return found
    }

    mutating func link() throws(ScriptLineError) -> ScriptLinks {
        let from = try endpoint()
        let isBothWays = take(.both)
        if !isBothWays { try require(.to) }
        let to = try endpoint()
        guard from != to || from == .any else {
            throw ScriptLineError("a link joins two different nodes")
        }
        return ScriptLinks(from: from, to: to, isBothWays: isBothWays)
    }

    private mutating func endpoint() throws(ScriptLineError) -> ScriptEndpoint {
        if take(.star) { return .any }
        if take("leader") { return .leader }
        return .named(try name("a node"))
    }
}
