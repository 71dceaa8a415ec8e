import Ledger
import SwiftProtobuf

extension ProtoSetSettingsRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetSettings {
        SetSettings(timeZone: hasTimeZone ? timeZone : nil, currency: hasCurrency ? currency : nil)
    }

    init(_ command: SetSettings) {
        self.init()
        if let zone = command.timeZone { timeZone = zone }
        if let code = command.currency { currency = code }
    }
}
