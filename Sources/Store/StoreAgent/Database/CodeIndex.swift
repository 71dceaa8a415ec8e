import AgentCore
import Ledger

/// Maps each barcode to its candidate SKUs, so that a scan reads only a row or two however large the catalogue is.
///
/// The index is in memory, because agents of earlier releases would not maintain a table. Entries are never removed,
/// even after a failed commit, so callers must check each candidate item.
final class CodeIndex {
    private var names: [ItemCode: [String]] = [:]

    func note(label: String, of name: String) {
        for code in AgentSearch.codes(in: label) where names[code]?.contains(name) != true {
            names[code, default: []].append(name)
        }
    }

    func names(of code: ItemCode) -> [String] { names[code]?.sorted() ?? [] }
}
