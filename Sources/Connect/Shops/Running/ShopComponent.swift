import CLIOutput
package import ConnectSupport
import Foundation
import Ledger
import LedgerClient
package import Logging
import ServiceLifecycle
import ShopCore
import Synchronization

/// Runs one shop's core: it carries out the effects, and passes on the ledger's changes and the operator's requests.
package actor ShopComponent: Component {
    /// What has happened since the core last looked.
    private struct Inbox {
        var notice = LedgerNotice()
        var events: [ShopSync.Event] = []
        /// Why the ledger's changes don't arrive.
        var feedProblem: String?
        var hasFollowed = false
    }

    package nonisolated let name: String
    private let settings: ShopSettings
    private let database: ShopDatabase
    private let logger: Logger
    private var core: ShopSync
    private let inbox = Mutex(Inbox())
    private let wakeUps = AsyncStream.makeStream(
        of: Void.self,
        bufferingPolicy: .bufferingNewest(1)
    )
    private let start = (time: LogTime.now, instant: ContinuousClock.now)
    private var loggedProblem: String?

    package init(_ settings: ShopSettings, logger: Logger) async throws {
        name = "shop \(settings.name)"
        var logger = logger
        logger[metadataKey: "shop"] = "\(settings.name)"
        let database = try ShopDatabase(path: settings.databasePath)
        let (progress, active) = try await (database.progress(), database.activeRecords())
        (self.settings, self.database, self.logger) = (settings, database, logger)
        core = ShopSync(settings.channel, progress: progress, active: active, at: start.time)
    }

    /// The time of the start plus the time since, because the machine's clock may be set back.
    private var now: LogTime {
        let elapsed = UInt64((ContinuousClock.now - start.instant) / .microseconds(1))
        return LogTime(microseconds: start.time.microseconds + elapsed)
    }

    package func status() -> ComponentStatus {
        core.status.report(
            of: settings.channel,
            feedProblem: inbox.withLock { $0.feedProblem },
            since: start.time,
            at: now
        )
    }

    package func run() async throws {
        let ledger = LedgerLink(client: settings.client(), channel: settings.channel)
        try? await cancelWhenGracefulShutdown {
            try await withThrowingDiscardingTaskGroup { group in
                group.addTask { try await self.work(with: ledger) }
                group.addTask { try await self.follow(ledger) }
                group.addTask { try await self.takeRequests() }
            }
        }
        await settings.adapter.close()
        await ledger.client.close()
    }

    private func work(with ledger: LedgerLink) async throws {
        // Until the locations are known to exist, their items would seem to be sold out.
        while !inbox.withLock({ $0.hasFollowed }) { try await sleep(for: .seconds(60)) }
        while true {
            try Task.checkCancellation()
            let events = inbox.withLock { inbox in
                defer { (inbox.notice, inbox.events) = (LedgerNotice(), []) }
                return [.ledgerChanged(inbox.notice)] + inbox.events
            }
            for event in events { core.handle(event, at: now) }
            let effect = core.next(at: now)
            if case .wait(let time) = effect {
                try await sleep(for: .microseconds(time.microseconds - min(time, now).microseconds))
                continue
            }
            let answer: ShopSync.Answer
            do {
                answer = try await perform(effect, ledger)
            } catch let error as EstoqueError {
                answer = .failure(.failed("the cluster fails: \(error)"))
            } catch {
                answer = .failure(error as? ShopFailure ?? .failed("\(error)"))
            }
            core.receive(answer, at: now)
        }
    }

    private func perform(
        _ effect: ShopSync.Effect,
        _ ledger: LedgerLink
    ) async throws -> ShopSync.Answer {
        let shop = settings.adapter
        switch effect {
        case .save(let progress, let records):
            try await database.save(progress, records)
            return .done
        case .readRecords(let ids): return .records(try await database.records(reservations: ids))
        case .readOrders(let cursor): return try await withRecords(shop.orders(after: cursor))
        case .readOrdersByNumber(let numbers):
            let orders = try await shop.orders(numbered: numbers)
            return try await withRecords(OrderPage(orders: orders, cursor: "", hasMore: false))
        case .listProducts(let page): return .products(try await shop.products(page: page))
        case .readProducts(let known):
            return .products(ProductPage(products: try await shop.products(known), next: nil))
        case .write(let writes): return .written(try await shop.write(writes))
        case .report(let report):
            try await shop.report(report)
            return .done
        case .readLedger(let orders, let items):
            return .ledger(try await ledger.view(orders: orders, items: items))
        case .submit(let commands): return .submitted(try await ledger.submit(commands))
        case .wait: preconditionFailure("a wait has no answer")
        }
    }

    private func withRecords(_ page: OrderPage) async throws -> ShopSync.Answer {
        .orders(page, stored: try await database.records(of: page.orders.map(\.number)))
    }

    /// Returns after the duration, or as soon as the inbox has something.
    private func sleep(for duration: Duration) async throws {
        let (stream, continuation) = wakeUps
        let timer = Task {
            try await Task.sleep(for: duration)
            continuation.yield()
        }
        defer { timer.cancel() }
        for await _ in stream { return }
        throw CancellationError()
    }

    private func follow(_ ledger: LedgerLink) async throws {
        let continuation = wakeUps.continuation
        while true {
            do {
                try await ledger.follow { notice in
                    self.inbox.withLock { inbox in
                        inbox.notice.add(notice)
                        inbox.hasFollowed = true
                        // Only the stream's own messages show that it works.
                        if !notice.hasGap { inbox.feedProblem = nil }
                    }
                    if notice != LedgerNotice() { continuation.yield() }
                }
            } catch {
                inbox.withLock { $0.feedProblem = "the ledger's changes don't arrive: \(error)" }
            }
            try await Task.sleep(for: .seconds(1))
        }
    }

    /// Passes on the operator's requests and the nightly comparison, and logs each new problem.
    private func takeRequests() async throws {
        var comparison = nextComparison()
        while true {
            var events = (try? await database.takeRequests()) ?? []
            if Date.now >= comparison {
                events.append(.compare)
                comparison = nextComparison()
            }
            for event in events { logger.notice("shop request", metadata: ["request": "\(event)"]) }
            inbox.withLock { $0.events += events }
            if !events.isEmpty { wakeUps.continuation.yield() }
            let problem = status().problem
            if let problem, problem != loggedProblem {
                logger.warning("shop has a problem", metadata: ["problem": "\(problem)"])
            }
            loggedProblem = problem
            try await Task.sleep(for: .seconds(1))
        }
    }

    private func nextComparison() -> Date {
        Calendar.current.nextDate(
            after: .now,
            matching: settings.compareAt,
            matchingPolicy: .nextTime
        )
            ?? .now + 86_400
    }
}
