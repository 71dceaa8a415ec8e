import AgentCore
import Ledger

/// Which items a code may mean, so that a scan reads a row or two however long the catalogue is.
///
/// It is kept in memory, since earlier agents would not keep a table up to date. Nothing ever leaves it, not even
/// after a commit that failed: whoever asks looks at the items.
final class CodeIndex {
    private var names: [ItemCode: [String]] = [:]

    func note(label: String, of name: String) {
        for code in AgentSearch.codes(in: label) where names[code]?.contains(name) != true {
            names[code, default: []].append(name)
        }
    }

    func names(of code: ItemCode) -> [String] { names[code]?.sorted() ?? [] }
}
