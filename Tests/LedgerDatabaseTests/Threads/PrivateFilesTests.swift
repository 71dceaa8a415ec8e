import Foundation
import Glibc
import LedgerDatabase
import SQLiteSupport
import TestSupport
import Testing
import Threads

struct PrivateFilesTests {
    private func mode(_ path: String) -> mode_t {
        var status = stat()
        stat(path, &status)
        return status.st_mode & 0o7777
    }

    private func make(_ path: String, _ mode: mode_t) {
        if path.hasSuffix("/") { mkdir(path, mode) } else { close(creat(path, mode)) }
        chmod(path, mode)
    }

    @Test func `a new database and its auxiliary files are inaccessible to other users`() throws {
        let directory = try TemporaryDirectory()
        let file = DatabaseFile(
            path: directory.database().path,
            cluster: "test",
            checksumVFS: ChecksumVFS()
        )
        try file.reopenChecksums()
        try file.prepare()
        for path in [file.path] + DatabaseFile.companions(of: file.path) {
            #expect(mode(path) & 0o607 == 0o600, "\(path)")
        }
    }

    @Test(
        arguments: [
            (0o2775, "lost+found/", 0o2770), (0o755, "notes", 0o750), (0o1777, "notes", 0o1777),
            (0o755, "postgresql/", 0o755),
        ] as [(mode_t, String, mode_t)]
    )
    func
        `restricting a data directory changes only Estoque's files, and leaves a shared directory open`(
            before: mode_t,
            foreign: String,
            after: mode_t
        ) throws
    {
        let directory = try TemporaryDirectory()
        let data = directory.path("data") + "/"
        make(data, before)
        for name in [foreign, "imports/", "imports/1/"] { make(data + name, 0o755) }
        make(data + "imports/1/stock.csv", 0o664)
        symlink(data + foreign, data + "imports/link")

        #expect(PrivateFiles.restrictDataDirectory(data, owning: ["imp*"]) == [])
        #expect(mode(data) == after)
        #expect(mode(data + foreign) == 0o755)
        #expect(mode(data + "imports") == 0o750 && mode(data + "imports/1/stock.csv") == 0o660)
    }
}
