import CLIOutput
package import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Synchronization

/// The user's options that say which delivery a file belongs to, and how to check it against earlier imports.
package struct DeliveryName: Equatable, Sendable {
    /// The delivery's name from `--import-id`, or nil if none was given.
    var importID: String?
    /// Whether the file continues a delivery that was partly imported before (`--continue`).
    var isContinued = false
    /// Whether the file's SKUs are new items even if existing SKUs differ only by leading zeros (`--new-codes`).
    var hasNewCodes = false
    /// Whether the user has confirmed that the delivery is not among the journal rows that the node has dropped.
    var acceptsShortHistory = false
    /// The earliest time from which the journal must be whole, and is searched for lines without a document.
    ///
    /// A document is searched for in all of the journal that the node has.
    var since = LogTime(microseconds: 0)

    package init(
        importID: String? = nil,
        isContinued: Bool = false,
        hasNewCodes: Bool = false,
        acceptsShortHistory: Bool = false,
        since: LogTime = LogTime(microseconds: 0)
    ) {
        self.importID = importID
        self.isContinued = isContinued
        self.hasNewCodes = hasNewCodes
        self.acceptsShortHistory = acceptsShortHistory
        self.since = since
    }

    /// The usual age of ``since``: 60 days, because a delivery may be entered again weeks later.
    package static let lookback = Milliseconds(60 * 86_400_000)
}

/// Compares a file's lines with the ledger, to find which still have to be sent and under which request ids.
///
/// A catalogue edit is merged with the current values, and is dropped if it changes nothing. A stock movement is
/// dropped if the journal already has it under the same document, as many times as the file has it.
final class ImportComparison<Reader: LedgerReader>: Sendable {
    private let reader: Reader
    private let position: Position
    private let delivery: DeliveryName
    private let state = Mutex(State())

    private struct State {
        /// The earlier journal rows for each document or level that has any.
        ///
        /// Keys without earlier rows aren't stored.
        var past: [PastKey: PastLines] = [:]
        /// Whether to look up every line without a document, because the sample showed that some were imported before.
        var checksEach = false
        /// The last journal row that could belong to an earlier import, or nil until it has been fetched.
        var end: JournalRowStamp?
        /// Whether `past` holds the whole relevant journal, so that no further lookups are needed.
        var knowsAll = false
        /// The cached result of `HistoryGap.find`, or nil until that has been called.
        var gap: HistoryGap??
        /// The number of unknown SKUs for which similar SKUs have been looked up.
        private var hintLookups = 0

        /// Returns whether another hint may be looked up.
        ///
        /// A hundred hints are enough to show what is wrong with a file's SKUs.
        mutating func mayLookUpHint() -> Bool {
            hintLookups += 1
            return hintLookups <= 100
        }
    }

    /// The maximum number of lines that are sampled for the checks before anything is sent.
    private static var samplesMax: Int { 256 }

    init(_ reader: Reader, at position: Position, _ delivery: DeliveryName) {
        self.reader = reader
        self.position = position
        self.delivery = delivery
    }

    /// Checks the first batch before anything is sent, mainly for lines without a document that were imported before.
    ///
    /// Returns a notice for the user if this same file or delivery was imported before. Throws `FileError` if only
    /// similar lines were, and the user has not said which delivery this is.
    func begin(_ batch: ImportBatch) async throws -> String? {
        try await checkZeros(batch)
        if let gap = try await gap(for: batch) {
            throw FileError(gap.message + ". Nothing was imported")
        }
        // Load once here, before several concurrent batches request the same rows.
        try await load(of: batch.entries, checksEach: false)
        let lines = batch.entries.filter { $0.pastKey?.isLevel == true }
        guard !lines.isEmpty else { return nil }
        let gap = (lines.count + Self.samplesMax - 1) / Self.samplesMax
        let sample = stride(from: 0, to: lines.count, by: gap).map { lines[$0] }
        try await load(of: sample, checksEach: true)
        // A reversed line needs a new request id, which only its lookup gives it.
        state.withLock { $0.checksEach = $0.past.values.contains(where: \.hasReversed) }
        let own = known(sample, byAnyone: false)
        let alike = own.isEmpty && delivery.importID == nil ? known(sample, byAnyone: true) : []
        guard let example = own.first ?? alike.first else { return nil }
        guard !own.isEmpty || delivery.isContinued else {
            throw FileError(
                example.text(alike.count, of: sample.count, batch.measures)
                    + """
                    . If this is a different delivery, name it with --import-id NAME. If it is the same one, add \
                    --continue to import the missing lines. Nothing was imported
                    """
            )
        }
        state.withLock { $0.checksEach = true }
        guard !own.isEmpty else { return nil }
        return example.text(own.count, of: sample.count, batch.measures)
            + ", and are not added again. If this is a different delivery, name it with --import-id NAME."
    }

