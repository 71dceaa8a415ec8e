import CLIOutput
package import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Synchronization

/// Which delivery a file is, where it doesn't say so itself.
package struct DeliveryName: Equatable, Sendable {
    /// What somebody has called it; nil when nobody has.
    var importID: String?
    /// It has come in before, in part, and is to be finished.
    var isContinued = false
    /// Its codes are new ones, though the ledger has the same with zeros in front.
    var hasNewCodes = false
    /// The user has confirmed that the delivery is not among the journal rows that the node has dropped.
    var acceptsShortHistory = false
    /// Deliveries from before it are forgotten.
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

    /// Papers lie about for some weeks before somebody enters them twice.
    package static let lookback = Milliseconds(60 * 86_400_000)
}

/// Holds a file's lines against what the ledger has: what is left to be done of them, and under what name.
///
/// Edits of the catalogue are completed by what is there, and are nothing where it is so already. A
/// movement that has come in before, under the same document and as often, is there already.
final class ImportComparison<Reader: LedgerReader>: Sendable {
    private let reader: Reader
    private let position: Position
    private let delivery: DeliveryName
    private let state = Mutex(State())

    private struct State {
        /// Where something came in before; of other documents nothing is kept.
        var past: [PastKey: PastLines] = [:]
        /// Lines without a document are looked for one by one, since some were found.
        var checksEach = false
        /// The last row of what may have come in before; nil until it is known.
        var end: JournalRowStamp?
        /// `past` has all of it.
        var knowsAll = false
        /// Nil until the node has been asked whether it has dropped rows.
        var gap: HistoryGap??
        /// Items that aren't there and were looked for under names like theirs.
        private var hintLookups = 0

        /// Enough examples tell what is wrong with all of a file's codes.
        mutating func mayLookUpHint() -> Bool {
            hintLookups += 1
            return hintLookups <= 100
        }
    }

    /// Lines without a document that are looked for before anything is sent.
    private static var samplesMax: Int { 256 }

    init(_ reader: Reader, at position: Position, _ delivery: DeliveryName) {
        self.reader = reader
        self.position = position
        self.delivery = delivery
    }

    /// Looks whether lines without a document have come in before.
    ///
    /// - Returns: What is to be said of it, where this very file or delivery has.
    /// - Throws: `FileError` if others like them have, and nobody has said which delivery this is.
    func begin(_ batch: ImportBatch) async throws -> String? {
        try await checkZeros(batch)
        if let gap = try await gap(for: batch) {
            throw FileError(gap.message + ". Nothing was imported")
        }
        // Before several batches ask for the same at once.
        try await load(of: batch.entries, checksEach: false)
        let lines = batch.entries.filter { $0.pastKey?.isLevel == true }
        guard !lines.isEmpty else { return nil }
        let gap = (lines.count + Self.samplesMax - 1) / Self.samplesMax
        let sample = stride(from: 0, to: lines.count, by: gap).map { lines[$0] }
        try await load(of: sample, checksEach: true)
        let own = known(sample, byAnyone: false)
        let alike = own.isEmpty && delivery.importID == nil ? known(sample, byAnyone: true) : []
        guard let example = own.first ?? alike.first else { return nil }
        guard !own.isEmpty || delivery.isContinued else {
            throw FileError(
                example.text(alike.count, of: sample.count)
                    + ". If this is another delivery, name it: --import-id NAME. If it is the same one, "
                    + "--continue brings what is missing. Nothing was imported"
            )
        }
        state.withLock { $0.checksEach = true }
        guard !own.isEmpty else { return nil }
        return example.text(own.count, of: sample.count)
            + ", and aren't added again. If this is another delivery, name it: --import-id NAME."
    }

    /// Returns the dropped rows that could hide an earlier import of the batch's lines, if there are any.
    private func gap(for batch: ImportBatch) async throws -> HistoryGap? {
        guard !delivery.acceptsShortHistory, batch.entries.contains(where: { $0.pastKey != nil })
        else { return nil }
        if let known = state.withLock(\.gap) { return known }
        let gap = try await HistoryGap.find(since: delivery.since, reader, from: position)
        state.withLock { $0.gap = .some(gap) }
        return gap
    }

