import AgentCore
import JSON
import Ledger
import LedgerClient
import Logging
import StoreAgent
import Synchronization

/// Books findings through the store's agent, after giving the ledger what they depend on.
///
/// If that needs the cluster and it can't be reached, the findings are refused, and their rows wait in the source.
final class AgentDestination: Destination {
    let agent: AgentService<ProtobufFactCodec>
    /// The number of rows that were read, and of those that were quarantined, since the start.
    let counts = Mutex((rows: 0, quarantined: 0))
    private let settings: SourceSettings
    private let client: EstoqueClient
    private let logger: Logger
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

    var measures: Measures { agent.measuredItems }

    var renames: Renames { agent.renames }

    /// Returns the SKU by which the source knows each of these items: the one that it used last, or else the first.
    func sourceSKUs(of skus: [SKU]) async throws -> (SKU) -> SKU {
        let renames = renames
        let renamed = skus.filter { !renames.aliases(of: $0).isEmpty }
        let used = try await records(named: renamed.map { Record.sku + renames.first($0).text })
        return { sku in
            let first = renames.first(sku)
            return used[Record.sku + first.text].map { SKU(unchecked: $0) } ?? first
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
        try await catalogue.publish(findings.products)
        try findings.check(against: await currentMeasures(of: findings.named))
        try await catalogue.setSafetyStock(of: findings.skus)
        try await awaitOrders(of: findings.batch)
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

    /// Commits the findings' batch and quarantines their bad rows, without contacting the cluster.
    func commit(_ findings: Findings) async throws {
        var findings = findings
        let quarantined = try await quarantine(&findings)
        if let trouble = try await agent.book(findings.batch) { throw SourceError(trouble.problem) }
        counts.withLock { $0 = ($0.rows + findings.rowCount, $0.quarantined + quarantined.count) }
        guard let first = quarantined.first else { return }
        logger.warning(
            "rows were quarantined",
            metadata: [
                "rows": "\(quarantined.count)", "reason": "\(first.reason)",
                "file": "\(settings.quarantine.path)",
            ]
        )
    }

    /// Returns the mirror's measures, and the ledger's for those of the items that haven't reached the mirror yet.
    private func currentMeasures(of skus: Set<SKU>) async throws -> Measures {
        var missing: [SKU] = []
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
        return current
    }

    /// Waits until the mirror is current if it lacks an order that a sale names.
    private func awaitOrders(of batch: SourceBatch) async throws {
        let named = Set(batch.entries.compactMap(\.order))
        func missing() async throws -> [Reference] {
            let orders = named.isEmpty ? [] : try await agent.openOrders()
            return named.filter { name in !orders.contains { $0.isNamed(name) } }.sorted()
        }
        guard try await !missing().isEmpty else { return }
        let position = try await client.location(settings.location, .linearizable).position
        while try await !missing().isEmpty {
            let status = try await agent.status()
            if let mirrored = status.head.mirror?.position, mirrored >= position {
                let orders = try await missing()
                return logger.warning(
                    "a sale names an order that is not open here, and is booked as a sale",
                    metadata: ["orders": "\(orders)"]
                )
            }
            guard !status.isCutOff else {
                throw SourceError("the cluster can't be asked about an order")
            }
            try await Task.sleep(for: settings.poll)
        }
    }

    /// Writes the rows that the quarantine doesn't have yet to its file, and returns them.
    private func quarantine(_ findings: inout Findings) async throws -> [QuarantinedRow] {
        guard !findings.quarantined.isEmpty else { return [] }
        // A bad balance or product is found again by every read.
        let names = findings.quarantined.map { Record.quarantined + digest([$0.json.rendered]) }
        let known = try await records(named: names + [Record.quarantineLength])
        let new = zip(names, findings.quarantined).filter { name, _ in
            known[name] == nil && findings.batch.records.updateValue("", forKey: name) == nil
        }.map(\.1)
        guard !new.isEmpty else { return [] }
        let committed = known[Record.quarantineLength].flatMap { UInt64($0) } ?? .max
        findings.batch.records[Record.quarantineLength] =
            "\(try settings.quarantine.append(new, after: committed))"
        return new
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
