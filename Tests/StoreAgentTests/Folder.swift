import Glibc

/// A temporary folder that is deleted at the end of its test.
final class Folder {
    let path: String

    init() {
        var template = Array("/tmp/store-agent-XXXXXX".utf8CString)
        guard let made = mkdtemp(&template) else { fatalError("no folder for a test") }
        path = String(cString: made)
    }

    deinit {
        for name in names { unlink("\(path)/\(name)") }
        rmdir(path)
    }

    /// Returns the path of a file in the folder.
    func file(_ name: String = "agent.db") -> String { "\(path)/\(name)" }

    /// The names of the files in the folder.
    var names: [String] {
        guard let folder = opendir(path) else { return [] }
        defer { closedir(folder) }
        var names: [String] = []
        while let entry = readdir(folder) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) { pointer in
                pointer.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if name != ".", name != ".." { names.append(name) }
        }
        return names
    }

    static func read(_ path: String) -> [UInt8] {
        guard let file = fopen(path, "r") else { return [] }
        defer { fclose(file) }
        fseek(file, 0, SEEK_END)
        var bytes = [UInt8](repeating: 0, count: ftell(file))
        rewind(file)
        let count = fread(&bytes, 1, bytes.count, file)
        return Array(bytes.prefix(count))
    }

    static func write(_ bytes: [UInt8], to path: String) {
        guard let file = fopen(path, "w") else { fatalError("\(path) can't be written") }
        fwrite(bytes, 1, bytes.count, file)
        fclose(file)
    }

    /// Returns a copy of the folder as a crash at this moment would leave it.
    func afterDeath() -> Folder {
        let copy = Folder()
        for name in names where !name.hasSuffix("-shm") {
            Self.write(Self.read(file(name)), to: copy.file(name))
        }
        return copy
    }
}
