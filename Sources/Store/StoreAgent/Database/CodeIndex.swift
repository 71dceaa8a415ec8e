import AgentCore
import Ledger

/// Maps each barcode and product to its candidate SKUs, so that a scan reads few rows however large the catalogue is.
///
/// The index is in memory, and is filled at each start. Entries are never removed,
/// even after a failed commit, so callers must check each candidate item.
final class CodeIndex {
    private var names: [ItemCode: Set<String>] = [:]

    func note(label: String, of name: String) {
        for code in AgentSearch.codes(in: label) { names[code, default: []].insert(name) }
    }

    func names(of code: ItemCode) -> [String] { names[code]?.sorted() ?? [] }
}
