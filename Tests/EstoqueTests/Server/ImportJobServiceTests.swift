import Foundation
import LedgerAPI
import NIOCore
import TestSupport
import Testing

@testable import NodeHTTP
@testable import Server
@testable import StaffHTTP

/// Tests of the staff's import jobs, with a stub script in place of `estoque import`.
@Suite struct ImportJobServiceTests {
    /// A stub that records its arguments and its token, and fails or stalls if the uploaded file says so.
    private static let program = """
        #!/bin/sh
        printf '%s\\n' "$*" >> "$(dirname "$3")/asked"
        printf '%s\\n' "$ESTOQUE_TOKEN" >> "$(dirname "$3")/tokens"
        case "$(cat "$3")" in
            *wrong*) echo "estoque: 12.900 is two things: say --decimal" >&2; exit 1;;
            *broken*) echo "estoque: $3 is damaged" >&2; exit 1;;
            *slow*) sleep 30;;
        esac
        echo '{"lines":{"read":1}}'
        """

    private struct Answer: Decodable {
        var id: String
        var phase: StaffImportJob.Phase
        var message: String?
    }

    private func withService(
        hasRoles: Bool = false,
        _ body: (ImportJobService, TemporaryDirectory, _ again: () -> ImportJobService) async throws
            -> Void
    ) async throws {
        let directory = try TemporaryDirectory()
        let program = directory.path + "/program"
        try Self.program.write(toFile: program, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755],
            ofItemAtPath: program
        )
        func make() -> ImportJobService {
            ImportJobService(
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
        _ service: ImportJobService,
        key: String? = nil,
        by caller: ImportCaller? = nil
    ) async throws -> Answer {
        let upload = try await service.take("Lager 1.CSV", kind: "stock", key: key, by: caller)
        try await upload.write(ByteBuffer(string: text))
        return try answer(try await upload.finish())
    }

    private func wait(
        for phase: StaffImportJob.Phase,
        _ id: String,
        _ service: ImportJobService,
        by caller: ImportCaller? = nil
    ) async throws -> Answer {
        try await eventually("\(phase)") {
            let answer = try self.answer(try await service.state(of: id, for: caller))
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

    @Test func `an error names the file as it was uploaded, and not by its path`() async throws {
        try await withService { service, _, _ in
            let id = try await take("broken", service).id
            #expect(
                try await wait(for: .needsInput, id, service).message == "Lager 1.CSV is damaged"
            )
        }
    }

    @Test func `a repeated idempotency key starts nothing, also after a restart`() async throws {
        try await withService { service, directory, again in
            let id = try await take("a", service, key: "upload").id
            #expect(try await take("a", service, key: "upload").id == id)
            await #expect(throws: ImportRefusal.keyReused) {
                try await take("b", service, key: "upload")
            }
            _ = try await wait(for: .checked, id, service)
            for _ in 0..<2 {
                _ = try await service.check(id, ["sheet": "1"], key: "check", by: nil)
            }
            _ = try await wait(for: .checked, id, service)
            await #expect(throws: ImportRefusal.keyReused) {
                try await service.check(id, ["sheet": "2"], key: "check", by: nil)
            }
            _ = try await service.run(id, key: "run", by: nil)
            _ = try await wait(for: .imported, id, service)

            let restarted = again()
            await restarted.open()
            #expect(try answer(try await restarted.run(id, key: "run", by: nil)).phase == .imported)
            #expect(try await take("a", restarted, key: "upload").id == id)
            let imports = directory.path + "/imports"
            #expect(try FileManager.default.contentsOfDirectory(atPath: imports) == [id])
            let runs = try String(contentsOfFile: "\(imports)/\(id)/asked", encoding: .utf8)
            #expect(runs.split(separator: "\n").count == 3)
        }
    }

    @Test func `an import job saved by an earlier release can still be read`() throws {
        let saved = """
            {"id":"a","name":"prices.csv","kind":"items","phase":"asks","takenAt":1,"wishes":{"currency":"EUR"}}
            """
        let job = try JSONDecoder().decode(StaffImportJob.self, from: Data(saved.utf8))
        #expect(job.phase == .needsInput)
        #expect(job.options == ["currency": "EUR"])
    }

