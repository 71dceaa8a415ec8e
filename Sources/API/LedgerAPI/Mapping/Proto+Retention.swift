import Ledger
import SwiftProtobuf

extension ProtoSetRetentionRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetRetention { SetRetention(days: days) }

    init(_ command: SetRetention) {
        self.init()
        days = command.days
    }
}
