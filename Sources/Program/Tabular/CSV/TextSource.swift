import Glibc

/// The character encoding of a text file, by its name in `iconv`.
///
/// The user names the encoding, because the bytes of a short file don't show it.
package enum TextEncoding: String, CaseIterable, Sendable {
    case utf8 = "UTF-8"
    case utf16 = "UTF-16"
    case windows1252 = "Windows-1252"

    /// How to choose this encoding, for an error about another one.
    var remedy: String {
        switch self {
        case .utf8: "leave out --encoding for UTF-8"
        case .utf16: "use --encoding utf-16 for Excel's Unicode text"
        case .windows1252: "use --encoding windows-1252 for Excel's CSV"
        }
    }
}

/// Converts a source's bytes to valid UTF-8.
struct TextSource<Source: ByteSource>: Sendable {
    /// A conversion state of `iconv`, which belongs to no thread but must not be used by two at once.
    ///
    /// That can't happen: only the mutating `read` uses it, which Swift makes exclusive for one value. Each
    /// ``CSVReader`` creates its own source, and a reader is handed on, never read through two copies.
    private final class Converter: @unchecked Sendable {
        let state: iconv_t

        init?(from encoding: TextEncoding) {
            guard let state = iconv_open("UTF-8", encoding.rawValue), Int(bitPattern: state) != -1
            else { return nil }
            self.state = state
        }

        deinit { iconv_close(state) }
    }

    let encoding: TextEncoding
    private var source: Source
    private let converter: Converter?
    /// The bytes that have been read and not converted, such as the first half of a character.
    private var pending: [UInt8] = []
    private var bytesRead = 0

    init(_ source: Source, _ encoding: TextEncoding) {
        (self.source, self.encoding, converter) = (source, encoding, Converter(from: encoding))
    }

    /// The number of bytes read from the file, or nil if they are the text itself.
    var fileBytesRead: Int? { source.compressedBytesRead ?? (encoding == .utf8 ? nil : bytesRead) }

    /// Appends the text of up to `max` more bytes.
    ///
    /// Returns its size, which is 0 at the end, or nil if the next bytes are not valid in the encoding.
    mutating func read(into text: inout [UInt8], max: Int) throws(ByteSourceError) -> Int? {
        guard let converter else {
            throw ByteSourceError(
                description:
                    "this system's iconv can't read \(encoding.rawValue): install glibc's gconv modules, or use UTF-8"
            )
        }
        while true {
            let count = try source.read(into: &pending, max: max)
            bytesRead += count
            let (converted, isInvalid) = convert(with: converter)
            text += converted
            if !converted.isEmpty { return converted.count }
            if isInvalid || count == 0 { return pending.isEmpty ? 0 : nil }
        }
    }

    /// Takes all whole characters from `pending`, up to the first invalid one.
    private mutating func convert(with converter: Converter) -> ([UInt8], isInvalid: Bool) {
        var (unread, isInvalid) = (pending.count, false)
        // One byte becomes three at most.
        let text = [UInt8](unsafeUninitializedCapacity: 3 * unread + 1) { output, count in
            pending.withUnsafeMutableBytes { input in
                var from = input.baseAddress?.assumingMemoryBound(to: CChar.self)
                var to = UnsafeMutableRawPointer(output.baseAddress)?
                    .assumingMemoryBound(to: CChar.self)
                var free = output.count
                isInvalid =
                    iconv(converter.state, &from, &unread, &to, &free) == -1 && errno == EILSEQ
                count = output.count - free
            }
        }
        pending.removeFirst(pending.count - unread)
        return (text, isInvalid)
    }
}
