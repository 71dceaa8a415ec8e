public import Ledger
import LedgerAPI

/// How long what is over stays in the nodes' databases.
extension EstoqueClient {
    /// Chooses the days; 0 keeps everything from now on.
    public func setRetention(
        days: UInt32,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try await send(.setRetention(SetRetention(days: days)), id: id, timeout: timeout)
    }

    /// The choice, and the volumes of the node that answers.
    public func retention(
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<RetentionStatus> {
        let answer: ProtoGetRetentionResponse =
            try await ask(ServicePath.getRetention, ProtoGetRetentionRequest(), timeout: timeout)
        return ReadResult(RetentionStatus(answer), answer.stamp)
    }
}

/// Where one node has the rows of the journal.
public struct RetentionStatus: Equatable, Sendable {
    /// The days that were chosen, and before when things have retired.
    public var retention: Retention
    /// Rows in its database.
    public var rowsInDatabase: UInt64
    /// Rows that have moved into volumes.
    public var rowsInVolumes: UInt64
    /// Rows whose volumes it has dropped.
    public var rowsDropped: UInt64
    /// Where it keeps its volumes.
    public var directory: String
    /// How many are there.
    public var volumes: Int
    /// How many should be, and aren't.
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
