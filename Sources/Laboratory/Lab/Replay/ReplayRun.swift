import ImportExport
import Ledger
import LedgerClient
import NIOPosix
import Synchronization
import Tabular

/// Replays an Online Retail file as ledger commands, through one Session.
///
/// The invoices run in concurrent groups of `invoicesAtOnce`. A group's orders come first, each as an atomic
/// reservation that is confirmed and fulfilled. Its returns and corrections follow, so a return never overtakes the
/// sale that it undoes.
struct ReplayRun: Sendable {
    let session: Session
    let file: RetailFile
    let invoicesAtOnce: Int

    /// The timeout for one command, including any failovers.
    private static let timeout = Duration.seconds(60)
    private static let holdTTL = Milliseconds(3_600_000)

    /// Loads the catalogue and the stock, and returns the SKUs for the final audit.
    func prepare() async throws -> [SKU] {
        let file = file
        let (catalogue, cover) = try await NIOThreadPool.singleton.runIfActive {
            let catalogue = try OnlineRetailCatalogue.read(file.path, file.encoding)
            var invoices = RetailInvoices(try file.reader())
            var cover = RetailCover()
            while let invoice = try invoices.next() { cover.add(invoice) }
            return (catalogue, cover)
        }
        try await submit(catalogue.commands)
        try await submit(cover.receipts.map(Command.receive))
        return catalogue.commands.compactMap { command in
            if case .upsertItem(let item) = command { item.sku } else { nil }
        }
    }

    private func submit(_ commands: [Command]) async throws {
        for commands in commands.chunks(of: 1_000) {
            try await withThrowingTaskGroup { group in
                for command in commands {
                    group.addTask {
                        _ = try await session.submit(command, timeout: Self.timeout)
                    }
                }
                try await group.waitForAll()
            }
        }
    }

    /// Replays the file, and returns the tally, the number of lines read, and the rejected lines by reason.
    func play(
        onProgress: (ReplayTally) -> Void
    ) async throws -> (tally: ReplayTally, linesRead: Int, refused: [String: Int]) {
        let invoices = Mutex(RetailInvoices(try file.reader()))
        var names = RetailNames()
        var sold = RetailSales()
        var tally = ReplayTally()
        while true {
            let count = invoicesAtOnce
            let some = try await NIOThreadPool.singleton.runIfActive {
                try invoices.withLock { invoices in
                    var some: [RetailInvoice] = []
                    while some.count < count, let next = try invoices.next() { some.append(next) }
                    return some
                }
            }
            guard !some.isEmpty else { break }
            let plans = some.map { ReplayPlan($0, &names, &sold) }
            for plan in plans { tally.lines += plan.lineCount }
            tally += await all(plans) { plan, tally in
                for order in plan.orders { await sell(order, &tally) }
            }
            tally += await all(plans) { plan, tally in
                for command in plan.returns where await done(command, &tally) {
                    tally.returns += 1
                }
                for command in plan.adjustments where await done(command, &tally) {
                    tally.adjustments += 1
                }
            }
            onProgress(tally)
        }
        return invoices.withLock { (tally, $0.linesRead, $0.refused) }
    }

    private func all(
        _ plans: [ReplayPlan],
        _ body: @escaping @Sendable (ReplayPlan, inout ReplayTally) async -> Void
    ) async -> ReplayTally {
        await withTaskGroup { group in
            for plan in plans {
                group.addTask {
                    var tally = ReplayTally()
                    await body(plan, &tally)
                    return tally
                }
            }
            return await group.reduce(into: ReplayTally()) { $0 += $1 }
        }
    }

    private func sell(_ order: ReplayPlan.Order, _ tally: inout ReplayTally) async {
        let reserve = Reserve(
            reservation: order.id,
            owner: Owner(kind: .order, reference: order.number),
            lines: order.lines,
            ttl: Self.holdTTL
        )
        // An invoice may need several reservations, and each of them needs a number of its own.
        let number = Reference(unchecked: order.id.text)
        guard await done(.reserve(reserve), &tally),
            await done(.confirm(Confirm(reservation: order.id, order: number)), &tally),
            await done(.fulfill(Fulfill(reservation: order.id)), &tally)
        else { return }
        tally.orders += 1
        tally.orderLines += order.lines.count
    }

    private func done(_ command: Command, _ tally: inout ReplayTally) async -> Bool {
        do throws(EstoqueError) {
            _ = try await session.submit(command, timeout: Self.timeout)
            tally.commands += 1
            return true
        } catch {
            tally.fail(error)
            return false
        }
    }
}
