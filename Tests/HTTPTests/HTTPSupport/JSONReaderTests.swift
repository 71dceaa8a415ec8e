import Foundation
import HTTPSupport
import TestSupport
import Testing

@testable import NodeHTTP

struct JSONReaderTests {
    private func read(_ bytes: some Sequence<UInt8>) throws(JSONReader.Failure) -> BodyValue {
        try JSONReader.object(in: Array(bytes))
    }

    @Test(arguments: [
        ("-0", BodyValue.integer(0)), ("2.0", .integer(2)), ("25E-1", .fraction),
        ("2e+3", .integer(2_000)),
        ("9223372036854775807", .integer(.max)), ("-9223372036854775808", .integer(.min)),
        ("9223372036854775808", .fraction), ("9007199254740993.0", .fraction), ("1e999", .fraction),
        (#""p\u00e3o \uD83C\uDF5E\n\/\u0000""#, .text("pão 🍞\n/\0")),
        ("\"\u{FEFF}\"", .text("\u{FEFF}")),
        ("[true , null,]", .list([.bool(true), .null])), (#"1, "a": 2,"#, .integer(1)),
    ])
    func `the JSON reader parses numbers, escapes and lists correctly`(
        text: String,
        value: BodyValue
    ) throws {
        #expect(try read(#"{"a": \#(text)}"#.utf8) == .object(["a": value]))
    }

    @Test(arguments: ["", "\u{FEFF}", "\r\n"])
    func `the JSON reader accepts UTF-8 and refuses UTF-16`(start: String) throws {
        let text = start + #"{"chá":"🍵"}"#
        #expect(try read(text.utf8) == .object(["chá": .text("🍵")]))
        let wide = try #require(text.data(using: .utf16LittleEndian))
        #expect(throws: JSONReader.Failure.self) { try read(wide) }
    }

    @Test(arguments: [
        ("", "ends too soon"), ("[]", "has an unexpected character at byte 1"),
        (#"{"a":01}"#, "has an unexpected character at byte 7"), (#"{"a":"b"#, "ends too soon"),
        (#"{"a":[1 2]}"#, "has an unexpected character at byte 9"),
        ("{} {}", "has an unexpected character at byte 4"),
        (#"{"a":"\ud800"}"#, "has an unpaired surrogate at byte 13"),
        (#"{"a":"pão"}"#, "has a string that is not UTF-8 at byte 7"),
        (#"{"a":"# + String(repeating: "[", count: 16), "is nested too deeply at byte 21"),
    ])
    func `a JSON error gives its cause and byte offset`(latin1: String, cause: String) throws {
        let bytes = try #require(latin1.data(using: .isoLatin1))
        #expect(#expect(throws: JSONReader.Failure.self) { try read(bytes) }?.description == cause)
    }

    @Test func `the JSON reader agrees with Foundation on corrupted bodies`() {
        let sound = Array(
            #"{"id": "p\u00e3o \ud83c\udf5e é\"\\", "lines":[{"n":-12,"p":1.5e1},[0,[]],{}],"x":true,"y":false,"z":null}"#
                .utf8
        )
        let signs = sound + Array("+E9/bft\t\n".utf8) + [0x7F, 0xC0, 0xED, 0xFF]
        var random = SplitMix(seed: 11)
        var taken = 0
        for _ in 0..<10_000 {
            var bytes = sound
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let start = Int.random(in: 0..<bytes.count, using: &random)
                let end = min(start + .random(in: 0...2, using: &random), bytes.count)
                let sign = signs[.random(in: signs.indices, using: &random)]
                bytes.replaceSubrange(start..<end, with: Bool.random(using: &random) ? [sign] : [])
            }
            let ours = try? read(bytes)
            let theirs = try? JSONDecoder().decode(Decoded.self, from: Data(bytes)).value
            if ours != nil { taken += 1 }
            // Foundation can't distinguish a malformed number from one that is too large.
            guard ours != nil || theirs?.hasFraction != true else { continue }
            #expect(ours == theirs, "\(String(decoding: bytes, as: UTF8.self))")
        }
        #expect(taken > 1_000)
    }
}

/// Decodes any JSON value with Foundation, by trying one type after another.
private struct Decoded: Decodable {
    let value: BodyValue

    init(from decoder: any Decoder) throws {
        let single = try decoder.singleValueContainer()
        value =
            if let text = try? single.decode(String.self) {
                .text(text)
            } else if let members = try? single.decode([String: Decoded].self) {
                .object(members.mapValues(\.value))
            } else if let values = try? single.decode([Decoded].self) {
                .list(values.map(\.value))
            } else if let bool = try? single.decode(Bool.self) {
                .bool(bool)
            } else if let number = try? single.decode(Int64.self) {
                .integer(number)
            } else {
                single.decodeNil() ? .null : .fraction
            }
    }
}

extension BodyValue {
    fileprivate var hasFraction: Bool {
        switch self {
        case .object(let members): members.values.contains(where: \.hasFraction)
        case .list(let values): values.contains(where: \.hasFraction)
        default: self == .fraction
        }
    }
}
