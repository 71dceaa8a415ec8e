import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeRoutes
import Shapes

/// The routes with which staff upload, check and import files.
extension StaffHandler {
    private static let importProblems: [Reason] = [
        .malformed, .staffOnly, .crossOrigin, .overloaded, .storeFailed, .idempotencyKeyReused,
    ]

    static let imports: [StaffHandler] = [
        Route(
            path: "/v1/imports",
            id: "listImports",
            summary: "The caller's imports, newest first",
            description: "An admin sees everybody's imports. Each node has its own.",
            ignoresUnknownParameters: true,
            content: .json("ImportList")
        ).servedByImports { _, service, caller in .json(await service.list(for: caller)) },
        Route(
            path: "/v1/imports",
            method: .POST,
            id: "uploadImport",
            summary: "Uploads a CSV file or a workbook, and starts to check it",
            description: "Nothing changes until the import is run.",
            example: "/v1/imports?name=stock.csv&kind=stock",
            parameters: [
                .init("name", "The name of a file.", ["type": "string"], isRequired: true),
                .init("kind", "What the file contains.", ["type": "string"], isRequired: true),
                .init(
                    "time_zone",
                    "The uploader's time zone, which new locations get if the file and the settings name none.",
                    ["type": "string"]
                ),
            ],
            ignoresUnknownParameters: true,
            takesFile: true,
            key: .optional,
            status: 201,
            content: .json("Import"),
            problems: importProblems + [.bodyTooLarge]
        ).servedByImports { call, service, caller in try await call.upload(to: service, by: caller)
        },
        Route(
            path: "/v1/imports/{import}",
            id: "getImport",
            summary: "An import's phase, progress and report",
            example: "/v1/imports/1",
            ignoresUnknownParameters: true,
            content: .json("Import")
        ).servedByImports { call, service, caller in
            .json(try await service.state(of: call.pathText("import"), for: caller))
        },
        Route(
            path: "/v1/imports/{import}/check",
            method: .POST,
            id: "checkImport",
            summary: "Checks a file again, with other options",
            example: "/v1/imports/1/check",
            parameters: importOptions,
            key: .optional,
            content: .json("Import"),
            problems: importProblems
        ).servedByImports { call, service, caller in
            let (id, key) = (try call.pathText("import"), try call.key())
            return .json(try await service.check(id, call.query.others, key: key, by: caller))
        },
        Route(
            path: "/v1/imports/{import}/run",
            method: .POST,
            id: "runImport",
            summary: "Starts or resumes the import of a checked file",
            description: "Each line is applied only once, however often the import is resumed.",
            example: "/v1/imports/1/run",
            ignoresUnknownParameters: true,
            key: .optional,
            content: .json("Import"),
            problems: importProblems
        ).servedByImports { call, service, caller in
            .json(try await service.run(call.pathText("import"), key: call.key(), by: caller))
        },
        Route(
            path: "/v1/imports/{import}/refused.csv",
            id: "getRefusedRows",
            summary: "The refused rows of a file, to be corrected and uploaded again",
            example: "/v1/imports/1/refused.csv",
            ignoresUnknownParameters: true,
            content: .other("text/csv")
        ).servedByImports { call, service, caller in
            let rows = try await service.refusedRows(of: call.pathText("import"), for: caller)
            return .csv(rows, named: "refused.csv")
        },
        Route(
            path: "/v1/imports/{import}/preview",
            id: "previewImport",
            summary: "A file's first rows, and how its columns are matched",
            description:
                "It exists once a check has read the file, even if a required column is missing.",
            example: "/v1/imports/1/preview",
            content: .json("ImportPreview")
        ).servedByImports { call, service, caller in
            .json(try await service.preview(of: call.pathText("import"), for: caller))
        },
        Route(
            path: "/v1/imports/{import}/refusals",
            id: "listImportRefusals",
            summary: "The first 200 refused lines of a file, each with its reason",
            example: "/v1/imports/1/refusals",
            content: .json("ImportRefusals")
        ).servedByImports { call, service, caller in
            .json(try await service.refusals(of: call.pathText("import"), for: caller))
        },
        Route(
            path: "/v1/import-templates/{kind}",
            id: "getImportTemplate",
            summary: "A CSV file to fill in, with the usual columns and an example row",
            example: "/v1/import-templates/stock",
            content: .other("text/csv")
        ).served { call throws(HTTPProblem) in
            let kind = try call.pathText("kind")
            guard let template = importTemplates[kind] else { throw .notFound }
            return .csv(ByteBuffer(string: template), named: "\(kind).csv")
        },
    ]

