import Ledger
import LedgerDatabase
import LedgerMachine
import LedgerQueries
import NIOCore
import NodeInterface
import Replica
import SQLiteSupport

/// Access to retired documents, which returns and lookups by id may still need.
extension ReplicaNode {
    /// Attaches to each request a copy of any retired document that it needs, and then calls `then` on the node's loop.
    ///
    /// If no old journal rows must be searched, the requests keep their order relative to other calls.
    func attachDocuments(
        to requests: [Request],
        deadline: NIODeadline,
        _ then: @escaping @Sendable (NodeLoop, Result<[Request], ReadFailure>) -> Void
    ) {
        onLoop(inOrder: true) { [self] loop in
            var requests = requests
            let found = loop.reads.stamped { () throws(DatabaseError) in
                try loop.attachCachedDocuments(to: &requests)
            }
            guard case .success(let read) = found else { return then(loop, .failure(.notReady)) }
            guard !read.value.isEmpty else { return then(loop, .success(requests)) }
            onReader(
                deadline,
                then: { [self, requests, horizon = loop.horizon] reader in
                    let result = Self.search(read.value, for: requests, horizon, reader)
                    onLoop { then($0, result) }
                },
                orFail: { [self] failure in onLoop { then($0, .failure(failure.ofRead)) } }
            )
        }
    }

    private static func search(
        _ wanted: [(request: Int, name: Document.Name)],
        for requests: [Request],
        _ horizon: LogTime,
        _ reader: DatabaseReader
    ) -> Result<[Request], ReadFailure> {
        var requests = requests
        for (index, name) in wanted {
            do {
                if let copy = try reader.retired(name, by: horizon) {
                    requests[index].add(copy)
                }
            } catch {
                // If the search fails, book the fact as a correction without its sale, rather than block the store's
                // later facts.
                if case .submitFacts = requests[index].command { continue }
                return .failure(QueryFailure(.database(error)).ofRead)
            }
        }
        return .success(requests)
    }

    /// Searches the old journal rows for a document that a lookup didn't find in the state.
    func findRetired<Row>(
        _ name: Document.Name,
        by horizon: LogTime,
        _ stamp: ReadStamp,
        _ consistency: Consistency,
        deadline: NIODeadline,
        _ completion: @escaping @Sendable (Result<Stamped<Row?>, ReadFailure>) -> Void
    ) {
        let begun = NIODeadline.now()
        onReader(
            deadline,
            then: { [eventLoop] reader in
                let result = Result { () throws(DatabaseError) in
                    try reader.retired(name, by: horizon)
                }
                .map { $0?.document.value as? Row }
                .mapError { QueryFailure(.database($0)).ofRead }
                eventLoop.execute {
                    let stamp = stamp.aged(since: begun)
                    completion(consistency.check(result.map { Stamped(value: $0, stamp: stamp) }))
                }
            },
            orFail: { [eventLoop] failure in
                eventLoop.execute { completion(.failure(failure.ofRead)) }
            }
        )
    }
}

extension NodeLoop {
    /// Attaches the documents that are still in the state, and returns those that must be searched for in old rows.
    fileprivate func attachCachedDocuments(
        to requests: inout [Request]
    ) throws(DatabaseError) -> [(request: Int, name: Document.Name)] {
        var wanted: [(request: Int, name: Document.Name)] = []
        for index in requests.indices {
            var seen: Set<Document.Name> = []
            for name in requests[index].command.returnedTo where seen.insert(name).inserted {
                switch try core.machine.state.copyNeed(of: name, now: ledgerTime) {
                case .none: break
                case .this(let copy): requests[index].add(copy)
                case .search: wanted.append((index, name))
                }
            }
        }
        return wanted
    }
}

extension Request {
    /// The maximum total lines in a request's attached documents, so that the longest request still fits in a peer
    /// frame.
    private static let copiedLinesMax = 20_000

    fileprivate mutating func add(_ copy: DocumentSnapshot) {
        let lines = copies.reduce(copy.document.lineCount) { $0 + $1.document.lineCount }
        guard lines <= Self.copiedLinesMax else { return }
        // An old row may still have a recipient's text, which must not enter the log again.
        copies.append(DocumentSnapshot(copy.document.redacted, asOf: copy.asOf))
    }
}

extension Document {
    fileprivate var lineCount: Int {
        switch self {
        case .reservation(let reservation): reservation.lines.count
        case .sale(let sale): sale.lines.count
        case .transfer(let transfer): transfer.lines.count
        }
    }

    fileprivate var value: any Sendable {
        switch self {
        case .reservation(let reservation): reservation
        case .sale(let sale): sale
        case .transfer(let transfer): transfer
        }
    }
}

extension QueryFailure {
    var ofRead: ReadFailure {
        if case .read(let failure) = self { failure } else { .notReady }
    }
}