    /// Returns the gap in the journal that could hide an earlier import of the batch's lines, or nil if there is none.
    private func gap(for batch: ImportBatch) async throws -> HistoryGap? {
        guard !delivery.acceptsShortHistory, batch.entries.contains(where: { $0.pastKey != nil })
        else { return nil }
        if let known = state.withLock(\.gap) { return known }
        let gap = try await HistoryGap.find(since: delivery.since, reader, from: position)
        state.withLock { $0.gap = .some(gap) }
        return gap
    }

    /// Throws if a spreadsheet seems to have stripped leading zeros from the file's SKUs.
    private func checkZeros(_ batch: ImportBatch) async throws {
        guard !delivery.hasNewCodes else { return }
        var whole: [SKU: [SKU]] = [:]
        for entry in batch.entries where whole.count < Self.samplesMax {
            guard case .upsertItem(let item)? = entry.command else { continue }
            let others = item.sku.withZeros
            if !others.isEmpty { whole[item.sku] = others }
        }
        guard !whole.isEmpty else { return }
        let codes = Set(whole.keys).union(whole.values.joined())
        let found = try await reader.items(codes, from: position)
        let there = Set(found.values.filter { $0.state == .active }.map(\.sku))
        for (code, others) in whole.sorted(by: { $0.key < $1.key }) where !there.contains(code) {
            guard let other = others.first(where: there.contains) else { continue }
            throw FileError(
                """
                there is no item \(code), but there is \(other): spreadsheets remove leading zeros from codes. Format \
                the column as text, enter the codes again and save the file, or use a workbook (.xlsx). If these \
                really are new items, add --new-codes. Nothing was imported
                """
            )
        }
    }

    /// Returns the lines of `sample` that were imported before.
    private func known(_ sample: [ImportEntry], byAnyone: Bool) -> [KnownLine] {
        state.withLock { state in
            // Work on a copy, because matching a line uses up the journal row that it matched.
            var past = state.past
            return sample.compactMap { entry in
                guard case .command(let command, var identity) = entry.content,
                    let line = PastLine(command), let key = PastKey(command),
                    past[key]?.isDone(line, &identity, byAnyone: byAnyone) == true
                else { return nil }
                return KnownLine(line: line, last: past[key]?.last)
            }
        }
    }

    /// Returns the batch with only the work that remains, and the ledger rows that were read for the comparison.
    ///
    /// `exactly` is passed to `CurrentState`.
    func compare(
        _ batch: ImportBatch,
        exactly: Bool,
        callSize: Int = ImportLimits.initialCallSize
    ) async throws -> (remaining: ImportBatch, read: CurrentState?) {
        var batch = batch
        // `begin` sees only the first batch, which may have no movements.
        if let gap = try await gap(for: batch) {
            for index in batch.entries.indices where batch.entries[index].pastKey != nil {
                batch.entries[index].content = .settled(
                    .refused(Rejection(.historyDropped, gap.message))
                )
            }
        }
        let checksEach = state.withLock(\.checksEach)
        try await load(of: batch.entries, checksEach: checksEach)
        // Fast path: stock movements need no current state, and usually none was imported before.
        if state.withLock(\.past.isEmpty),
            batch.entries.allSatisfy({ $0.isMovement && $0.completion == nil })
        {
            return (batch, nil)
        }
        let present = try await CurrentState(
            of: batch.entries.compactMap(\.command),
            completing: batch.entries.compactMap { $0.completion == nil ? nil : $0.command },
            reader,
            from: position,
            exactly: exactly,
            measures: batch.measures,
            callSize: callSize
        )
        return state.withLock { state in
            for (index, entry) in batch.entries.enumerated() {
                guard case .command(let command, var identity) = entry.content else { continue }
                if let line = PastLine(command),
                    let key = PastKey(command),
                    isDone(line, &identity, key, &state)
                {
                    batch.entries[index].content = .settled(.alreadyThere)
                    continue
                }
                do throws(Rejection) {
                    let remaining = try present.completed(
                        command,
                        by: entry.completion ?? LineCompletion()
                    )
                    batch.entries[index].content =
                        remaining.map { .command($0, identity) } ?? .settled(.alreadyThere)
                } catch {
                    batch.entries[index].content = .settled(.refused(error))
                }
            }
            return (batch, present)
        }
    }

