import Foundation
import LedgerAPI
import NIOCore
import NodeHTTP
import TestSupport
import Testing

@testable import Server

/// The imports of staff, with a program in place of `estoque import` that only says what it was asked.
@Suite struct ImportShelfTests {
    /// Says what it was asked on both ways; fails where the file says so.
    private static let program = """
        #!/bin/sh
        printf '%s\\n' "$*" >> "$(dirname "$3")/asked"
        printf '%s\\n' "$ESTOQUE_TOKEN" >> "$(dirname "$3")/tokens"
        case "$(cat "$3")" in
            *wrong*) echo "estoque: 12.900 is two things: say --decimal" >&2; exit 1;;
            *slow*) sleep 30;;
        esac
        echo '{"lines":{"read":1}}'
        """

    private struct Answer: Decodable {
        var id: String
        var phase: ImportOrder.Phase
        var message: String?
    }

    private func withShelf(
        hasRoles: Bool = false,
        _ body: (ImportShelf, TemporaryDirectory, _ again: () -> ImportShelf) async throws -> Void
    ) async throws {
        let directory = try TemporaryDirectory()
        let program = directory.path + "/program"
        try Self.program.write(toFile: program, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755],
            ofItemAtPath: program
        )
        func make() -> ImportShelf {
            ImportShelf(
                directory: directory.path + "/imports",
                node: "127.0.0.1:1",
                hasRoles: hasRoles,
                program: program
            )
        }
        try await body(make(), directory, make)
    }

    private func answer(_ text: String) throws -> Answer {
        try JSONDecoder().decode(Answer.self, from: Data(text.utf8))
    }

    private func take(
        _ text: String,
        _ shelf: ImportShelf,
        by caller: ImportCaller? = nil
    ) async throws -> Answer {
        let upload = try await shelf.take("Lager 1.CSV", kind: "stock", by: caller)
        try await upload.write(ByteBuffer(string: text))
        return try answer(try await upload.finish())
    }

    private func wait(
        for phase: ImportOrder.Phase,
        _ id: String,
        _ shelf: ImportShelf,
        by caller: ImportCaller? = nil
    ) async throws -> Answer {
        try await eventually("\(phase)") {
            let answer = try self.answer(try await shelf.state(of: id, for: caller))
            return answer.phase == phase ? answer : nil
        }
    }

    private func asked(
        _ id: String,
        _ directory: TemporaryDirectory,
        in file: String = "asked"
    ) throws -> [String] {
        let path = "\(directory.path)/imports/\(id)/\(file)"
        return try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n").map {
            String($0)
        }
    }

    private func caller(_ name: String, isAdmin: Bool = false) -> ImportCaller {
        ImportCaller(name: name, isAdmin: isAdmin, token: BearerToken())
    }

    @Test func `a file is checked, and imported when somebody says so`() async throws {
        try await withShelf { shelf, directory, _ in
            let taken = try await take("sku\n", shelf)
            #expect(taken.phase == .checking)
            _ = try await wait(for: .checked, taken.id, shelf)
            let state = try await shelf.state(of: taken.id, for: nil)
            #expect(state.contains("\"report\":{\"lines\":{\"read\":1}}"))
            _ = try await shelf.run(taken.id, by: nil)
            _ = try await wait(for: .imported, taken.id, shelf)
            let asked = try self.asked(taken.id, directory)
            #expect(asked.count == 2)
            #expect(asked[0].contains("import stock ") && asked[0].contains("/file.csv --node"))
            #expect(asked[0].hasSuffix("--dry-run") && !asked[1].contains("--dry-run"))
            await #expect(throws: ImportRefusal.busy("the file is imported already")) {
                try await shelf.check(taken.id, [:], by: nil)
            }
            let list = await shelf.list(for: nil)
            #expect(list.contains(taken.id))
        }
    }

    @Test func `what can't be known is asked, and nothing that is typed is an option`()
        async throws
    {
        try await withShelf { shelf, directory, _ in
            let taken = try await take("wrong", shelf)
            let answer = try await self.wait(for: .asks, taken.id, shelf)
            #expect(answer.message == "12.900 is two things: say --decimal")
            await #expect(throws: ImportRefusal.busy("the file has to be checked first")) {
                try await shelf.run(taken.id, by: nil)
            }
            await #expect(throws: ImportRefusal.self) {
                try await shelf.check(taken.id, ["node": "10.0.0.1:1"], by: nil)
            }
            _ = try await shelf.check(
                taken.id,
                ["decimal": "comma", "columns": "Qty=receive\n--node=x=sku", "continue": "true"],
                by: nil
            )
            _ = try await wait(for: .asks, taken.id, shelf)
            let last = try #require(try asked(taken.id, directory).last)
            #expect(
                last.hasSuffix(
                    "--dry-run --map=Qty=receive --map=--node=x=sku --continue --decimal=comma"
                )
            )
        }
    }

    @Test func `an import that the node's end cut off goes on with the node`() async throws {
        try await withShelf { shelf, directory, again in
            let taken = try await take("sku\n", shelf)
            _ = try await wait(for: .checked, taken.id, shelf)
            let path = "\(directory.path)/imports/\(taken.id)"
            try "slow".write(toFile: "\(path)/file.csv", atomically: true, encoding: .utf8)
            #expect(try answer(try await shelf.run(taken.id, by: nil)).phase == .importing)
            await shelf.close()
            try "sku\n".write(toFile: "\(path)/file.csv", atomically: true, encoding: .utf8)
            // An upload that never came to its end.
            try FileManager.default.createDirectory(
                atPath: "\(directory.path)/imports/half",
                withIntermediateDirectories: false
            )
            let next = again()
            await next.open()
            _ = try await wait(for: .imported, taken.id, next)
            #expect(try asked(taken.id, directory).last?.hasSuffix("--continue") == true)
            #expect(!FileManager.default.fileExists(atPath: "\(directory.path)/imports/half"))
        }
    }

    @Test func `the ledger is asked with the token of whoever says so, which is kept nowhere`()
        async throws
    {
        try await withShelf(hasRoles: true) { shelf, directory, _ in
            let (lisbon, ana) = (caller("lisbon"), caller("ana", isAdmin: true))
            let taken = try await take("sku\n", shelf, by: lisbon)
            _ = try await wait(for: .checked, taken.id, shelf, by: lisbon)
            _ = try await shelf.run(taken.id, by: ana)
            _ = try await wait(for: .imported, taken.id, shelf, by: lisbon)
            let shown = try asked(taken.id, directory, in: "tokens")
            #expect(shown == [lisbon.token.text, ana.token.text])
            let kept = try asked(taken.id, directory) + asked(taken.id, directory, in: "order.json")
            #expect(!kept.joined().contains(lisbon.token.text))
            #expect(!kept.joined().contains(ana.token.text))
        }
    }

    @Test func `everybody knows of their own imports, and an admin of all`() async throws {
        try await withShelf(hasRoles: true) { shelf, _, _ in
            let lisbon = caller("lisbon")
            let taken = try await take("sku\n", shelf, by: lisbon)
            let porto = caller("porto")
            await #expect(throws: ImportRefusal.unknown) {
                try await shelf.state(of: taken.id, for: porto)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await shelf.refusedRows(of: taken.id, for: porto)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await shelf.run(taken.id, by: porto)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await shelf.check(taken.id, [:], by: porto)
            }
            #expect(await !shelf.list(for: porto).contains(taken.id))
            #expect(await shelf.list(for: lisbon).contains(taken.id))
            #expect(await shelf.list(for: caller("ana", isAdmin: true)).contains(taken.id))
            await shelf.close()
        }
    }

    @Test func `where there are roles, what the node's end cut off waits for somebody`()
        async throws
    {
        try await withShelf(hasRoles: true) { shelf, directory, again in
            let lisbon = caller("lisbon")
            let taken = try await take("sku\n", shelf, by: lisbon)
            _ = try await wait(for: .checked, taken.id, shelf, by: lisbon)
            let path = "\(directory.path)/imports/\(taken.id)/file.csv"
            try "slow".write(toFile: path, atomically: true, encoding: .utf8)
            _ = try await shelf.run(taken.id, by: lisbon)
            let other = try await take("slow", shelf, by: lisbon)
            #expect(other.phase == .checking)
            await shelf.close()
            try "sku\n".write(toFile: path, atomically: true, encoding: .utf8)

            let next = again()
            await next.open()
            #expect(try answer(try await next.state(of: taken.id, for: lisbon)).phase == .stopped)
            let unchecked = try answer(try await next.state(of: other.id, for: lisbon))
            #expect(unchecked.phase == .asks)
            #expect(unchecked.message?.contains("check the file again") == true)
            _ = try await next.run(taken.id, by: lisbon)
            _ = try await wait(for: .imported, taken.id, next, by: lisbon)
            #expect(try asked(taken.id, directory).last?.hasSuffix("--continue") == true)
        }
    }

    @Test func `what is no import is refused`() async throws {
        try await withShelf { shelf, _, _ in
            await #expect(throws: ImportRefusal.self) {
                try await shelf.take("a", kind: "nodes", by: nil)
            }
            await #expect(throws: ImportRefusal.self) {
                try await shelf.take("", kind: "stock", by: nil)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await shelf.state(of: "../n1", for: nil)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await shelf.refusedRows(of: "..", for: nil)
            }
            let upload = try await shelf.take("a.csv", kind: "stock", by: nil)
            await #expect(throws: ImportRefusal.malformed("the file is empty")) {
                try await upload.finish()
            }
        }
    }
}
