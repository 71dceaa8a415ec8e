import XML

/// The `_xHHHH_` escapes by which workbooks store characters that XML can't hold.
///
/// `HHHH` is a UTF-16 code unit. Text that looks like an escape has its underscore escaped, as `_x005F_`.
enum CellText {
    /// Replaces the escapes in UTF-8 text.
    ///
    /// An unpaired surrogate stays as it is written.
    static func unescaped(_ bytes: [UInt8]) -> [UInt8] {
        guard bytes.contains(underscore) else { return bytes }
        var text: [UInt8] = []
        var rest = bytes[...]
        while let byte = rest.first {
            if let (scalar, length) = escape(rest) {
                text += String(scalar).utf8
                rest = rest.dropFirst(length)
            } else {
                text.append(byte)
                rest = rest.dropFirst()
            }
        }
        return text
    }

    /// Returns the text as the content of an XML element.
    static func escaped(_ text: String) -> [UInt8] {
        let bytes = Array(text.utf8)
        var escaped: [UInt8] = []
        var offset = 0
        for scalar in text.unicodeScalars {
            switch scalar {
            case "&": escaped += "&amp;".utf8
            case "<": escaped += "&lt;".utf8
            case ">": escaped += "&gt;".utf8
            // XML parsers turn a bare carriage return into a line feed.
            case "\r": escaped += "&#13;".utf8
            case _ where isForbidden(scalar) || looksEscaped(bytes[offset...]):
                let digits = String(scalar.value, radix: 16, uppercase: true)
                escaped += "_x\(String(repeating: "0", count: 4 - digits.count))\(digits)_".utf8
            default: escaped += bytes[offset..<offset + UTF8.width(scalar)]
            }
            offset += UTF8.width(scalar)
        }
        return escaped
    }

    private static let underscore = UInt8(ascii: "_")

    /// Returns whether XML 1.0 can't represent the character.
    private static func isForbidden(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value < 0x20 && !["\t", "\n", "\r"].contains(scalar)
            || 0xFFFE...0xFFFF ~= scalar.value
    }

    /// Returns whether the start of `bytes` would be read back as an escape, even if only the next character's own
    /// escape completes it.
    private static func looksEscaped(_ bytes: ArraySlice<UInt8>) -> Bool {
        guard digits(bytes) != nil else { return false }
        let next = String(decoding: bytes.dropFirst(6).prefix(3), as: UTF8.self).unicodeScalars
        return next.first.map { $0 == "_" || isForbidden($0) } ?? false
    }

    /// Returns the character that is escaped at the start of `bytes`, and the number of bytes that its escapes take.
    private static func escape(_ bytes: ArraySlice<UInt8>) -> (Unicode.Scalar, length: Int)? {
        guard let first = unit(bytes) else { return nil }
        if let scalar = Unicode.Scalar(first) { return (scalar, 7) }
        guard UTF16.isLeadSurrogate(first), let second = unit(bytes.dropFirst(7)),
            UTF16.isTrailSurrogate(second)
        else { return nil }
        return String(decoding: [first, second], as: UTF16.self).unicodeScalars.first.map {
            ($0, 14)
        }
    }

    private static func unit(_ bytes: ArraySlice<UInt8>) -> UInt16? {
        bytes.dropFirst(6).first == underscore ? digits(bytes) : nil
    }

    /// Returns the number `HHHH` if `bytes` starts with `_xHHHH`.
    private static func digits(_ bytes: ArraySlice<UInt8>) -> UInt16? {
        guard bytes.first == underscore, bytes.count >= 6, bytes.starts(with: "_x".utf8) else {
            return nil
        }
        let digits = String(decoding: bytes.dropFirst(2).prefix(4), as: UTF8.self)
        return digits.allSatisfy(\.isHexDigit) ? UInt16(digits, radix: 16) : nil
    }
}

/// Collects the text of a shared or inline string, which may consist of several formatted runs.
struct RichText {
    private(set) var bytes: [UInt8] = []
    private var run: [UInt8]?
    /// Whether the reader is inside a phonetic guide, which is stored beside the text but isn't part of it.
    private var isPhonetic = false

    mutating func take(_ event: XMLReader.Event) {
        switch event {
        case .text(let text): run? += text
        case .start("t", _): run = isPhonetic ? nil : []
        case .end("t"): bytes += CellText.unescaped(run.take() ?? [])
        case .start("rPh", _): isPhonetic = true
        case .end("rPh"): isPhonetic = false
        default: break
        }
    }
}
