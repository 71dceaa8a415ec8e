import Ledger
import LedgerClient

/// What a line of an import is called, the same whenever the same delivery is imported.
///
/// It makes the request ids: a line that was imported before is answered as it was then, so that a
/// file can be imported again after a cut.
struct ImportIdentity: Equatable, Sendable {
    private let high: UInt64
    private let low: UInt64
    /// How many lines that say the same came before it.
    private let occurrence: Int
    /// How many attempts at it were refused.
    ///
    /// A refusal is remembered like any answer. Who has mended its cause and imports the file again
    /// must not be given yesterday's refusal, so the next attempt has another id. There never is one
    /// after an attempt that was not refused, so that nothing is imported twice.
    private(set) var attempt = 0

    fileprivate init(_ hash: SipHash128, occurrence: Int) {
        high = hash.first
        low = hash.last
        self.occurrence = occurrence
    }

    private init(_ other: Self, occurrence: Int) {
        (high, low) = (other.high, other.low)
        self.occurrence = occurrence
    }

    /// The line's name for another attempt.
    mutating func tryAgain() { attempt += 1 }

    /// What the lines would be called that say the same, the first `count` of them.
    func alike(_ count: Int) -> [ImportIdentity] {
        (0..<count).map { ImportIdentity(self, occurrence: $0) }
    }

    var requestID: RequestID {
        guard attempt > 0 || occurrence > 0 else {
            return RequestID(unchecked: Self.text(high, low))
        }
        var bytes: [UInt8] = []
        for word in [high, low, UInt64(occurrence), UInt64(attempt)] {
            bytes.append(littleEndian: word)
        }
        let hash = SipHash128(bytes.span)
        return RequestID(unchecked: Self.text(hash.first, hash.last))
    }

    /// A UUID of version 8 (RFC 9562, section 5.8), which the ledger keeps in 16 bytes.
    private static func text(_ high: UInt64, _ low: UInt64) -> String {
        let high = high & 0xFFFF_FFFF_FFFF_0FFF | 0x0000_0000_0000_8000
        let low = low & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0000_0000_0000
        return PackedUUID(high: high, low: low).text
    }
}

/// Makes the identities of one import's lines: by what they say, and how often that came.
///
/// Where a line stands and what the file is called says nothing: rows are sorted and deleted, and files
/// saved under other names. Movements without a document are of their file, whatever that is called; edits
/// of the catalogue are compared with what is there, and have names that never were.
struct ImportIdentities: Sendable {
    private let named: [UInt8]
    private let ofFile: [UInt8]
    private let new: [UInt8]
    private var bytes: [UInt8] = []
    private var seen: Set<UInt64> = []
    /// Of what came more than once, how often.
    private var repeated: [UInt64: Int] = [:]

    /// - Parameters:
    ///   - kind: What is imported; the same file as something else is another import.
    ///   - importID: Which delivery it is, if somebody has named it; the same lines in another delivery
    ///     come once more.
    ///   - file: What tells the file from others.
    init(kind: String, importID: String?, file: String = "") {
        named = Self.head(kind, importID ?? "")
        ofFile = importID == nil ? Self.head(kind, "", file) : named
        new = Self.head(kind, RequestID.mint().text)
    }

    private static func head(_ texts: String...) -> [UInt8] {
        var head: [UInt8] = []
        for text in texts {
            head.append(littleEndian: UInt64(text.utf8.count))
            head.append(contentsOf: text.utf8)
        }
        return head
    }

    /// The identity of what a line asks for.
    mutating func identity(of command: Command) -> ImportIdentity {
        bytes.removeAll(keepingCapacity: true)
        bytes.append(contentsOf: head(of: command))
        bytes.append(littleEndian: command.payloadDigest())
        // Wider than the digest, so that no two lines of millions share a name.
        switch command {
        case .receive(let receive): append(receive.lines)
        case .adjust(let adjust): append(adjust.lines)
        case .count(let count):
            for line in count.lines { append(line.sku, line.location) }
        default: break
        }
        let hash = SipHash128(bytes.span)
        var occurrence = 0
        if !seen.insert(hash.first).inserted {
            occurrence = repeated[hash.first, default: 0] + 1
            repeated[hash.first] = occurrence
        }
        return ImportIdentity(hash, occurrence: occurrence)
    }

    private mutating func append(_ lines: [StockLine]) {
        for line in lines { append(line.sku, line.location) }
    }

    private mutating func append(_ sku: SKU, _ location: LocationID) {
        bytes.append(contentsOf: sku.text.utf8)
        bytes.append(0)
        bytes.append(contentsOf: location.text.utf8)
        bytes.append(0)
    }

    private func head(of command: Command) -> [UInt8] {
        switch command {
        case .upsertItem, .upsertLocation, .setOffer: new
        default: PastKey(command)?.isLevel == true ? ofFile : named
        }
    }
}

extension [UInt8] {
    fileprivate mutating func append(littleEndian word: UInt64) {
        for index in 0..<8 { append(UInt8(truncatingIfNeeded: word >> UInt64(8 * index))) }
    }
}
