import Ledger
import SwiftProtobuf

extension ProtoSetRetentionRequest: CommandMessage {
    func command(_ reader: inout FieldReader) -> Command { .setRetention(SetRetention(days: days)) }

    init(_ command: SetRetention) {
        self.init()
        days = command.days
    }
}
