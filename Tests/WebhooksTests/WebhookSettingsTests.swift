import ConnectSupport
import Foundation
import TestSupport
import Testing

@testable import Webhooks

@Suite struct WebhookSettingsTests {
    private func read(_ lines: String) throws -> [WebhookSettings] {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        try Data("\(SigningSecret.generate())\r\n\(SigningSecret.generate())\n".utf8)
            .write(to: URL(filePath: directory.path("secret")))
        let table = try SettingsTable(
            text: "[[webhook]]\nname = 'shop'\nsecretFile = 'secret'\n\(lines)",
            directory: directory.path
        )
        let all = try WebhookSettings.all(in: table)
        try table.rejectUnknownKeys()
        return all
    }

    @Test func `a group's name selects all its types, and a file may have two secrets`() throws {
        let shop = try read("url = 'http://127.0.0.1:1/a'\nevents = ['conflict', 'order.paid']")[0]
        #expect(shop.filter.types == [.conflictOpened, .conflictClosed, .orderPaid])
        #expect(shop.secrets.count == 2 && !shop.includesRecipients && shop.mode == .every)
    }

    @Test(arguments: [
        ("", "webhook[1].url is missing"),
        ("url = 'shop.example.com'", "webhook[1].url must be like"),
        ("url = 'http+unix://%2Ftmp%2Fs/a'", "webhook[1].url must be like"),
        ("url = 'http://a:b@127.0.0.1/'", "webhook[1].url can't have a user"),
        ("url = 'http://127.0.0.1/'\nevents = ['stocks']", "webhook[1].events may list"),
        ("url = 'http://127.0.0.1/'\nmode = 'all'", #"webhook[1].mode must be one of "every""#),
        ("url = 'http://127.0.0.1/'\nrecipient = true", "webhook[1].recipient is not a setting"),
        ("url = 'http://127.0.0.1/'\n[[webhook]]\nname = 'a b'", "webhook[2].name must have"),
        ("url = http://127.0.0.1/", "line 4: "),
    ])
    func `a mistake is reported with its key`(lines: String, message: String) {
        let error = #expect(throws: SettingsError.self) { try read(lines) }
        #expect(error?.description.hasPrefix(message) == true, "\(error?.description ?? "")")
    }
}
