import Raft

/// A table-driven test line, which gives the inputs and the expected result of a pure function.
enum ScriptTable {
    /// The expected commit index, given each voter's match index.
    case commit(voters: [UInt64], joint: [UInt64], match: [UInt64?], UInt64)
    /// The expected election result, given each voter's vote.
    case vote(voters: [UInt64], joint: [UInt64], votes: [Bool?], ElectionKeyword)
    case change(Configuration, Change, [ConfigurationEdit], MembersOrError)

    enum ElectionKeyword: String {
        case won = "won"
        case lost = "lost"
        case pending = "pending"
    }

    enum Change: String {
        case simple = "simple"
        case joint = "joint"
        case leave = "leave"
    }

    enum MembersOrError {
        case members(TableMembers)
        case error
    }
}

/// A configuration as table lines write it, with numeric node ids.
struct TableMembers: Hashable {
    var voters: Set<UInt64> = []
    var outgoing: Set<UInt64> = []
    var learners: Set<UInt64> = []
    var next: Set<UInt64> = []
}