    @Test func `an uploaded file is checked first, and imported only on request`() async throws {
        try await withService { service, directory, _ in
            let taken = try await take("sku\n", service)
            #expect(taken.phase == .checking)
            _ = try await wait(for: .checked, taken.id, service)
            let state = try await service.state(of: taken.id, for: nil)
            #expect(state.contains("\"report\":{\"lines\":{\"read\":1}}"))
            _ = try await service.run(taken.id, by: nil)
            _ = try await wait(for: .imported, taken.id, service)
            let asked = try self.asked(taken.id, directory)
            #expect(asked.count == 2)
            #expect(asked[0].contains("import stock ") && asked[0].contains("/file.csv --node"))
            #expect(asked[0].hasSuffix("--dry-run") && !asked[1].contains("--dry-run"))
            await #expect(throws: ImportRefusal.busy("the file has already been imported")) {
                try await service.check(taken.id, [:], by: nil)
            }
            let list = await service.list(for: nil)
            #expect(list.contains(taken.id))
        }
    }

    @Test func `a failed check waits for options, and user input can't inject a command-line flag`()
        async throws
    {
        try await withService { service, directory, _ in
            let taken = try await take("wrong", service)
            let answer = try await self.wait(for: .needsInput, taken.id, service)
            #expect(answer.message == "12.900 is two things: say --decimal")
            await #expect(throws: ImportRefusal.busy("the file has to be checked first")) {
                try await service.run(taken.id, by: nil)
            }
            await #expect(throws: ImportRefusal.self) {
                try await service.check(taken.id, ["node": "10.0.0.1:1"], by: nil)
            }
            _ = try await service.check(
                taken.id,
                ["decimal": "comma", "columns": "Qty=receive\n--node=x=sku", "continue": "true"],
                by: nil
            )
            _ = try await wait(for: .needsInput, taken.id, service)
            let last = try #require(try asked(taken.id, directory).last)
            #expect(
                last.hasSuffix(
                    "--dry-run --map=Qty=receive --map=--node=x=sku --continue --decimal=comma"
                )
            )
        }
    }

    @Test func `an import interrupted by a node shutdown resumes when the node starts again`()
        async throws
    {
        try await withService { service, directory, again in
            let taken = try await take("sku\n", service)
            _ = try await wait(for: .checked, taken.id, service)
            let path = "\(directory.path)/imports/\(taken.id)"
            try "slow".write(toFile: "\(path)/file.csv", atomically: true, encoding: .utf8)
            #expect(try answer(try await service.run(taken.id, by: nil)).phase == .importing)
            await service.close()
            try "sku\n".write(toFile: "\(path)/file.csv", atomically: true, encoding: .utf8)
            // Simulate an upload that never finished.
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

    @Test
    func `an import job runs with the token of the user who starts it, and never saves the token`()
        async throws
    {
        try await withService(hasRoles: true) { service, directory, _ in
            let (lisbon, ana) = (caller("lisbon"), caller("ana", isAdmin: true))
            let taken = try await take("sku\n", service, by: lisbon)
            _ = try await wait(for: .checked, taken.id, service, by: lisbon)
            _ = try await service.run(taken.id, by: ana)
            _ = try await wait(for: .imported, taken.id, service, by: lisbon)
            let shown = try asked(taken.id, directory, in: "tokens")
            #expect(shown == [lisbon.token.text, ana.token.text])
            let saved =
                try asked(taken.id, directory) + asked(taken.id, directory, in: "order.json")
            #expect(!saved.joined().contains(lisbon.token.text))
            #expect(!saved.joined().contains(ana.token.text))
        }
    }

    @Test func `users see only their own imports, and an admin sees all`() async throws {
        try await withService(hasRoles: true) { service, _, _ in
            let lisbon = caller("lisbon")
            let taken = try await take("sku\n", service, by: lisbon)
            let porto = caller("porto")
            await #expect(throws: ImportRefusal.unknown) {
                try await service.state(of: taken.id, for: porto)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await service.refusedRows(of: taken.id, for: porto)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await service.run(taken.id, by: porto)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await service.check(taken.id, [:], by: porto)
            }
            #expect(await !service.list(for: porto).contains(taken.id))
            #expect(await service.list(for: lisbon).contains(taken.id))
            #expect(await service.list(for: caller("ana", isAdmin: true)).contains(taken.id))
            await service.close()
        }
    }

    @Test
    func `with roles, an import interrupted by a node shutdown waits for a user to resume it`()
        async throws
    {
        try await withService(hasRoles: true) { service, directory, again in
            let lisbon = caller("lisbon")
            let taken = try await take("sku\n", service, by: lisbon)
            _ = try await wait(for: .checked, taken.id, service, by: lisbon)
            let path = "\(directory.path)/imports/\(taken.id)/file.csv"
            try "slow".write(toFile: path, atomically: true, encoding: .utf8)
            _ = try await service.run(taken.id, by: lisbon)
            let other = try await take("slow", service, by: lisbon)
            #expect(other.phase == .checking)
            await service.close()
            try "sku\n".write(toFile: path, atomically: true, encoding: .utf8)

            let next = again()
            await next.open()
            #expect(try answer(try await next.state(of: taken.id, for: lisbon)).phase == .stopped)
            let unchecked = try answer(try await next.state(of: other.id, for: lisbon))
            #expect(unchecked.phase == .needsInput)
            #expect(unchecked.message?.contains("check the file again") == true)
            _ = try await next.run(taken.id, by: lisbon)
            _ = try await wait(for: .imported, taken.id, next, by: lisbon)
            #expect(try asked(taken.id, directory).last?.hasSuffix("--continue") == true)
        }
    }

    @Test func `the import service refuses an unknown kind or id, an empty name and an empty file`()
        async throws
    {
        try await withService { service, _, _ in
            await #expect(throws: ImportRefusal.self) {
                try await service.take("a", kind: "nodes", by: nil)
            }
            await #expect(throws: ImportRefusal.self) {
                try await service.take("", kind: "stock", by: nil)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await service.state(of: "../n1", for: nil)
            }
            await #expect(throws: ImportRefusal.unknown) {
                try await service.refusedRows(of: "..", for: nil)
            }
            let upload = try await service.take("a.csv", kind: "stock", by: nil)
            await #expect(throws: ImportRefusal.malformed("the file is empty")) {
                try await upload.finish()
            }
        }
    }
}