    private static let importOptions: [RouteParameter] =
        [
            (
                "columns",
                "One line of the form `name in the file=column` for each column to match. An empty `column` ignores it."
            ),
            ("decimal", "The decimal separator, if the file doesn't show it."),
            ("currency", "The currency of prices that have none."),
            ("sheet", "The sheet of a workbook."),
            (
                "encoding",
                "The encoding of a text file: `UTF-8` (the default), `UTF-16` or `Windows-1252`."
            ),
            ("at", "The location of all lines, for a file that names none."),
            ("supplier", "The supplier of all lines, for a file that names none."),
            ("perStore", "What the numbers mean in a file with a column for each store."),
            ("perSize", "What the numbers mean in a file with a column for each size."),
            (
                "delivery",
                "A name that makes this a new import, even if the same file was imported before."
            ),
        ].map { RouteParameter($0, $1, ["type": "string"]) }
        + [
            ("continue", "Continues an earlier import of the same file."),
            ("clearEmpty", "An empty cell clears its value."),
            (
                "makeSKUs",
                "Makes SKUs for products without a code, and for variants that share one."
            ),
            (
                "allForSale",
                "Confirms that another system's export has no kits or disabled products."
            ),
            ("place", "Places the purchase orders that have no state."),
            (
                "newCodes",
                "Accepts SKUs that look like existing ones that a spreadsheet has changed."
            ),
            (
                "acceptShortHistory",
                "Imports even if the history is too short to rule out an earlier import."
            ),
        ].map { RouteParameter($0, $1, OpenAPI.oneOf(["true"])) }
}

extension Route {
    /// Returns a handler that runs `respond` for a caller who may import, and converts its errors.
    fileprivate func servedByImports(
        _ respond:
            @escaping @Sendable (StaffCall, any ImportService, ImportCaller?) async throws ->
            HTTPResponse
    ) -> StaffHandler {
        served { call throws(HTTPProblem) in
            let caller = try call.importCaller()
            guard let service = call.services.imports else { throw HTTPProblem(.notReady) }
            do {
                return try await respond(call, service, caller)
            } catch {
                if let refusal = error as? ImportRefusal { throw HTTPProblem(refusal) }
                throw error as? HTTPProblem
                    ?? HTTPProblem(.malformedRequest, detail: "the body is incomplete")
            }
        }
    }
}

extension StaffCall {
    /// Returns the idempotency key, which is optional because released programs send none.
    fileprivate func key() throws(HTTPProblem) -> String? {
        request[header: "idempotency-key"] == nil ? nil : try request.idempotencyKey().text
    }

    fileprivate func upload(
        to service: any ImportService,
        by caller: ImportCaller?
    ) async throws -> HTTPResponse {
        guard let name = query.others["name"], let kind = query.others["kind"] else {
            throw HTTPProblem.invalidQuery("the query parameters name and kind are required")
        }
        guard request.announcedBytes <= UploadLimit.bytesMax else {
            throw ImportRefusal.tooLong
        }
        let upload = try await service.take(
            name,
            kind: kind,
            timeZone: query.others["time_zone"].flatMap(TimeZones.usableDefault),
            key: key(),
            by: caller
        )
        do {
            while let chunk = try await request.nextBodyChunk() {
                try await upload.write(chunk)
            }
            return .json(try await upload.finish(), status: 201)
        } catch {
            await upload.abandon()
            throw error
        }
    }
}

extension HTTPResponse {
    /// Returns a response with JSON that is already rendered.
    fileprivate static func json(_ text: String, status: Int = 200) -> HTTPResponse {
        Reply(status: status, contentType: "application/json", body: ByteBuffer(string: text))
            .response(isShared: false)
    }
}
