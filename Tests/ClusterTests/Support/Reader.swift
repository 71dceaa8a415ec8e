import Histories
import Ledger
import LedgerClient
import TestSupport

/// A client that reads from random nodes, over gRPC or HTTP, at random consistency levels.
struct Reader {
    let number: Int
    private let cluster: Cluster
    private var random: SplitMix
    /// The highest position that this client has seen.
    private var seen = Position(0)

    init(number: Int, cluster: Cluster) {
        self.number = number
        self.cluster = cluster
        random = SplitMix(seed: UInt64(1_000 + number))
    }

    /// Notes a position that this client's later session reads must include.
    mutating func hasSeen(_ position: Position) { seen = max(seen, position) }

    /// Performs one random read.
    mutating func readSomething(into journal: Journal) async {
        let promise: ReadPromise =
            switch Int.random(in: 0..<10, using: &random) {
            case 0..<4: .linearizable
            case 4..<6: .session(minPosition: seen)
            case 6..<7: .bounded(maxStaleness: .random(in: 50...500, using: &random) * 1_000_000)
            default: .stale
            }
        await read(nextSubject(journal), promise, into: journal)
    }

    /// Performs a session read after a command, of the command's reservation if it has one.
    mutating func readOwn(touching command: Command, into journal: Journal) async {
        let subject: ReadSubject =
            switch command {
            case .reserve(let command): .reservation(command.reservation)
            case .extend(let command): .reservation(command.reservation)
            case .confirm(let command): .reservation(command.reservation)
            case .fulfill(let command): .reservation(command.reservation)
            case .release(let command): .reservation(command.reservation)
            default: nextSubject(journal)
            }
        await read(subject, .session(minPosition: seen), into: journal)
    }

    private mutating func nextSubject(_ journal: Journal) -> ReadSubject {
        let sku = Assortment.skus.randomElement(using: &random) ?? Assortment.skus[0]
        let location =
            Assortment.locations.randomElement(using: &random) ?? Assortment.locations[0]
        switch Int.random(in: 0..<20, using: &random) {
        case 0: return .location(location)
        case 1...2: return .item(sku)
        case 3...5:
            let skus = Array(Assortment.skus.shuffled(using: &random).prefix(2))
            return .availability(skus, at: Bool.random(using: &random) ? location : nil)
        case 6...9:
            return journal.anyReservation(using: &random).map { .reservation($0) }
                ?? .level(sku, location)
        default: return .level(sku, location)
        }
    }

    private mutating func read(
        _ subject: ReadSubject,
        _ promise: ReadPromise,
        into journal: Journal
    ) async {
        // Include removed nodes: they still serve their data, and must report its staleness truthfully.
        guard let node = cluster.running.randomElement(using: &random) else { return }
        let speaksHTTP = Bool.random(using: &random) && HTTPRead.isServed(subject)
        let report = await Self.read(
            subject,
            promise,
            at: node,
            of: cluster,
            speaksHTTP: speaksHTTP,
            by: number,
            into: journal
        )
        if let position = report?.position { hasSeen(position) }
    }

    /// Reads from exactly one node, and records the result in the journal.
    ///
    /// Returns nil if the node gave no result.
    @discardableResult
    static func read(
        _ subject: ReadSubject,
        _ promise: ReadPromise,
        at node: Cluster.Node,
        of cluster: Cluster,
        speaksHTTP: Bool,
        by number: Int,
        into journal: Journal
    ) async -> ReadReport? {
        let call = journal.invoke(number, .read(subject, promise))
        let report =
            speaksHTTP
            ? await HTTPRead.read(node, subject, promise)
            : await GRPCRead.read(node, of: cluster, subject, promise)
        journal.complete(call, report.map { .read($0) } ?? .notApplied)
        return report
    }
}
