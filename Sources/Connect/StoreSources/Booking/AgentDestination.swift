import AgentCore
import Foundation
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import Logging
import StoreAgent
import Synchronization

/// Books findings through the store's agent, after giving the ledger what they depend on.
///
/// If that needs the cluster and it can't be reached, the findings are refused, and their rows wait in the source.
final class AgentDestination: Destination {
    /// What is held in memory: totals since the start, and what the records say.
    struct State: Sendable {
        var counts = (rows: 0, quarantined: 0, corrected: 0)
        var health = StoreHealth()
        /// The health that the agent has got last.
        var reported: SourceHealth?
        var isLoaded = false
        var quarantine = Quarantine()
        var codes = StoreCodes()
        /// The time at which the location's time zone is next read.
        var nextZoneRead = ContinuousClock.now
    }

    let agent: AgentService<ProtobufFactCodec>
    let state = Mutex(State())
    let settings: SourceSettings
    let client: EstoqueClient
    let logger: Logger
    /// The items that the mirror is known to have.
    private let mirrored = Mutex<Set<SKU>>([])

    init(
        _ settings: SourceSettings,
        agent: AgentService<ProtobufFactCodec>,
        client: EstoqueClient,
        logger: Logger
    ) {
        self.settings = settings
        self.agent = agent
        self.client = client
        self.logger = logger
    }

    /// Reads the quarantine and the store's codes from the records, unless that has been done.
    func load() async throws {
        guard !state.withLock({ $0.isLoaded }) else { return }
        let quarantine = try await Quarantine(in: self)
        let codes = try await records(prefixed: Record.code)
        state.withLock { state in
            for (code, text) in codes {
                let item = SKU(unchecked: String(text.prefix { $0 != " " }))
                state.codes.add(SKU(unchecked: code), for: item, isFormer: item.text != text)
            }
            (state.quarantine, state.isLoaded) = (quarantine, true)
        }
    }

    var quarantine: Quarantine { state.withLock { $0.quarantine } }

    var codes: StoreCodes { state.withLock { $0.codes } }

    var measures: Measures { underCodes(agent.measuredItems) }

    private func underCodes(_ measures: Measures) -> Measures {
        var all = measures
        for (code, item) in codes.items {
            if let measure = measures.bySKU[item] { all[code] = measure }
        }
        return all
    }

    func timeZone() async throws -> TimeZone {
        guard settings.movements?.columns.time != nil else { return .gmt }
        let status = try await agent.status()
        var name = try await record(Record.zone)
        if name == nil || !status.isCutOff && state.withLock({ $0.nextZoneRead <= .now }) {
            state.withLock { $0.nextZoneRead = .now + settings.refresh }
            do {
                let timeout = Duration.seconds(name == nil ? 10 : 2)
                let current = TimeZones.name(
                    of: try await client.location(settings.location, timeout: timeout).value,
                    try await client.settingsIfServed(.stale, timeout: timeout)
                )
                if current != name { try await store([Record.zone: current]) }
                name = current
            } catch {
                // Sales must be read while the cluster can't be reached, so the last known zone applies.
                guard name != nil else { throw error }
            }
        }
        return TimeZones.zone(named: name ?? "")
    }

    func onHand(_ sku: SKU) async throws -> Quantity? {
        try await agent.stock(codes.item(sku))?.onHand
    }

    var renames: Renames { agent.renames }

    var names: ItemNames { ItemNames(renames: renames, codes: codes) }

    /// Returns the SKU by which the source knows each of these items: the one that it used last, or else the first.
    func sourceSKUs(of skus: [SKU]) async throws -> (SKU) -> SKU {
        let (renames, codes) = (renames, codes)
        let renamed = skus.filter { !renames.aliases(of: $0).isEmpty }
        let used = try await records(named: renamed.map { Record.sku + renames.first($0).text })
        return { sku in
            let first = renames.first(sku)
            return codes.codes[first] ?? used[Record.sku + first.text].map { SKU(unchecked: $0) }
                ?? first
        }
    }

    func records(named names: [String]) async throws -> [String: String] {
        names.isEmpty ? [:] : try await agent.sourceRecords(named: names)
    }

    func records(after name: String) async throws -> [(name: String, text: String)] {
        try await agent.sourceRecords(after: name, limit: 1_000)
    }

    func stockedItems() async throws -> [SKU] {
        var skus: [SKU] = []
        var last: String?
        repeat {
            let page = try await agent.stock(after: last)
            skus += page.filter { $0.onHand != 0 }.map(\.item.firstSKU)
            last = page.last?.item.sku.text
        } while last != nil
        return skus
    }

    func ledgerTime() async throws -> LogTime { try await agent.status().head.lastSeenTime }

    func take(_ findings: Findings) async throws {
        let catalogue = Catalogue(settings: settings, client: client, destination: self)
        try await followCodeChanges(in: findings)
        try await catalogue.publish(findings.products)
        try findings.check(against: await currentMeasures(of: findings.named))
        let codes = codes
        var findings = findings
        for entry in findings.batch.entries.indices where !codes.items.isEmpty {
            for (index, line) in findings.batch.entries[entry].lines.enumerated() {
                findings.batch.entries[entry].lines[index].sku = codes.item(line.sku)
            }
        }
        try await catalogue.setSafetyStock(of: findings.skus)
        try await checkOrders(in: &findings.batch)
        try await commit(notingSKUs(in: findings))
    }

