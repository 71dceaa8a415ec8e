/// The limit on what a compressed file may unpack to, so that a small file can't keep an import busy for long.
enum UnpackingLimit {
    private static let bytesMax = 4 << 30
    /// The size up to which any ratio is allowed.
    private static let smallBytes = 16 << 20
    /// Real tables shrink to a fifth or a fiftieth, whereas deflate shrinks a repeated byte to a thousandth.
    private static let ratioMax = 200

    /// Throws if `packed` bytes of the file `name` have given too many `unpacked` bytes.
    static func check(unpacked: Int, packed: Int, of name: String) throws(ByteSourceError) {
        guard unpacked > bytesMax || (unpacked - smallBytes) / ratioMax > packed else { return }
        let limit = unpacked > bytesMax ? "\(bytesMax >> 30) GiB" : "\(ratioMax) times its size"
        throw ByteSourceError(
            description: """
                \(name) unpacks to more than \(limit): if it is the right file, save it as plain CSV and import \
                that. Nothing was imported
                """
        )
    }
}
