import ArgumentParser
import CLIArguments
import CLIOutput
import Foundation
import ImportExport
import Ledger
import LedgerClient
import ProcessSupport
import Tabular

/// The options that all import commands share.
struct ImportOptions: ParsableArguments {
    @Argument(
        help:
            "The CSV file or workbook (.xlsx). CSV may be compressed with gzip or xz; - is standard input.",
        completion: .file(extensions: ["csv", "xlsx"])
    )
    var file: String

    @Flag(help: "Check every line, show what the import would change, and change nothing.")
    var dryRun = false

    @Option(
        help: ArgumentHelp(
            "List the lines that were not imported in this CSV file, instead of on standard error.",
            valueName: "file"
        ),
        completion: .file(extensions: ["csv"])
    )
    var rejects: String?

    @Option(
        help: ArgumentHelp(
            """
            Copy refused rows to this CSV file, with an extra column for the reason, so that you can fix and import \
            them again.
            """,
            valueName: "file"
        ),
        completion: .file(extensions: ["csv"])
    )
    var mend: String?

    /// A file to which the import writes its progress, for the progress bar of the staff page.
    @Option(
        help: ArgumentHelp(
            "Write the import's progress to this file: bytes read, total bytes, lines.",
            valueName: "file",
            visibility: .hidden
        )
    )
    var progress: String?

    @Option(
        help: ArgumentHelp(
            "Write the file's first rows and its matched columns to this file, as JSON.",
            valueName: "file",
            visibility: .hidden
        )
    )
    var preview: String?

    @Flag(help: ArgumentHelp("Exit when standard input is closed.", visibility: .hidden))
    var exitWithParent = false

    @Flag(help: "Import at full speed, even though other clients' writes then wait longer.")
    var hurry = false

    @Flag(help: "Exit with 0 even if lines were refused.")
    var acceptRefused = false

    @Option(
        name: .customLong("import-id"),
        help: ArgumentHelp(
            "A name for this delivery. The same lines under a different name are imported again.",
            discussion: "Default: each line's document identifies its delivery.",
            valueName: "name"
        )
    )
    var chosenImportID: String?

    @Flag(
        name: .customLong("continue"),
        help:
            "Finish an interrupted import: treat lines without a document as part of the earlier delivery."
    )
    var isContinued = false

    @Flag(
        help:
            "Treat SKUs as new items even if they differ from existing SKUs only by leading zeros."
    )
    var newCodes = false

    @Flag(
        help: "Confirm that a Bling export has no kits, or a PrestaShop list no disabled products."
    )
    var allForSale = false

    @Flag(
        help: ArgumentHelp(
            "Import stock even if the node has less than 60 days of journal.",
            discussion:
                "A delivery that is older than the journal's oldest row is then booked a second time."
        )
    )
    var acceptShortHistory = false

    @Option(
        help: ArgumentHelp(
            "Map one of the file's columns to a known column, such as Qty=receive; repeat the option for several. Qty= ignores the column.",
            valueName: "name=column"
        )
    )
    var map: [String] = []

    @Option(
        help: ArgumentHelp(
            "Load earlier --map options from this file, and save new ones to it.",
            valueName: "file"
        ),
        completion: .file()
    )
    var mapFile: String?

    @Option(
        help: ArgumentHelp(
            "The sheet of the workbook to import (default: the first).",
            valueName: "name"
        )
    )
    var sheet: String?

    @OptionGroup var text: EncodingOption

    @Option(
        help: ArgumentHelp(
            "The location of all lines, for a file that names none.",
            valueName: "location"
        )
    )
    var at: String?

    @Option(
        help: ArgumentHelp(
            "Read each column that is named after a location as opening, receive, adjust or price.",
            valueName: "column"
        )
    )
    var perStore: String?

    @Option(
        help: ArgumentHelp(
            "Read each column that is named after a size as opening, receive, adjust or price, for the item SKU-SIZE.",
            valueName: "column"
        )
    )
    var perSize: String?

    @Option(
        help: ArgumentHelp(
            "The supplier of all lines, by its id, name or tax id, for a price list or orders that name none.",
            valueName: "supplier"
        )
    )
    var supplier: String?

    @Option(help: "The decimal separator that the file uses.")
    var decimal: DecimalSign?

