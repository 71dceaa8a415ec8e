import Raft

/// The deterministic state that a ``ReplicaCore`` replicates, which changes only by applying log entries.
///
/// Commands are opaque bytes to the replica. The first four functions are all that a machine needs; the others have
/// defaults, and serve machines that keep time, prefetch, or give large replies.
public protocol StateMachine {
    /// The reply to a command.
    associatedtype Output: Equatable & Sendable
    /// The changes between two positions, which the driver writes to disk as one (rule 20).
    associatedtype Transaction: Sendable

    /// Applies `entries[offset]`, of whatever kind; the entries after it are committed too, and may be prefetched.
    mutating func apply(
        _ entries: [Entry],
        at offset: Int
    ) throws(ReplicaHalt) -> ApplyResult<Output>
    /// Closes the open transaction after the last applied entry, whose term and encoded membership are given.
    mutating func seal(term: UInt64, membership: [UInt8]) -> Transaction
    static func encode(_ output: Output) -> [UInt8]
    static func decode(_ bytes: [UInt8]) -> Output?

    /// For each feature version that this release can apply, the lowest peer protocol version that implies support for
    /// it.
    static var peerVersions: [UInt16] { get }

    /// The time of the last applied command, in microseconds since the Unix epoch.
    var time: UInt64 { get }
    /// Writes the leader's timestamp and the feature version into a command that is about to be proposed.
    func stamp(_ command: inout [UInt8], time: UInt64, featureVersion: UInt8)
    /// Returns a command that only advances the time, if something is due that no other command will handle.
    func timerCommand(time: UInt64, featureVersion: UInt8, isIdle: Bool) -> [UInt8]?

    /// Starts a run of calls to ``apply(_:at:)``, which may share a read transaction until `endApplying`.
    mutating func beginApplying() throws(ReplicaHalt)
    mutating func endApplying()

    /// Returns the index of the entry that produced a reply, from which a follower detects that other nodes write too.
    static func logIndex(of output: Output) -> LogIndex?
    /// A key by which a node that has applied the command can find its reply, so that the reply need not be sent.
    static func lookupKey(for output: Output, of command: [UInt8]) -> String?
    mutating func lookUp(_ key: String, at index: LogIndex) throws(ReplicaHalt) -> Output?
}

/// The result of applying one entry.
public struct ApplyResult<Output> {
    public var output: Output?
    /// Whether the open transaction must end exactly at this entry, so that nodes can compare their state.
    public var isBoundary: Bool

    public init(output: Output? = nil, isBoundary: Bool = false) {
        self.output = output
        self.isBoundary = isBoundary
    }
}

extension StateMachine {
    public static var peerVersions: [UInt16] { [PeerMessage.versions.lowerBound] }
    public var time: UInt64 { 0 }
    public func stamp(_ command: inout [UInt8], time: UInt64, featureVersion: UInt8) {}
    public func timerCommand(time: UInt64, featureVersion: UInt8, isIdle: Bool) -> [UInt8]? { nil }
    public mutating func beginApplying() throws(ReplicaHalt) {}
    public mutating func endApplying() {}
    public static func logIndex(of output: Output) -> LogIndex? { nil }
    public static func lookupKey(for output: Output, of command: [UInt8]) -> String? { nil }
    public mutating func lookUp(_ key: String, at index: LogIndex) throws(ReplicaHalt) -> Output? {
        nil
    }

    /// Returns the lowest peer protocol version of a release that can apply entries of this feature version.
    public static func peerVersion(of featureVersion: UInt8) -> UInt16 {
        Int(featureVersion) < peerVersions.count
            ? peerVersions[Int(featureVersion)] : PeerMessage.versions.upperBound
    }

    /// Returns the membership that an entry sets, and throws if this program must not apply the entry (rule 21).
    public static func membership(setBy entry: Entry) throws(ReplicaHalt) -> LoggedConfiguration? {
        if entry.kind == .command || entry.kind == .noop { return nil }
        guard entry.kind == .configuration else {
            throw .unreadableEntry(entry.index, "kind \(entry.kind.rawValue)")
        }
        let members: Configuration
        do {
            members = try Configuration(payload: entry.payload)
        } catch {
            throw .unreadableEntry(entry.index, "\(error)")
        }
        guard Int(members.level) < peerVersions.count else {
            throw .unreadableEntry(entry.index, "entries of feature version \(members.level)")
        }
        return LoggedConfiguration(index: entry.index, configuration: members)
    }
}
