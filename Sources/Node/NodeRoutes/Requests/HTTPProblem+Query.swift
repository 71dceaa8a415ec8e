package import HTTPCommon
import JSON
import LedgerAPI
package import NodeInterface

extension HTTPProblem {
    package init(_ failure: QueryFailure) {
        switch failure {
        case .read(.noQuorum): self.init(.noQuorum)
        case .read(.notReady), .cancelled: self.init(.notReady)
        case .read(.volumeMissing): self.init(.volumeMissing)
        case .read(.sessionAhead), .ahead: self.init(.sessionAhead)
        case .read: self.init(.overloaded)
        case .malformed(let field, let reason):
            self = .invalid(field == "text" ? "q" : field, reason)
        case .itemNotFound: self.init(.itemNotFound)
        case .locationNotFound: self.init(.locationNotFound)
        case .notKept: self.init(.notKept)
        case .summing(let percent):
            self.init(.notReady, detail: Problem.summingText(percent: percent))
            members = ["progress": .integer(Int64(percent))]
        case .store: self.init(.storeFailed)
        }
    }
}
