import Foundation
package import Ledger
import SwiftProtobuf

/// Converts problems to and from a serialized `google.rpc.Status`, the standard error format of unary calls.
extension Problem {
    /// Returns the value of the `grpc-status-details-bin` trailer, truncated by ``fitting`` to at most 4 KiB.
    ///
    /// For a refusal, pass its `answer`, whose position, time and flags are then added to the metadata.
    package func statusBytes(of answer: Answer? = nil) -> [UInt8] {
        fitting.wholeStatusBytes(of: answer)
    }

    private func wholeStatusBytes(of answer: Answer?) -> [UInt8] {
        var info = RPCErrorInfo()
        info.reason = reason.rawValue
        info.domain = Self.domain
        info.metadata = metadata
        if let answer {
            info.metadata[MetadataName.position] = String(answer.position.rawValue)
            info.metadata[MetadataName.logTime] = String(answer.logTime.microseconds)
            info.metadata[MetadataName.replayed] = String(answer.replayed)
            if answer.validated { info.metadata[MetadataName.validated] = String(true) }
        }
        var status = RPCStatus()
        status.code = Int32(code.rawValue)
        status.message = message
        status.details = [.packing(info)]
        if !violations.isEmpty {
            var request = RPCBadRequest()
            request.fieldViolations = violations.map { violation in
                var field = RPCBadRequest.FieldViolation()
                field.field = violation.field
                field.description_p = violation.description
                return field
            }
            status.details.append(.packing(request))
        }
        if let retryDelay {
            var retry = RPCRetryInfo()
            retry.retryDelay = Google_Protobuf_Duration(retryDelay)
            status.details.append(.packing(retry))
        }
        if let protoDetail { status.details.append(protoDetail.packed) }
        return status.wireBytes
    }

    /// Decodes the `grpc-status-details-bin` trailer, or returns nil if it has no `ErrorInfo` from Estoque.
    ///
    /// Details of unknown types are skipped. If the problem is a known refusal, the result also has the `Answer` that
    /// was passed to ``statusBytes(of:)``.
    package static func decode(
        statusBytes: [UInt8]
    ) -> (problem: Problem, answer: Answer?)? {
        guard let status = try? RPCStatus(serializedBytes: statusBytes),
            let info = status.details.lazy.compactMap({ $0.unpacked(RPCErrorInfo.self) })
                .first(where: { $0.domain == domain })
        else { return nil }
        var problem = Problem(
            code: StatusCode(rawValue: Int(status.code)) ?? .unknown,
            reason: Reason(rawValue: info.reason),
            message: status.message,
            metadata: info.metadata
        )
        for detail in status.details { problem.take(detail) }
        let answer = problem.takeAnswer()
        return (problem, answer)
    }

    private mutating func take(_ detail: Google_Protobuf_Any) {
        if let request = detail.unpacked(RPCBadRequest.self) {
            violations = request.fieldViolations.map {
                FieldViolation(field: $0.field, description: $0.description_p)
            }
        } else if let retry = detail.unpacked(RPCRetryInfo.self) {
            retryDelay = Milliseconds(retry.retryDelay)
        } else if let known = ProtoProblem.OneOf_Detail(unpacking: detail) {
            protoDetail = known
        }
    }

    private mutating func takeAnswer() -> Answer? {
        guard let position = metadata[MetadataName.position].flatMap({ UInt64($0) }),
            let logTime = metadata[MetadataName.logTime].flatMap({ UInt64($0) }),
            let replayed = metadata[MetadataName.replayed].flatMap({ Bool($0) })
        else { return nil }
        let validated = metadata[MetadataName.validated].flatMap { Bool($0) } ?? false
        for name in [
            MetadataName.position, MetadataName.logTime, MetadataName.replayed,
            MetadataName.validated,
        ] {
            metadata[name] = nil
        }
        var answer = Refusal(self).map {
            Answer(
                position: Position(position),
                logTime: LogTime(microseconds: logTime),
                outcome: .refused($0),
                replayed: replayed,
                validated: validated
            )
        }
        answer?.measures = measures
        return answer
    }
}

extension Google_Protobuf_Any {
    private static let typePrefix = "type.googleapis.com/"

    static func packing<Detail: Message>(_ detail: Detail) -> Self {
        var packed = Self()
        packed.typeURL = typePrefix + Detail.protoMessageName
        packed.value = Data(detail.wireBytes)
        return packed
    }

    func unpacked<Detail: Message>(_ type: Detail.Type) -> Detail? {
        guard typeURL == Self.typePrefix + Detail.protoMessageName else { return nil }
        return try? Detail(serializedBytes: value)
    }
}

extension Google_Protobuf_Duration {
    init(_ duration: Milliseconds) {
        self.init(
            seconds: Int64(clamping: duration.rawValue / 1_000),
            nanos: Int32(duration.rawValue % 1_000) * 1_000_000
        )
    }
}

extension Milliseconds {
    /// Converts a protobuf duration.
    ///
    /// A negative duration becomes zero, and an overflow becomes the maximum.
    init(_ duration: Google_Protobuf_Duration) {
        let whole = UInt64(clamping: duration.seconds).multipliedReportingOverflow(by: 1_000)
        let part = UInt64(clamping: duration.nanos / 1_000_000)
        let sum = whole.partialValue.addingReportingOverflow(part)
        self.init(whole.overflow || sum.overflow ? .max : sum.partialValue)
    }
}
