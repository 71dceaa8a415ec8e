package import AgentCore
import HTTPCommon
import Ledger
import LedgerAPI

extension AgentStatus {
    /// One word for people and programs.
    package var word: String {
        switch trouble {
        case .frozen: "FROZEN"
        case .notReady: "NOT_READY"
        case .outboxFull: "OUTBOX_FULL"
        case .diskFull: "DISK_FULL"
        case .tooManyWaiting, .tooManyEdits, nil: isCutOff ? "CUT_OFF" : "CONNECTED"
        }
    }

    /// Why nothing can be done; nil: it can.
    package var detail: String? { trouble?.problem.detail }

    /// What stands between it and the ledger; nil: nothing does, or no attempt has ended yet.
    package var cutOffBy: String? {
        guard isCutOff else { return nil }
        return callFailure ?? registrationRefusal.map(Self.describe)
    }

    private static func describe(_ refusal: Refusal) -> String {
        let problem = LedgerAPI.Problem(refusal)
        let remedy =
            switch refusal {
            case .storeTaken: " with --take-over"
            case .locationNotFound:
                "; correct --location, or make it with `estoque location upsert`"
            default: ""
            }
        return "\(problem.reason): \(problem.message)\(remedy)"
    }
}
