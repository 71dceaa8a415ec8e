import Ledger
import LedgerAPI
import NodeInterface
import SwiftProtobuf

/// Adds the unit and the decimals to each line of a measured item.
///
/// Call these after the read or the write, because only then does the directory include every item of the result.
extension MeasureDirectory {
    func labelled(_ result: CommandResult) -> CommandResult {
        guard !isEmpty, case .answered(let answer) = result else { return result }
        return .answered(answer.labelled { self[$0] })
    }

    func labelled<Response: Message>(_ response: Response) -> Response {
        guard !isEmpty, var message = response as? any MeasuredMessage else { return response }
        LineVisitor(.label { self[$0] }, in: &message)
        guard let labelled = message as? Response else {
            preconditionFailure("visiting a message's lines doesn't change its type")
        }
        return labelled
    }
}
