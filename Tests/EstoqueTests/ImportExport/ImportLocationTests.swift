import Ledger
import Testing

@testable import ImportExport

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
        ("coordinates", "41°09'N 8°37'W"), ("Time zone", "GMT+1"), ("Horário", "das 9 às 19"),
    ])
    func `a file that 0.2.0 imported is still accepted, without the column that it ignored`(
        column: String,
        cell: String
    ) async throws {
        let cluster = FakeCluster()
        let text = "id;name;\(column)\nlisbon;Lisbon;\nporto;Porto;\(cell)\n"
        let report = try await runImport(text, as: LocationRows.self, into: cluster)
        #expect(report.summaries == ["2 ok", "3 ok"])
        #expect(report.understood?.contains("not used: \(column) (line 3 ") == true)
        #expect(try await porto(cluster).presentFields.allSatisfy { !$0.isLater })
    }

    @Test
    func `two columns called address are both left out, and a valid column beside them is read`()
        async throws
    {
        let cluster = FakeCluster()
        let text = "id,name,address,Address,timezone\nporto,Porto,Rua Nova,2nd floor,UTC\n"
        let report = try await runImport(text, as: LocationRows.self, into: cluster)
        #expect(report.summaries == ["2 ok"])
        #expect(report.understood?.contains("not used: address, Address") == true)
        #expect(try await porto(cluster).timeZone == "UTC")
    }

    @Test
    func `an invalid cell refuses its line if the column is mapped, or is all that the file has`()
        async throws
    {
        var map = ColumnMap()
        map.add("time_zone", "time_zone")
        let files = [
            ("id,name,time_zone\ns1,One,UTC\ns2,Two,GMT+1\n", FileOptions(columns: map)),
            ("id,time_zone\ns1,UTC\ns2,GMT+1\n", FileOptions()),
        ]
        for (text, options) in files {
            let report = try await runImport(
                text,
                as: LocationRows.self,
                into: FakeCluster().stocked(),
                options
            )
            #expect(report.summaries == ["2 ok", "3 MALFORMED"])
        }
    }
}