    /// Adds a hint to each "item not found" refusal if a SKU exists that differs only in case or leading zeros.
    func explained(
        _ batch: ImportBatch,
        _ outcomes: [EntryOutcome]
    ) async -> [EntryOutcome] {
        var names: [Int: SKU] = [:]
        for (index, outcome) in outcomes.enumerated() {
            guard case .refused(let rejection) = outcome,
                rejection.reason == Reason.itemNotFound.rawValue,
                let line = batch.entries[index].command.flatMap(PastLine.init),
                state.withLock({ $0.mayLookUpHint() })
            else { continue }
            names[index] = line.sku
        }
        guard !names.isEmpty else { return outcomes }
        let others = names.mapValues { sku in
            [sku.text.uppercased(), sku.text.lowercased()].filter { $0 != sku.text }
                .map(SKU.init(unchecked:)) + sku.withZeros
        }
        // Ignore errors, because the lookup only provides a hint.
        let found = try? await reader.items(Set(others.values.joined()), from: position)
        var outcomes = outcomes
        for (index, alike) in others {
            guard case .refused(var rejection) = outcomes[index],
                let sku = alike.first(where: { found?[$0] != nil })
            else { continue }
            rejection.message += "; did you mean \(sku)?"
            outcomes[index] = .refused(rejection)
        }
        return outcomes
    }

    private func isDone(
        _ line: PastLine,
        _ identity: inout ImportIdentity,
        _ key: PastKey,
        _ state: inout State
    ) -> Bool {
        let byAnyone = key.isLevel ? delivery.isContinued : delivery.importID == nil
        return state.past[key]?.isDone(line, &identity, byAnyone: byAnyone) ?? false
    }

    private func load(
        of entries: [ImportEntry],
        checksEach: Bool
    ) async throws {
        var keys: Set<PastKey> = []
        // Consecutive lines usually share a document, so skip repeats cheaply.
        var last: PastKey?
        for entry in entries {
            guard let key = entry.pastKey, checksEach || !key.isLevel, key != last else { continue }
            last = key
            keys.insert(key)
        }
        keys = state.withLock { state in
            state.knowsAll ? [] : keys.filter { state.past[$0] == nil }
        }
        // Bound the time range, or each query would also scan everything that this run has sent.
        guard !keys.isEmpty, let end = try await end() else { return }
        let (times, position) = (LogTime(microseconds: 0)...end.time, position)
        guard end.sequence > Self.rowsReadMax else { return try await loadAll(in: times) }
        let found = try await reader.read(keys) { [delivery] reader, key -> PastLines? in
            let since = key.isLevel ? delivery.since : times.lowerBound
            guard since <= end.time else { return nil }
            let requests = try await reader.requests(
                key.subject,
                in: since...end.time,
                from: position
            )
            .filter { $0.position <= position && key.takes($0) }
            return requests.isEmpty ? nil : PastLines(requests)
        }
        state.withLock { state in
            state.past.merge(found) { old, _ in old }
        }
    }

    /// The journal size up to which the whole journal is read at once.
    ///
    /// A new ledger usually imports most of its stock in one go, and a query for each document would be slower.
    private static var rowsReadMax: UInt64 { 100_000 }

    private func loadAll(in times: ClosedRange<LogTime>) async throws {
        var requests: [PastKey: [PastRequest]] = [:]
        for request in try await reader.requests(.all, in: times, from: position)
        where request.position <= position && (request.isRefused || !request.lines.isEmpty) {
            guard request.document != nil || request.time >= delivery.since else { continue }
            let keys =
                request.document.map { [PastKey.document($0)] }
                ?? Array(Set(request.lines.map { PastKey.level($0.sku, $0.location) }))
            for key in keys { requests[key, default: []].append(request) }
        }
        state.withLock { state in
            guard !state.knowsAll else { return }
            state.knowsAll = true
            state.past = requests.mapValues(PastLines.init)
        }
    }

    /// Returns the journal's last row, and caches it so that later calls don't see this run's own rows.
    ///
    /// Returns nil for an empty journal. That result isn't cached, so the next call reads the journal again.
    private func end() async throws -> JournalRowStamp? {
        if let end = state.withLock(\.end) { return end }
        let last = try await reader.lastRow(from: position)
        state.withLock { $0.end = last }
        return last
    }
}

extension SKU {
    /// The SKUs that this numeric SKU could have been before it lost leading zeros, up to the 14 digits of a GTIN.
    fileprivate var withZeros: [SKU] {
        guard text.utf8.first != UInt8(ascii: "0"), text.utf8.count < 14,
            text.utf8.allSatisfy({ UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 })
        else { return [] }
        return (1...14 - text.utf8.count).map {
            SKU(unchecked: String(repeating: "0", count: $0) + text)
        }
    }
}

/// A line without a document that was imported before, used as the example in a message.
private struct KnownLine {
    var line: PastLine
    var last: PastRequest?

    func text(_ count: Int, of all: Int, _ measures: Measures) -> String {
        let change = measures[line.sku].label(line.change)
        let who = last?.actor.map { " by \($0)" } ?? ""
        let when = last.map { ", on \($0.time.text)\(who)" } ?? ""
        return
            """
            \(count) of \(all) lines without a document were imported before, such as \(change) of \(line.sku) \
            at \(line.location)\(when)
            """
    }
}
