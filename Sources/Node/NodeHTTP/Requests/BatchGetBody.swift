import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore

/// The body of `POST /v1/availability:batchGet`: `{"skus": ["a", "b"]}`.
enum BatchGetBody {
    /// Parses the list of SKUs, preserving their order.
    static func skus(in body: ByteBuffer, max: Int) throws(HTTPProblem) -> [SKU] {
        // The JSON reader accepts a trailing comma, which is invalid JSON, so check for one here.
        let tail = body.readableBytesView.reversed().prefix { $0 != UInt8(ascii: "\"") }
        guard !tail.contains(UInt8(ascii: ",")), let value = try? BodyValue.read(body) else {
            throw .invalid("skus", "must be sent in a JSON body like {\"skus\": [\"…\", …]}")
        }
        let texts = try BodyMembers.parse(value) { $0.texts(ifAny: "skus") ?? [] }
        guard !texts.isEmpty else { throw .invalid("skus", "must have at least one SKU") }
        guard texts.count <= max else { throw .invalid("skus", "must have at most \(max) SKUs") }
        var skus: [SKU] = []
        skus.reserveCapacity(texts.count)
        for text in texts { skus.append(try Parameter.identifier(text, "skus")) }
        return skus
    }
}
