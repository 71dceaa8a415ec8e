import Ledger
import ODBC

/// A store's products, its balances and some recent movements, which show whether the queries fit together.
///
/// Queries that run are not enough: each may name the items by another column, and then no sale lowers any count.
struct SourceSample {
    /// The items of each section that has rows, with products first and movements last.
    private var items: [(section: String, skus: Set<SKU>)] = []
    private var problems: [String] = []

    init(_ settings: SourceSettings, in database: some SQLDatabase) async throws {
        var findings = Findings()
        if let mapping = settings.products {
            let rows = try await mapping.rows(in: database)
            for row in rows {
                findings.add(product: row, mapping.columns, currency: settings.currency)
            }
            note(rows, of: mapping, sku: mapping.columns.sku, &findings)
        }
        // The catalogue may know an item's unit, so no quantity is faulted for its decimals.
        func allowDecimals(in rows: [SourceRow], sku column: String) {
            for row in rows {
                guard let sku = try? row.sku(column) else { continue }
                findings.measures[sku] = Measure(unit: "kg", decimals: Measure.decimalsMax)
            }
        }
        if let mapping = settings.balances {
            let (rows, sku) = (try await mapping.rows(in: database), mapping.columns.sku)
            let counts = Dictionary(
                rows.compactMap { $0[sku] }.map { ($0, 1) },
                uniquingKeysWith: +
            )
            let repeated = counts.filter { $0.value > 1 }.keys
            if repeated.isEmpty {
                allowDecimals(in: rows, sku: sku)
                _ = findings.read(balances: rows, mapping.columns)
            } else {
                problems.append(
                    """
                    the balances have several rows for one item (\(Self.examples(repeated))): add them up in the query, \
                    or choose one location's rows
                    """
                )
            }
            note(rows, of: mapping, sku: sku, &findings)
        }
        var hasRows = items.contains { $0.section == BalanceColumns.section }
        if let mapping = settings.movements {
            let table = MovementTable(mapping: mapping, database: database)
            let rows = try await table.sample()
            hasRows = hasRows || !rows.isEmpty
            if !hasRows, table.isTimed { hasRows = try await table.hasRow(before: table.clock) }
            do { try mapping.columns.checkSign(of: rows) } catch {
                problems.append(error.description)
            }
            allowDecimals(in: rows, sku: mapping.columns.sku)
            for row in rows {
                findings.add(movement: row, mapping.columns, currency: settings.currency)
            }
            note(rows, of: mapping, sku: mapping.columns.sku, &findings)
        }
        if !hasRows, let error = settings.unknownLocation { problems.append(error.description) }
    }

    private mutating func note<Kind>(
        _ rows: [SourceRow],
        of mapping: Mapping<Kind>,
        sku: String,
        _ findings: inout Findings
    ) {
        // Single bad rows are for the quarantine, but most rows are bad only if the settings are.
        if let first = findings.quarantined.first, findings.quarantined.count * 2 > rows.count {
            problems.append("most \(Kind.section) would be quarantined: \(first.reason)")
        }
        findings.quarantined = []
        let skus = Set(rows.compactMap { try? $0.sku(sku) })
        if !skus.isEmpty { items.append((Kind.section, skus)) }
    }

    /// Throws all that is wrong with the settings.
    func check() throws(SourceError) {
        var problems = problems
        for (index, (section, skus)) in items.enumerated().dropFirst() {
            let known = items[..<index].reduce(into: Set<SKU>()) { $0.formUnion($1.skus) }
            // Ids and short codes can coincide by chance.
            guard skus.intersection(known).count * 10 < min(skus.count, known.count) else {
                continue
            }
            let other = items[index - 1]
            problems.append(
                """
                the \(section) (\(Self.examples(skus.map(\.text)))) and the \(other.section) \
                (\(Self.examples(other.skus.map(\.text)))) name different items: let every query return the same kind \
                of code as its sku
                """
            )
        }
        guard problems.isEmpty else { throw SourceError(problems.joined(separator: "; ")) }
    }

    private static func examples(_ texts: some Collection<String>) -> String {
        texts.sorted().prefix(3).joined(separator: ", ") + (texts.count > 3 ? ", …" : "")
    }
}