    @Option(
        help: ArgumentHelp(
            "The currency of prices that have none in the file, such as EUR.",
            valueName: "code"
        ),
        transform: Arguments.currency
    )
    var currency: String?

    @Flag(
        help: "Let an empty cell clear the existing value. By default, the value stays unchanged."
    )
    var clearEmpty = false

    @Flag(help: "Place the purchase orders that have no state, instead of creating drafts.")
    var place = false

    @OptionGroup var author: ActorOption

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        if let chosenImportID, chosenImportID.isEmpty {
            throw ValidationError("--import-id must not be empty")
        }
        guard chosenImportID == nil || !isContinued else {
            throw ValidationError(
                "--import-id already identifies the delivery to continue, so leave out --continue"
            )
        }
        guard perStore == nil || at == nil && perSize == nil else {
            throw ValidationError("--per-store can't be used with --at or --per-size")
        }
        if at?.isEmpty == true { throw ValidationError("--at must not be empty") }
        if supplier?.isEmpty == true { throw ValidationError("--supplier must not be empty") }
        for text in map { _ = try ColumnMap.parsed(text) }
    }

    /// The import's name in its report: `--import-id`, or else the file's name.
    var importID: String { chosenImportID ?? URL(fileURLWithPath: file).lastPathComponent }

    var delivery: DeliveryName {
        DeliveryName(
            importID: chosenImportID,
            isContinued: isContinued,
            hasNewCodes: newCodes,
            acceptsShortHistory: acceptShortHistory,
            since: LogTime.now.earlier(by: DeliveryName.lookback)
        )
    }

    /// Builds the options for reading the file.
    ///
    /// Merges `--map` with the mappings in `--map-file`, and saves the result.
    func fileOptions() throws(FileError) -> FileOptions {
        var columns = ColumnMap()
        if let mapFile { columns = try ColumnMap(file: mapFile) }
        let remembered = columns
        for text in map {
            guard let (name, meaning) = try? ColumnMap.parsed(text) else { continue }
            columns.add(name, meaning)
        }
        if let mapFile, columns != remembered { try columns.write(to: mapFile) }
        var options = FileOptions(
            columns: columns,
            decimal: decimal,
            currency: currency,
            clearsEmpty: clearEmpty
        )
        options.location = at
        options.supplier = supplier
        options.isAllForSale = allForSale
        options.spread = perStore.map(ColumnSpread.perStore) ?? perSize.map(ColumnSpread.perSize)
        return options
    }

    /// Runs `body` with a client that has the import's actor, timeouts and priority.
    func withClient<Value>(_ body: (EstoqueClient) async throws -> Value) async throws -> Value {
        try await connection.withClient(
            actor: author.resolved,
            timeout: limits.timeout,
            attemptTimeout: .seconds(5),
            isHurried: hurry,
            body
        )
    }

    var limits: ImportLimits {
        var limits = ImportLimits()
        if let timeout = connection.chosenTimeout { limits.timeout = timeout }
        return limits
    }
}

extension DecimalSign: ExpressibleByArgument {}

extension ColumnMap {
    /// Parses a `--map` value such as `Qty=receive`.
    static func parsed(_ text: String) throws -> (name: String, meaning: String) {
        guard let equals = text.lastIndex(of: "="), equals != text.startIndex else {
            throw ValidationError(text, mustBe: "NAME=COLUMN, such as Qty=receive")
        }
        return (String(text[..<equals]), String(text[text.index(after: equals)...]))
    }

    /// Reads a file with one `NAME=COLUMN` on each line.
    ///
    /// A missing file gives an empty map.
    init(file path: String) throws(FileError) {
        self.init()
        guard FileManager.default.fileExists(atPath: path) else { return }
        do {
            let text = try String(contentsOfFile: path, encoding: .utf8)
            for line in text.split(whereSeparator: \.isNewline) {
                let (name, meaning) = try Self.parsed(String(line))
                add(name, meaning)
            }
        } catch {
            throw FileError("could not read \(path) as NAME=COLUMN lines: \(error)")
        }
    }

    func write(to path: String) throws(FileError) {
        let text = names.map { "\($0.column)=\($0.meaning)\n" }.joined()
        do {
            try text.write(toFile: path, atomically: true, encoding: .utf8)
        } catch {
            throw FileError("could not write \(path): \(error)")
        }
    }
}
