import Ledger
import NIOCore
import Testing

@testable import Node

/// An admission before a log that answers when it is told to; an entry has a kibibyte, and begins with its name.
final class AdmittingNode {
    static let narrow = BulkWindow.narrowBytes / 1_024
    static let wide = BulkWindow.wideBytes / 1_024
    static let window = Admission.windowBytes / 1_024
    lazy var admission = Admission(bytesMax: 2_000 * 1_024, laneBytesMax: 1_000 * 1_024) {
        [unowned self] in now
    }
    var now = NIODeadline.uptimeNanoseconds(0)
    var isStoreBehind = false
    private(set) var log: [String] = []
    private(set) var unanswered: [(SubmitVerdict) -> Void] = []
    /// What each submission was told, in the order of its entries.
    private(set) var told: [String: [SubmitResult?]] = [:]

    static func names(_ name: String, _ count: Int) -> [String] {
        (0..<count).map { "\(name)\($0)" }
    }

    func submit(
        _ name: String,
        count: Int,
        by actor: String?,
        documents: Int = 0,
        knownLines: Int = 0
    ) {
        let entries = (0..<count).map { index in
            let text = Array("\(name)\(index)".utf8)
            return text + [UInt8](repeating: 0, count: 1_024 - text.count)
        }
        told[name] = Array(repeating: nil, count: count)
        let done: SubmittedCall.Completion = { [self] index, verdict in
            #expect(told[name]?[index] == .some(nil))
            if case .result(let result) = verdict { told[name]?[index] = result }
        }
        let (actor, deadline) = (actor.map { Actor(unchecked: $0) }, now + .seconds(1))
        let names = (0..<documents).map { Document.Name.sale(SaleID(unchecked: "s\($0)")) }
        let label = SubmittedCall.Label(actor: actor, documents: names)
        let submitted = SubmittedCall(
            entries,
            label,
            knownLines: knownLines,
            deadline: deadline,
            done: done
        )
        if admission.takes(submitted) {
            advance()
        } else {
            handIn(entries, deadline, done)
        }
    }

    func answer(_ count: Int, _ result: SubmitResult = AdmittingNode.done) {
        for _ in 0..<count where !unanswered.isEmpty {
            unanswered.removeFirst()(.result(result))
            advance()
        }
    }

    static let done = SubmitResult.answered(
        Answer(position: Position(1), logTime: LogTime(microseconds: 1), outcome: .done)
    )

    func advance() {
        admission.advance(isStoreBehind: isStoreBehind, handIn: handIn)
    }

    private func handIn(
        _ entries: [[UInt8]],
        _: NIODeadline,
        _ done: @escaping SubmittedCall.Completion
    ) {
        log += entries.map { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
        for index in entries.indices { unanswered.append { done(index, $0) } }
    }
}