    /// Stops where a spreadsheet has taken the zeros off that codes begin with.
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
                "there is no item \(code), but there is \(other): spreadsheets take zeros off that a "
                    + "code begins with. Format the column as text, enter the codes once more and save "
                    + "the file again, or use a workbook (.xlsx). If they are other items, say "
                    + "--new-codes. Nothing was imported"
            )
        }
    }

    /// Those of some lines that have come in before.
    private func known(_ sample: [ImportEntry], byAnyone: Bool) -> [KnownLine] {
        state.withLock { state in
            // Whoever looks must not use up what is found.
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

    /// What is left to be done of a batch, and what had to be read for it; `exactly` is that of `CurrentState`.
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
        // Of movements only that matters, and mostly nothing has come in before.
        if state.withLock(\.past.isEmpty), batch.entries.allSatisfy(\.isMovement) {
            return (batch, nil)
        }
        let present = try await CurrentState(
            of: batch.entries.compactMap(\.command),
            reader,
            from: position,
            exactly: exactly,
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
                    let remaining = try present.remaining(of: command)
                    batch.entries[index].content =
                        remaining.map { .command($0, identity) } ?? .settled(.alreadyThere)
                } catch {
                    batch.entries[index].content = .settled(.refused(error))
                }
            }
            return (batch, present)
        }
    }

    /// Says of items that aren't there what they may be called.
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
        // It is only a hint, so nothing is lost when nobody answers.
        let found = try? await reader.items(Set(others.values.joined()), from: position)
        var outcomes = outcomes
        for (index, alike) in others {
            guard case .refused(var rejection) = outcomes[index],
                let sku = alike.first(where: { found?[$0] != nil })
            else { continue }
            rejection.message += "; there is \(sku)"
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
        // Neighbours mostly have one document.
        var last: PastKey?
        for entry in entries {
            guard let key = entry.pastKey, checksEach || !key.isLevel, key != last else { continue }
            last = key
            keys.insert(key)
        }
        keys = state.withLock { state in
            state.knowsAll ? [] : keys.filter { state.past[$0] == nil }
        }
        // Without an end, each question would look through all that this run has sent itself.
        guard !keys.isEmpty, let end = try await end(), delivery.since <= end.time else { return }
        let (times, position) = (delivery.since...end.time, position)
        guard end.sequence > Self.rowsReadMax else { return try await loadAll(in: times) }
        let found = try await reader.read(keys) { reader, key in
            let requests = try await reader.requests(key.subject, in: times, from: position)
                .filter { $0.position <= position && key.takes($0) }
            return requests.isEmpty ? nil : PastLines(requests)
        }
        state.withLock { state in
            state.past.merge(found) { old, _ in old }
        }
    }

    /// A journal so short is read as a whole: whoever begins with a ledger brings most of the stock at once, and a
    /// question for each document would take longer.
    private static var rowsReadMax: UInt64 { 100_000 }

    private func loadAll(in times: ClosedRange<LogTime>) async throws {
        var requests: [PastKey: [PastRequest]] = [:]
        for request in try await reader.requests(.all, in: times, from: position)
        where request.position <= position && (request.isRefused || !request.lines.isEmpty) {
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

    /// The last row of the journal when it was first asked for, which is none of this run's first; nil without any.
    private func end() async throws -> JournalRowStamp? {
        if let end = state.withLock(\.end) { return end }
        let last = try await reader.lastRow(from: position)
        state.withLock { $0.end = last }
        return last
    }
}

extension SKU {
    /// What a code of digits may have been before its zeros in front were taken off, up to the length of a GTIN.
    fileprivate var withZeros: [SKU] {
        guard text.utf8.first != UInt8(ascii: "0"), text.utf8.count < 14,
            text.utf8.allSatisfy({ UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 })
        else { return [] }
        return (1...14 - text.utf8.count).map {
            SKU(unchecked: String(repeating: "0", count: $0) + text)
        }
    }
}

/// A line without a document that came in before.
private struct KnownLine {
    var line: PastLine
    var last: PastRequest?

    func text(_ count: Int, of all: Int) -> String {
        let who = last?.actor.map { " by \($0)" } ?? ""
        let when = last.map { ", on \($0.time.text)\(who)" } ?? ""
        return
            "\(count) of \(all) lines without a document came in before, such as \(line.change) of "
            + "\(line.sku) at \(line.location)\(when)"
    }
}
