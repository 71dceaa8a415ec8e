import HTTPSupport
package import NIOCore
package import NIOHTTP1

extension Reply {
    /// The header lines that let scripts of other origins read a response.
    package static let sharingHeaders: StaticString = """
        access-control-allow-origin: *\r
        access-control-expose-headers: Estoque-Position, Estoque-Staleness-Ms, Estoque-As-Of-Ms, Estoque-Node, \
        Estoque-Role, ETag, Age, Retry-After, X-Request-Id, Traceparent\r

        """

    /// Turns the reply into a 304 if the client's ETag matches, and returns whether its body should be compressed.
    package mutating func negotiate(with head: HTTPRequestHead, compressedBytesMin: Int) -> Bool {
        let isWanted =
            isCompressible && body.readableBytes >= compressedBytesMin
            && head.joined("accept-encoding").map(Gzip.isAccepted) == true
        guard let tag, let match = head.joined("if-none-match").flatMap(tag.match) else {
            return isWanted
        }
        (status, contentType) = (304, nil)
        isCompressed = match == .any ? isWanted : match == .compressed
        return false
    }

    /// Writes the headers of a reply that scripts of other origins may read, without allocating header objects.
    ///
    /// Header injection is impossible, because every value either comes from the server's own code or is an identifier
    /// or node name, whose types allow only printable ASCII.
    package func writeHeaders(into wire: inout ByteBuffer, at now: NIODeadline) {
        wire.writeLiteral("cache-control: ", cacheControl)
        if let contentType {
            wire.writeLiteral("\r\ncontent-type: ", contentType)
        }
        if let tag {
            wire.writeLiteral("\r\netag: ")
            tag.write(into: &wire, isCompressed: isCompressed)
        }
        if isCompressed, status != 304 { wire.writeLiteral("\r\ncontent-encoding: gzip") }
        if isCompressible { wire.writeLiteral("\r\nvary: accept-encoding") }
        wire.writeLiteral("\r\n")
        wire.writeLiteral(Self.sharingHeaders)
        freshness?.writeHeaders(into: &wire, at: now)
        wire.writeHeaders(fields)
    }
}

extension HTTPRequestHead {
    /// Returns the values of all headers with this name, joined by commas, or nil if there are none.
    fileprivate func joined(_ name: String) -> String? {
        guard let first = headers.first(name: name) else { return nil }
        let all = headers[canonicalForm: name]
        return all.count > 1 ? all.joined(separator: ",") : String(first)
    }
}
