import Ledger
import Testing

@testable import ImportExport
@testable import ProcessSupport

@Suite struct `Importing the addresses of locations` {
    private func porto(_ cluster: FakeCluster) async throws -> Location {
        try #require(try await cluster.location(LocationID(unchecked: "porto"), from: Position(0)))
    }

    @Test func `the columns are read under their Portuguese names, and can be changed alone`()
        async throws
    {
        let cluster = FakeCluster()
        let text = """
            Loja;Nome;Endereço;Coordenadas;Fuso horário;Horário
            porto;Porto;Rua Nova, 1;'-23.5505,-46.6333;Europe/Lisbon;"Mo-Fr 09:00-19:00; Sa off"

            """
        #expect(
            try await runImport(text, as: LocationRows.self, into: cluster).summaries == ["2 ok"]
        )
        let change = "id,time_zone\nporto,America/Sao_Paulo\n"
        #expect(
            try await runImport(change, as: LocationRows.self, into: cluster).summaries == ["2 ok"]
        )
        let found = try await porto(cluster)
        #expect(
            [found.address, found.coordinates, found.timeZone, found.openingHours]
                == [
                    "Rua Nova, 1", "-23.5505,-46.6333", "America/Sao_Paulo",
                    "Mo-Fr 09:00-19:00; Sa off",
                ]
        )
    }

    @Test(arguments: [
        ("address", String(repeating: "long ", count: 1_000)), ("Address", "#N/A"),
        ("coordinates", "41°09'N 8°37'W"), ("Time zone", "GMT+1"), ("Horário", "a combinar"),
    ])
    func `an invalid cell refuses its line, and the other lines keep the column`(
        column: String,
        cell: String
    ) async throws {
        let cluster = FakeCluster()
        let valid = [
            "coordinates": "41.15,-8.61", "Time zone": "UTC", "Horário": "Mo-Fr 09:00-19:00",
        ]
        let text =
            "id;name;\(column)\nporto;Porto;\(valid[column] ?? "Rua Nova")\nfaro;Faro;\(cell)\n"
        let report = try await runImport(text, as: LocationRows.self, into: cluster)
        #expect(report.summaries.first == "2 ok")
        #expect(report.message(of: 3) != nil)
        #expect(try await porto(cluster).presentFields.contains { $0.isLater })
    }

    @Test func `two columns called address stop the import`() async throws {
        let text = "id,name,address,Address\nporto,Porto,Rua Nova,2nd floor\n"
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: LocationRows.self, into: FakeCluster())
        }
        #expect(error?.description.contains("appears twice: address, Address") == true)
    }
}
