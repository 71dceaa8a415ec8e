import Glibc

/// Numbers of 32 bits in a file, each beside its complement: one that is damaged, or was never written, is unknown.
final class SumsFile: Sendable {
    private let descriptor: Int32
    private let path: String

    init(_ path: String) throws(StoreError) {
        let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else { throw Directory.failure("open", path) }
        self.descriptor = descriptor
        self.path = path
    }

    deinit { close(descriptor) }

    subscript(place: Int) -> UInt32? {
        var stored: UInt64 = 0
        guard pread(descriptor, &stored, 8, 8 * place) == 8 else { return nil }
        let number = UInt32(truncatingIfNeeded: UInt64(littleEndian: stored))
        return stored == Self.stored(number) ? number : nil
    }

    func set(_ place: Int, to number: UInt32?) throws(StoreError) {
        var stored = number.map(Self.stored) ?? 0
        guard pwrite(descriptor, &stored, 8, 8 * place) == 8 else {
            throw Directory.failure("write", path)
        }
    }

    func removeAll() throws(StoreError) {
        guard ftruncate(descriptor, 0) == 0 else { throw Directory.failure("truncate", path) }
        try sync()
    }

    func sync() throws(StoreError) {
        guard fdatasync(descriptor) == 0 else { throw Directory.failure("fsync", path) }
    }

    private static func stored(_ number: UInt32) -> UInt64 {
        (UInt64(~number) << 32 | UInt64(number)).littleEndian
    }
}
