import AgentCore
import Testing

@testable import Ledger

/// Fails when a kind of record or one of its fields has no sample, and so no pinned bytes.
struct CoverageTests {
    @Test func `every command has a sample`() {
        let kinds = JournalRow.Kind.allCases.filter { $0.commandType != nil }
        #expect(Set(kinds).subtracting(Sample.commands.map(\.value.kind)) == [])
    }

    @Test func `every kind of the agent's records has a sample`() {
        #expect(Set(AgentKey.Kind.allCases).subtracting(Sample.agentRows.map(\.kind)) == [])
    }

    @Test func `every tag that a decoder knows has a sample`() {
        // Only a journal row can have the outcome 5, which refers to its movements.
        #expect(missingTags(after: [1], in: Sample.outcomes) == [5])
        #expect(missingTags(after: [1, 4], in: Sample.refusals) == [])
        for start: [UInt8] in [[1], [1, 17], [1, 32]] {
            #expect(missingTags(after: start, in: Sample.storeRecords) == [], "after \(start)")
        }
    }

    @Test func `every format has a sample`() {
        #expect(missingTags(after: [], in: Sample.rows) == [])
        #expect(missingTags(after: [], in: Sample.items) == [])
        #expect(missingTags(after: [], in: Sample.locations) == [])
    }

    @Test func `every field has a value in some sample`() {
        let samples: [Any] = [
            Sample.commands, Sample.entries, Sample.facts, Sample.outcomes, Sample.refusals,
            Sample.answers, Sample.rows, Sample.items, Sample.locations, Sample.offers,
            Sample.levels, Sample.reservations, Sample.sales, Sample.transfers,
            Sample.storeRecords, Sample.agentRows, Sample.tillAnswers,
        ]
        var fields: [String: Bool] = [:]
        _ = hasValue(samples, &fields)
        let notStored = [
            "Ledger.Answer.measures", "Ledger.Reservation.isAtRisk", "Ledger.Shortage.measure",
        ]
        #expect(fields.filter { !$0.value }.keys.sorted() == notStored)
    }

    /// Returns the bytes that the decoder accepts after `start`, and that no sample has there.
    private func missingTags<Record: LedgerRecord>(
        after start: [UInt8],
        in samples: Named<Record>
    ) -> [UInt8] {
        let encoded = samples.map { $0.value.bytes }
        return (0...UInt8.max).filter { tag in
            let bytes = start + [tag]
            do throws(LedgerCodecError) { _ = try Record.decode(bytes.span.bytes) } catch {
                if error == .unknownKind(tag) || error == .unknownVersion(tag) { return false }
            }
            return !encoded.contains { $0.starts(with: bytes) }
        }
    }

    /// Returns whether a value is more than nil, zero, false or empty, and notes the same for each field within it.
    private func hasValue(_ value: Any, _ fields: inout [String: Bool]) -> Bool {
        let mirror = Mirror(reflecting: value)
        if value is any ClientIdentifier { return true }
        if let measures = value as? Measures { return !measures.isEmpty }
        guard let style = mirror.displayStyle else {
            return !["", "0", "false"].contains("\(value)")
        }
        var hasAny = style == .enum
        for child in mirror.children {
            let isSet = hasValue(child.value, &fields)
            hasAny = hasAny || isSet
            guard style == .struct, let label = child.label else { continue }
            let name = "\(String(reflecting: type(of: value))).\(label)"
            fields[name] = fields[name] == true || isSet
        }
        return hasAny
    }
}
