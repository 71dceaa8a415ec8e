import Ledger
import LedgerAPI
import Testing

@testable import ImportExport

@Suite struct `People's spellings` {
    @Test(arguments: [
        ("Seg-Sex 09:00-19:00", "Mo-Fr 09:00-19:00"),
        ("Seg a Sex 9h-19h; Sáb 9h-13h", "Mo-Fr 09:00-19:00; Sa 09:00-13:00"),
        (
            "De segunda-feira a sexta-feira, das 8h30 às 12h e das 14h às 18h. Domingos: fechado",
            "Mo-Fr 08:30-12:00,14:00-18:00; Su off"
        ),
        ("2ª a 6ª 9-18", "Mo-Fr 09:00-18:00"), ("Sex e Sáb 22h-2h", "Fr,Sa 22:00-02:00"),
        ("Seg-Sex 9h-12h; 14h-18h", "Mo-Fr 09:00-12:00,14:00-18:00"),
        ("Lunes a Viernes de 9:00 a 20:00 hs, Miércoles cerrado", "Mo-Fr 09:00-20:00; We off"),
        ("Monday to Friday 9am – 5:30 pm; Sun 12pm-12am", "Mo-Fr 09:00-17:30; Su 12:00-00:00"),
        ("Todos os dias 24 horas", "Mo-Su 00:00-24:00"), ("24/7", "24/7"), ("", ""),
    ])
    func `opening hours are put into the ledger's notation`(text: String, notation: String) {
        #expect(OpeningHours.notation(of: text) == notation)
    }

    @Test(arguments: [
        "Mon-Fri 9-5", "Mon 1-5", "Mon 1-5pm", "Seg-Sex 9h-19h, exceto feriados", "Seg 25h-26h",
        "Seg 9h-12h; Seg 14h-18h", "9h-19h Seg-Sex", "Seg-Qua-Sex 9h-19h", "Seg-Sex", "Seg 9h", ";",
    ])
    func `unclear opening hours are not guessed`(text: String) {
        #expect(OpeningHours.notation(of: text) == text)
    }

    @Test func `a file of stores may have Portuguese weekdays`() async throws {
        let cluster = FakeCluster()
        let text = "Loja;Nome;Horário\nsul;Loja Sul;Ter-Dom 10:00-22:00\n"
        _ = try await runImport(text, as: LocationRows.self, into: cluster)
        let found = try await cluster.location(LocationID(unchecked: "sul"), from: Position(0))
        #expect(found?.openingHours == "Tu-Su 10:00-22:00")
    }

    @Test(arguments: [
        ("1.299,90", "1299.90"), ("1,299.90", "1299.90"), ("R$ 12,9", "12.9"), ("0,350", "0.350"),
        ("1.299", "1.299"), ("1,299", "1,299"), ("€5", "€5"), ("1e3", "1e3"), ("1,2,3", "1,2,3"),
    ])
    func `a typed amount is read only if it has one meaning`(text: String, plain: String) {
        #expect(TypedAmount.plain(text, in: "BRL") == plain)
    }
}