    /// Adds a record for each renamed item that the source now names by another of its SKUs.
    private func notingSKUs(in findings: Findings) async throws -> Findings {
        let renames = renames
        guard !renames.isEmpty else { return findings }
        let named = findings.named.union(findings.products.map(\.sku))
        let known = try await sourceSKUs(of: Array(named))
        var findings = findings
        for sku in named.sorted() where !named.contains(known(sku)) {
            findings.batch.records[Record.sku + renames.first(sku).text] = sku.text
        }
        return findings
    }

    /// Commits the findings' batch with their changes to the quarantine, without contacting the cluster.
    func commit(_ findings: Findings) async throws {
        var findings = findings
        // Debezium's inbox commits its records at any time, and must not overwrite the reader's quarantine.
        var changed = findings.concernsQuarantine ? quarantine : nil
        let entered = try await changed?.stage(&findings, settings.quarantineFile, in: self) ?? []
        let lost = findings.lost.map { ["row": JSONValue($0.values)] as JSONValue }
        try await settings.lostFile.append(lost, to: &findings, in: self)
        for index in findings.batch.entries.indices
        where findings.batch.entries[index].kind == .count {
            findings.batch.entries[index].document = .copiedBalance
        }
        if let trouble = try await agent.book(findings.batch) { throw SourceError(trouble.problem) }
        let corrected = findings.comparison.map { $0.isCorrected ? $0.differing.count : 0 } ?? 0
        state.withLock { state in
            state.counts.rows += findings.rowCount
            state.counts.quarantined += entered.count
            state.counts.corrected += corrected
            state.quarantine = changed ?? state.quarantine
        }
        log(findings, entered: entered)
        try await updateHealth {
            $0.comparison = findings.comparison ?? $0.comparison
            $0.silentTables = findings.silentTables ?? $0.silentTables
        }
    }

    /// Changes the health, and sends the change to the ledger.
    func updateHealth(_ change: (inout StoreHealth) -> Void) async throws {
        let report: SourceHealth? = state.withLock { state in
            change(&state.health)
            state.health.quarantinedRows = state.quarantine.open.count
            state.health.codeChanges = state.quarantine.codeChanges.values.map(\.reason)
            let report = state.health.report
            guard state.isLoaded, state.reported != report else { return nil }
            state.reported = report
            return report
        }
        if let report { try await agent.report(report) }
    }

    private func log(_ findings: Findings, entered: [QuarantinedRow]) {
        if let first = entered.first {
            logger.warning(
                "rows were quarantined",
                metadata: [
                    "rows": "\(entered.count)", "reason": "\(first.reason)",
                    "file": "\(settings.quarantineFile.path)",
                ]
            )
        }
        if let result = findings.comparison, !result.differing.isEmpty,
            result.isCorrected || result != state.withLock({ $0.health.comparison })
        {
            logger.warning(
                "the store's balances differ from its movements",
                metadata: ["items": "\(result.items)", "corrected": "\(result.isCorrected)"]
            )
        }
        for row in findings.deleted {
            logger.warning(
                "a movement was deleted, and is reversed. If the database was restored instead, run: estoque-connect recount",
                metadata: ["row": "\(JSONValue(row.values).rendered)"]
            )
        }
        if findings.keptRows > 0 {
            logger.notice(
                "movements have changed or gone with their product or its tax, and stay as they were booked",
                metadata: ["rows": "\(findings.keptRows)"]
            )
        }
        if !findings.lost.isEmpty {
            logger.warning(
                "the store has lost movements, which stay in the reports",
                metadata: ["rows": "\(findings.lost.count)", "file": "\(settings.lostFile.path)"]
            )
        }
    }

    /// Returns the mirror's measures, and the ledger's for those of the items that haven't reached the mirror yet.
    private func currentMeasures(of skus: Set<SKU>) async throws -> Measures {
        var missing: [SKU] = []
        let skus = skus.map(codes.item)
        for sku in mirrored.withLock({ known in skus.filter { !known.contains($0) } }) {
            if try await agent.stock(sku) == nil {
                missing.append(sku)
            } else {
                mirrored.withLock { _ = $0.insert(sku) }
            }
        }
        var current = measures
        for skus in missing.batches {
            for item in try await client.items(skus, .linearizable).value {
                current.note(item)
            }
        }
        return underCodes(current)
    }
}

extension AgentUnavailability {
    var problem: String {
        switch self {
        case .notReady: "the store is starting"
        case .frozen(let reason):
            "the store is frozen (\(reason)): stop the connector and run `estoque store reprovision` on its directory"
        case .diskFull(let directory): "the disk of \(directory) is full"
        default: "too many facts wait for the cluster, so further rows wait in the source"
        }
    }
}

extension Findings {
    fileprivate var concernsQuarantine: Bool {
        !(quarantined.isEmpty && resolved.isEmpty && dismissed.isEmpty && wholeSections.isEmpty)
    }
}
