package import Ledger
import LedgerAPI
package import LedgerClient
import Shapes

/// Table output for stores and their allotments, facts and conflicts.
extension Table {
    package static func stores(_ reports: [StoreReport]) -> Table {
        var columns: [Column<StoreReport>] = [
            .left("LOCATION") { Cell($0.agent.location.text) },
            .left("STATE") { Cell($0.agent.state.word, $0.agent.state == .active ? .plain : .bad) },
            .right("EPOCH") { "\($0.agent.epoch)" },
            .right("FACTS") { "\($0.agent.factCount)" },
            .right("ALLOTTED") { "\($0.agent.allottedUnits)" },
            .right("CONFLICTS") {
                Cell("\($0.openConflicts)", $0.openConflicts > 0 ? .bad : .plain)
            },
            .right("PUT ASIDE") {
                Cell("\($0.quarantined)", $0.quarantined > 0 ? .warning : .plain)
            },
            .left("LAST SEEN") { Cell($0.agent.lastSeen.text) },
        ]
        if reports.contains(where: { !$0.agent.sourceHealth.isHealthy }) {
            columns.append(.left("SOURCE") { $0.agent.sourceHealth.cell })
        }
        return Table(of: reports, columns: columns)
    }

    /// Returns a table with all details of one store, including its open conflicts and quarantined facts.
    package static func store(_ report: StoreReport) -> Table {
        var table = store(report.agent)
        let open = report.openConflicts
        let quarantined = report.quarantined
        table.add("open conflicts", Cell("\(open)", open > 0 ? .bad : .plain))
        table.add("put aside now", Cell("\(quarantined)", quarantined > 0 ? .warning : .plain))
        return table
    }

    package static func store(_ agent: StoreAgent) -> Table {
        var table = Table(("STORE", .left), (agent.location.text, .left))
        let isKnown = agent.knownThrough.microseconds > 0
        let rows: [(String, Cell)] = [
            ("state", Cell(agent.state.word, agent.state == .active ? .good : .bad)),
            ("epoch", Cell("\(agent.epoch)")),
            ("instance", Cell(agent.instance.text)),
            ("online share", Cell("\(agent.settings.onlineShare) %")),
            ("holds", Cell(agent.settings.releasesHolds ? "released when oversold" : "kept")),
            ("last fact", Cell("\(agent.lastSequence)")),
            ("last seen", Cell(agent.lastSeen.text)),
            ("known through", Cell(isKnown ? agent.knownThrough.text : "")),
            ("allotted units", Cell("\(agent.allottedUnits)")),
            ("facts", Cell("\(agent.factCount)")),
            ("facts with conflicts", Cell("\(agent.conflictCount)")),
            ("facts put aside", Cell("\(agent.quarantineCount)")),
        ]
        for (name, cell) in rows { table.add(Cell(name), cell) }
        if !agent.sourceHealth.isHealthy { table.add("source", agent.sourceHealth.cell) }
        return table
    }

    package static func allotments(_ views: [AllotmentView], _ measures: Measures) -> Table {
        Table(
            of: views,
            as: AllotmentView.shape,
            .commandLine(measures),
            showing: [
                "sku", "epoch", "granted", "used", "open", "recalled",
                .property("frozen") { $0.allotment.frozen > 0 ? .warning : .plain },
            ]
        )
    }

    package static func conflicts(_ conflicts: [OpenConflict], _ measures: Measures) -> Table {
        Table(
            of: conflicts,
            .left("CONFLICT") { Cell($0.id.description) },
            .left("KIND") { Cell($0.conflict.kind.word, .bad) },
            .left("LOCATION") { Cell($0.conflict.location.text) },
            .left("SKU") { Cell($0.conflict.sku?.text ?? "") },
            .right("UNITS") {
                ($0.conflict.sku.map { measures[$0] } ?? .piece).cell($0.conflict.quantity)
            },
            .left("SINCE") { Cell($0.conflict.openedTime.text) },
            .left("MORE") { Cell($0.conflict.more(measures)) }
        )
    }

    package static func quarantined(_ facts: [QuarantinedFact]) -> Table {
        Table(
            of: facts,
            .left("LOCATION") { Cell($0.mark.location.text) },
            .right("EPOCH") { "\($0.mark.epoch)" },
            .right("SEQUENCE") { "\($0.mark.sequence)" },
            .right("KIND") { "\($0.fact.content.written.kind)" },
            .right("VERSION") { "\($0.fact.content.written.version)" },
            .right("BYTES") { "\($0.fact.content.written.bytes.count)" },
            .left("CLAIMED") { Cell($0.fact.claimedTime.text) },
            .left("SINCE") { Cell($0.since.text) }
        )
    }

    static func receipt(_ receipt: FactsReceipt) -> Table {
        let fates = receipt.fates.map { $0.words.joined(separator: " ") }
        return Table(
            of: fates.isEmpty ? ["dropped"] : fates,
            .left("LOCATION") { _ in Cell(receipt.location.text) },
            .right("EPOCH") { _ in "\(receipt.epoch)" },
            .right("LAST FACT") { _ in "\(receipt.lastSequence)" },
            .left("FATE") { Cell($0.isEmpty ? "applied" : $0) }
        )
    }
}

extension SourceHealth {
    /// Why the store's stock may be wrong, which is empty for a healthy source.
    fileprivate var cell: Table.Cell {
        var faults = isHalted ? ["halted"] : []
        if quarantinedRows > 0 { faults.append("quarantined rows: \(quarantinedRows)") }
        if differingItems > 0 { faults.append("differing items: \(differingItems)") }
        if !silentTables.isEmpty {
            faults.append("silent tables: " + silentTables.joined(separator: ", "))
        }
        return Table.Cell(faults.joined(separator: "; "), .bad)
    }
}

extension Conflict {
    /// The text of the MORE column: details that depend on the kind of conflict.
    fileprivate func more(_ measures: Measures) -> String {
        if damaged > 0, let sku {
            let damage = "\(measures[sku].label(damaged)) damaged"
            return mismatch.map { "\($0.word); \(damage)" } ?? damage
        }
        if isAboutCount {
            return
                "stock moved during a count: count again, or --apply these units if they moved before it"
        }
        if kind == .unmatched, let wanted {
            return
                "delivered at \(wanted.text), which is not in the ledger's currency: run 'estoque cost correct'"
        }
        if let mismatch { return mismatch.word }
        if kind == .edit {
            return "the store asked for \(wanted?.text ?? "no price of its own")"
        }
        guard !promises.isEmpty else { return "" }
        return "at risk: " + promises.map(\.text).joined(separator: " ")
    }
}
