public import Ledger
import LedgerAPI

/// Retention: how long closed documents and old journal rows stay in the nodes' databases.
extension EstoqueClient {
    /// Sets the retention period in days; 0 keeps everything from then on.
    public func setRetention(
        days: UInt32,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try await send(.setRetention(SetRetention(days: days)), id: id, timeout: timeout)
    }

    /// Returns the retention setting, and the state of the volumes on the node that answers.
    public func retention(
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<RetentionStatus> {
        let answer = try await ask(ProtoGetRetentionRequest(), timeout: timeout)
        return ReadResult(RetentionStatus(answer), of: answer)
    }
}

/// The retention setting, and how one node's journal rows are divided between its database and volumes.
public struct RetentionStatus: Equatable, Sendable {
    /// The retention period, and the horizon before which closed documents are retired.
    public var retention: Retention
    /// The number of journal rows in the node's database.
    public var rowsInDatabase: UInt64
    /// The number of journal rows that have moved into volumes.
    public var rowsInVolumes: UInt64
    /// The number of journal rows in volumes that the node has deleted.
    public var rowsDropped: UInt64
    /// The directory that holds the node's volumes.
    public var directory: String
    /// The number of volumes that the node has.
    public var volumes: Int
    /// The number of volumes that the node should have but lacks.
    public var volumesMissing: Int

    init(_ proto: ProtoGetRetentionResponse) {
        retention = Retention(days: proto.days, horizon: LogTime(microseconds: proto.horizonUs))
        rowsInDatabase = proto.rowsInDatabase
        rowsInVolumes = proto.rowsInVolumes
        rowsDropped = proto.rowsDropped
        directory = proto.directory
        volumes = Int(proto.volumes)
        volumesMissing = Int(proto.volumesMissing)
    }
}
