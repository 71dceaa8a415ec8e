package import Raft
import RaftLog
import SQLiteSupport

/// The reason why a node could not start, with a description for the operator.
package enum NodeStartError: Error, CustomStringConvertible, Sendable {
    case notAMember(NodeID)
    case badMembers(String)
    case dataDirectory(path: String, reason: String)
    case otherCluster(path: String, found: String, described: String)
    case halted(HaltNote)
    case badPeerDirectory(path: String)
    case damaged(path: String, reason: String)
    /// The files can't be used for a reason that may pass, such as a full disk or another process's lock.
    case unavailable(String)
    case log(String)
    case store(String)
    case restore(String)
    case listen(address: String, reason: String)

    /// Wraps an error from opening the database, and adds advice where there is any.
    static func store(_ error: DatabaseError) -> Self {
        switch error.code {
        case .full, .fullAtSync, .busy, .tooManyFiles, .cancelled, .foreignCluster, .volumeMissing,
            .notKept, .tooLarge:
            .unavailable("the database can't be opened: \(error)")
        case .unknownSchema:
            .store(
                "\(error): start the version that wrote it, or, if the file is damaged, "
                    + LogDamage.remedy
            )
        case .corrupt, .unrecognizedFile:
            .store("\(error); if the file is damaged, \(LogDamage.remedy)")
        // A damaged file can cause any SQLite error, but so can a disk that isn't mounted yet.
        case .io, .sqlite:
            error.isDamage
                ? .store("\(error); if the file is damaged, \(LogDamage.remedy)")
                : .unavailable(
                    "the database can't be opened: \(error); if the file is damaged, \(LogDamage.remedy)"
                )
        }
    }

    /// Wraps an error from opening the log.
    static func log(_ error: LogError) -> Self {
        switch error {
        case .damaged, .unsupportedFormat: .log(error.description)
        default: .unavailable("the log can't be opened: \(error)")
        }
    }

    /// Whether the data directory's contents prevent every start, until a person has looked at them.
    package var needsOperator: Bool {
        switch self {
        case .halted, .badPeerDirectory, .damaged, .log, .store, .restore: true
        case .notAMember, .badMembers, .dataDirectory, .otherCluster, .unavailable, .listen: false
        }
    }

    package var description: String {
        switch self {
        case .notAMember(let id):
            "\(id) is not among the members; add it to the members, with its peer address"
        case .badMembers(let reason):
            "the list of members is invalid: \(reason)"
        case .dataDirectory(let path, let reason):
            "the data directory \(path) can't be used: \(reason)"
        case .otherCluster(let path, let found, let described):
            """
            the data directory \(path) belongs to another cluster (\(found)) than the one that the settings describe \
            (\(described)); nothing was changed. A cluster's id is derived from the addresses of its first members; \
            if those addresses have changed, start each node with --cluster-id \(found)
            """
        case .halted(let note):
            note.description
        case .badPeerDirectory(let path):
            """
            \(path) is damaged: expected one line for each node with its id and incarnation, and then a checksum; \
            move the file away, and this node will learn its peers again
            """
        case .damaged(let path, let reason):
            "\(path) is damaged: \(reason); \(LogDamage.remedy)"
        case .unavailable(let reason):
            reason
        case .log(let reason):
            "the log can't be opened: \(reason)"
        case .store(let reason):
            "the database can't be opened: \(reason)"
        case .restore(let reason):
            "the log and the database don't match: \(reason)"
        case .listen(let address, let reason):
            "can't listen on \(address): \(reason)"
        }
    }
}
