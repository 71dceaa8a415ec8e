import Ledger
import LedgerClient

/// The identity of an import's line, which is the same each time that the same delivery is imported.
///
/// Request ids are derived from it. The ledger answers a repeated id with its original answer, so an interrupted import
/// can safely run again.
struct ImportIdentity: Equatable, Sendable {
    private let high: UInt64
    private let low: UInt64
    /// The number of identical lines that precede this one in the file.
    private let occurrence: Int
    /// The number of earlier attempts at this line that the ledger refused.
    ///
    /// The ledger remembers refusals like any other answer. A user who fixes the cause and imports again must not get
    /// the old refusal, so each attempt has a new id. Only a refused attempt is followed by another, so nothing is
    /// imported twice.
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

    /// Advances to the next attempt, which has a different request id.
    mutating func tryAgain() { attempt += 1 }

    /// Returns the identities of the first `count` lines with the same content as this one.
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

    /// Formats a hash as a version 8 UUID (RFC 9562, section 5.8), which the ledger stores in 16 bytes.
    private static func text(_ high: UInt64, _ low: UInt64) -> String {
        let high = high & 0xFFFF_FFFF_FFFF_0FFF | 0x0000_0000_0000_8000
        let low = low & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0000_0000_0000
        return PackedUUID(high: high, low: low).text
    }
}

/// Derives the identity of each line of an import from its content and from how often that content has occurred.
///
/// Line numbers and file names play no part, because rows get sorted or deleted and files get renamed. A movement
/// without a document also depends on a hash of the file's rows. Catalogue edits always get fresh ids, because they are
/// compared with the ledger instead.
struct ImportIdentities: Sendable {
    private let named: [UInt8]
    private let ofFile: [UInt8]
    private let new: [UInt8]
    private var bytes: [UInt8] = []
    private var seen: Set<UInt64> = []
    /// For each hash that occurred more than once, the number of repeats so far.
    private var repeated: [UInt64: Int] = [:]

    /// Creates the identities for one import.
    /// - Parameters:
    ///   - kind: The kind of import. The same file imported as another kind gets different identities.
    ///   - importID: The delivery's name, if the user gave one. The same lines under another name are imported again.
    ///   - file: A hash of the file's rows, which distinguishes it from other files.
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

    /// Returns the identity for the next line's command.
    mutating func identity(of command: Command) -> ImportIdentity {
        bytes.removeAll(keepingCapacity: true)
        bytes.append(contentsOf: head(of: command))
        bytes.append(littleEndian: command.payloadDigest())
        // Hash more than the 64-bit payload digest, so that no two of millions of lines collide.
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
