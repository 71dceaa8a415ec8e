import ProcessSupport
import Tabular

/// Stops an import whose choice among a file's columns would be a guess.
///
/// 1. Of two columns with values whose headings fit equally well, neither is chosen.
/// 2. An empty column is not chosen while a column with values could be meant.
enum ColumnChoice {
    /// A standard column, with the file's column that was matched to it and the unmatched ones that could be meant.
    private struct Contest {
        var field: String
        var chosen: Int
        var rivals: [Int]
        /// The rivals whose headings fit as well as that of the chosen column.
        var equals: [Int]
    }

    /// Throws the questions that the header leaves open; it reads the rows only if some column has a rival.
    static func check<Kind: TableKind>(
        _ found: HeaderSearch.Found,
        of kind: Kind.Type,
        in input: some TableInput,
        except skipped: String? = nil
    ) throws {
        let header = found.header
        let contests = kind.columns.filter { $0.isRead && $0.name != skipped }
            .compactMap { contest(for: $0, of: kind, header) }
        guard !contests.isEmpty else { return }
        let filled = try filledColumns(
            among: contests.flatMap { [$0.chosen] + $0.rivals },
            found,
            input
        )
        let errors = contests.compactMap { contest -> FileError? in
            let isFilled = filled.contains(contest.chosen)
            let others = (isFilled ? contest.equals : contest.rivals).filter(filled.contains)
            guard !others.isEmpty else { return nil }
            let texts = ((isFilled ? [contest.chosen] : []) + others).map { header.texts[$0] }
            let empty = Printable.text(header.texts[contest.chosen])
            return .choice(
                of: contest.field,
                among: texts,
                because: isFilled ? nil : "the column \(empty) is empty"
            )
        }
        if let error = FileError(joining: errors) { throw error }
    }

    /// Throws if another system's export would give its items no prices, although it has a column that looks like them.
    static func checkPrices(ofExport input: some TableInput, _ options: FileOptions) throws {
        let map = options.columns.restricted(to: ItemRows.self)
        guard let export = try ExportColumns.find(in: input, of: ItemRows.self, map) else { return }
        let (texts, names) = (export.texts, export.names)
        let own = [export[.price]].compactMap(\.self) + export.storePrices.flatMap(\.indexes)
        let rivals = texts.indices.filter {
            names[$0] == nil && !own.contains($0) && map.meaning(of: texts[$0]) == nil
                && RivalPrices.looksLikePrice(texts[$0])
        }
        // A user who has mapped a price column, also to nothing, has decided.
        let isDecided = texts.contains {
            map.meaning(of: $0) != nil && RivalPrices.looksLikePrice($0)
        }
        guard !rivals.isEmpty, !isDecided else { return }
        let header = TableHeader(texts.map { ($0, "") })
        let found = HeaderSearch.Found(
            separator: export.separator,
            line: export.line,
            header: header
        )
        guard try filledColumns(among: own, found, input).isEmpty else { return }
        let filled = try filledColumns(among: rivals, found, input).sorted().map { texts[$0] }
        guard !filled.isEmpty else { return }
        throw FileError.choice(
            of: "price",
            among: filled,
            because: "nothing was imported: \(export.system.name) lacks its usual selling prices"
        )
    }

    private static func contest<Kind: TableKind>(
        for column: TableColumn,
        of kind: Kind.Type,
        _ header: TableHeader
    ) -> Contest? {
        guard let chosen = header.index(of: column.name), !header.isMapped(chosen) else {
            return nil
        }
        let fits = header.texts.map { kind.fit(of: $0, to: column) }
        let rivals = header.unmatched.filter {
            fits[$0] != nil || header.isGuessed(chosen) && column.resembles(header.texts[$0])
        }
        guard !rivals.isEmpty else { return nil }
        let equals = rivals.filter { fits[$0] == fits[chosen] }
        return Contest(field: column.name, chosen: chosen, rivals: rivals, equals: equals)
    }

    /// Returns those of the columns that have a value in some row, and stops reading once all of them have one.
    private static func filledColumns(
        among columns: [Int],
        _ found: HeaderSearch.Found,
        _ input: some TableInput
    ) throws -> Set<Int> {
        var reader = try found.rows(of: input)
        var row = TableRow()
        var empty = columns
        while !empty.isEmpty, try reader.next(&row) {
            if row.problem == nil, reader.exception == nil { empty.removeAll { !row.isEmpty($0) } }
        }
        return Set(columns).subtracting(empty)
    }
}

extension FileError {
    /// Returns the error that asks which of the columns with these headings is `field`.
    static func choice(
        of field: String,
        among texts: [String],
        because cause: String? = nil
    ) -> Self {
        let names = texts.map(Printable.text)
        let doubt = "\(names.joined(separator: " or ")) could be the \(field)"
        let choices = names.map { "--map \"\($0)=\(field)\"" }.joined(separator: " or ")
        return FileError(
            (cause.map { "\($0), and " } ?? "")
                + "\(doubt): choose with \(choices), or ignore a column with --map \"\(names[0])=\"",
            asking: FileQuestion(.column, field: field, columns: texts)
        )
    }

    /// Returns one error that asks all that `errors` ask, or nil if there are none.
    init?(joining errors: [FileError]) {
        guard !errors.isEmpty else { return nil }
        let ending = "; nothing was imported"
        let texts = errors.map { $0.description.replacing(ending, with: "") }
        self.init(texts.joined(separator: ";\n") + ending)
        questions = errors.flatMap(\.questions)
    }
}
