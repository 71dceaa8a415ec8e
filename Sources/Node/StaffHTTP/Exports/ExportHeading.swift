/// The heading of a column in an export for people, and the kind of its cells.
///
/// Where an import reads the column, the texts must be among that import's names for it.
struct ExportHeading: Sendable {
    enum Kind: Sendable {
        case text, number, time
        /// An identifier, which a spreadsheet must keep as text.
        case code
        /// One of ``ExportWords``.
        case word
    }

    let kind: Kind
    private let english: String
    private let portuguese: String

    private init(_ kind: Kind, _ english: String, _ portuguese: String) {
        (self.kind, self.english, self.portuguese) = (kind, english, portuguese)
    }

    func text(in language: ExportLanguage) -> String { language == .english ? english : portuguese }

    /// Returns the columns that a person gets in a file, each with the position of its cells in the file for programs.
    static func columns(of file: String, _ names: [String]) -> [(source: Int, heading: Self)] {
        let list = String(file.prefix { $0 != "." })
        var columns = names.enumerated().map { index, name in
            let key = name.lowercased().filter { $0 != "_" }
            return (source: index, heading: heading(key, in: list) ?? Self(.text, name, name))
        }
        guard list == "levels", let onHand = names.firstIndex(of: "onHand") else { return columns }
        // The screen shows the units for sale and the till's part of them, and not the difference.
        columns.removeAll { names[$0.source] == "available" }
        // An import tells by this copy which quantities were edited, and by how much.
        return columns + [(onHand, Self(.number, "On hand when exported", "Físico na exportação"))]
    }

    private static func heading(_ key: String, in list: String) -> Self? {
        if let known = all["\(list).\(key)"] ?? all[key] { return known }
        if key.hasSuffix("currency"), let amount = all[String(key.dropLast("currency".count))] {
            return Self(.text, amount.english + " (currency)", amount.portuguese + " (moeda)")
        }
        guard key.hasPrefix("previous"), let figure = all[String(key.dropFirst("previous".count))]
        else { return nil }
        return Self(
            figure.kind,
            figure.english + " (previous period)",
            figure.portuguese + " (período anterior)"
        )
    }

    /// The headings by the column's name in lower case and without underscores, or by `LIST.NAME` for one list.
    private static let all: [String: Self] = [
        // Items and offers
        "sku": Self(.code, "SKU", "SKU"),
        "title": Self(.text, "Name", "Nome"),
        "attributes": Self(.text, "Properties", "Propriedades"),
        "price": Self(.number, "Price", "Preço"),
        "pricecurrency": Self(.text, "Currency", "Moeda"),
        "currency": Self(.text, "Currency", "Moeda"),
        "state": Self(.word, "State", "Situação"),
        "barcodes": Self(.code, "Barcodes", "Códigos de barras"),
        "image": Self(.text, "Picture URL", "URL da imagem"),
        "cases": Self(.text, "Pack barcodes", "Códigos das caixas"),
        "unit": Self(.text, "Unit", "Unidade"),
        "decimals": Self(.number, "Decimals", "Casas decimais"),
        "tolerance": Self(.number, "Tolerance", "Tolerância"),
        "product": Self(.code, "Variant of", "Variante de"),
        "producttitle": Self(.text, "Name without options", "Nome sem opções"),
        "options": Self(.text, "Options", "Opções"),
        "scalecode": Self(.code, "Scale code", "Código da balança"),
        "aliases": Self(.code, "Former SKUs", "SKUs anteriores"),
        "archived": Self(.word, "Archived", "Arquivado"),
        "version": Self(.number, "Version", "Versão"),
        // Stock
        "location": Self(.code, "Location", "Local"),
        "locationname": Self(.text, "Location name", "Nome do local"),
        "name": Self(.text, "Location name", "Nome do local"),
        "status": Self(.word, "Status", "Disponibilidade"),
        "sellable": Self(.number, "For sale", "À venda"),
        "onhand": Self(.number, "On hand", "Físico"),
        "reserved": Self(.number, "Reserved", "Reservado"),
        "allotted": Self(.number, "For the till", "Para o caixa"),
        "unavailable": Self(.number, "Damaged", "Avariado"),
        "incoming": Self(.number, "On the way", "A caminho"),
        "safetystock": Self(.number, "Safety stock", "Estoque de segurança"),
        "backorderlimit": Self(.number, "Backorder limit", "Limite de encomendas"),
        "minimum": Self(.number, "Minimum", "Mínimo"),
        "maximum": Self(.number, "Maximum", "Máximo"),
        "onhandafter": Self(.number, "On hand after", "Físico depois"),
        "sellableafter": Self(.number, "For sale after", "À venda depois"),
        "quantity": Self(.number, "Quantity", "Quantidade"),
        // The journal
        "position": Self(.number, "Log position", "Posição no log"),
        "sequence": Self(.number, "Entry", "Lançamento"),
        "entry": Self(.number, "Entry", "Lançamento"),
        "time": Self(.time, "Time", "Data e hora"),
        "kind": Self(.word, "Kind", "Tipo"),
        "actor": Self(.text, "By", "Por"),
        "subject": Self(.text, "Subject", "Assunto"),
        "refused": Self(.word, "Refused", "Recusado"),
        "reason": Self(.text, "Reason", "Motivo"),
        "document": Self(.code, "Document", "Documento"),
        "reservation": Self(.code, "Reservation", "Reserva"),
        "transfer": Self(.code, "Transfer", "Transferência"),
        "sale": Self(.code, "Sale", "Venda"),
        "id": Self(.code, "ID", "ID"),
        "receipt": Self(.code, "Receipt", "Recibo"),
        // Locations and conflicts
        "locations.name": Self(.text, "Name", "Nome"),
        "priority": Self(.number, "Priority", "Prioridade"),
        "sellsonline": Self(.word, "Sells online", "Vende online"),
        "quantitybound": Self(.number, "Largest usual quantity", "Maior quantidade usual"),
        "address": Self(.text, "Address", "Endereço"),
        "coordinates": Self(.text, "Coordinates", "Coordenadas"),
        "timezone": Self(.text, "Time zone", "Fuso horário"),
        "openinghours": Self(.text, "Opening hours", "Horário de funcionamento"),
        "scalelabels": Self(.text, "Scale labels", "Etiquetas da balança"),
        "taxid": Self(.code, "Tax ID", "CNPJ"),
        "connected": Self(.word, "Connected", "Conectado"),
        "silent": Self(.word, "Silent", "Sem contato"),
        "frozen": Self(.word, "Frozen", "Congelado"),
        "lastseen": Self(.time, "Last seen", "Último contato"),
        "knownthrough": Self(.time, "Sales known until", "Vendas conhecidas até"),
        "behindms": Self(.number, "Delay (ms)", "Atraso (ms)"),
        "facts": Self(.number, "Records received", "Registros recebidos"),
        "quarantined": Self(.number, "Records set aside", "Registros em quarentena"),
        "openconflicts": Self(.number, "Open conflicts", "Conflitos abertos"),
        "conflict": Self(.code, "Conflict", "Conflito"),
        "promises": Self(.text, "Reservations at risk", "Reservas em risco"),
        "mismatch": Self(.text, "Mismatch", "Divergência"),
        "wanted": Self(.number, "Store's price", "Preço da loja"),
        "damaged": Self(.number, "Damaged", "Avariado"),
        // Orders and transfers
        "order": Self(.code, "Order", "Pedido"),
        "createdat": Self(.time, "Created", "Criado em"),
        "changedat": Self(.time, "Changed", "Alterado em"),
        "handover": Self(.word, "Hand-over", "Forma de entrega"),
        "recipientname": Self(.text, "Customer", "Cliente"),
        "recipientcontact": Self(.code, "Customer's contact", "Contato do cliente"),
        "recipientaddress": Self(.text, "Customer's address", "Endereço do cliente"),
        "paid": Self(.word, "Paid", "Pago"),
        "payby": Self(.time, "Pay by", "Pagar até"),
        "total": Self(.number, "Total", "Total"),
        "amountdue": Self(.number, "To be paid", "A pagar"),
        "refunded": Self(.number, "Refunded", "Reembolsado"),
        "amountowed": Self(.number, "To be refunded", "A reembolsar"),
        "shipping": Self(.number, "Shipping", "Frete"),
        "discount": Self(.number, "Discount", "Desconto"),
        "otherlines": Self(.number, "Lines at other locations", "Itens em outros locais"),
        "requested": Self(.number, "Requested", "Solicitado"),
        "fulfilled": Self(.number, "Handed over", "Entregue"),
        "released": Self(.number, "Cancelled", "Cancelado"),
        "returned": Self(.number, "Returned", "Devolvido"),
        "open": Self(.number, "Open", "Pendente"),
        "waiting": Self(.number, "Waiting", "Aguardando"),
        "linetotal": Self(.number, "Line total", "Total do item"),
        "from": Self(.code, "From", "Origem"),
        "to": Self(.code, "To", "Destino"),
        "overdue": Self(.word, "Overdue", "Atrasado"),
        "shipped": Self(.number, "Shipped", "Enviado"),
        "received": Self(.number, "Received", "Recebido"),
        "rejected": Self(.number, "Rejected", "Recusado"),
        "lost": Self(.number, "Lost", "Extraviado"),
        "intransit": Self(.number, "In transit", "Em trânsito"),
        // Purchasing
        "supplier": Self(.code, "Supplier", "Fornecedor"),
        "suppliers.name": Self(.text, "Name", "Nome"),
        "suppliername": Self(.text, "Supplier name", "Nome do fornecedor"),
        "contact": Self(.code, "Contact", "Contato"),
        "leaddays": Self(.number, "Lead days", "Prazo de entrega"),
        "code": Self(.code, "Supplier code", "Código no fornecedor"),
        "packsize": Self(.number, "Pack size", "Quantidade por embalagem"),
        "packunit": Self(.text, "Pack unit", "Unidade de compra"),
        "packcost": Self(.number, "Pack cost", "Custo da embalagem"),
        "expected": Self(.text, "Expected", "Previsão"),
        "note": Self(.text, "Note", "Observação"),
        "created": Self(.time, "Created", "Criado em"),
        "totalcost": Self(.number, "Order total", "Total do pedido"),
        "invoices": Self(.code, "Invoices", "Notas fiscais"),
        "ordered": Self(.number, "Ordered", "Quantidade pedida"),
        "surplus": Self(.number, "Surplus", "Excedente"),
        "cancelled": Self(.number, "Cancelled", "Cancelado"),
        "invoiced": Self(.number, "Invoiced", "Faturado"),
        "cost": Self(.number, "Cost", "Custo total"),
        "unitcost": Self(.number, "Unit cost", "Custo unitário"),
        "invoicedcost": Self(.number, "Invoiced cost", "Custo faturado"),
        "invoicedunitcost": Self(.number, "Invoiced unit cost", "Custo unitário faturado"),
        "key": Self(.code, "Access key", "Chave de acesso"),
        "number": Self(.code, "Number", "Número"),
        "issued": Self(.text, "Issued", "Emissão"),
        "booked": Self(.time, "Booked", "Lançada em"),
        "takenback": Self(.time, "Taken back", "Estornada em"),
        "entries": Self(.text, "Entries", "Lançamentos"),
        // Reordering
        "drafted": Self(.number, "In drafts", "Em rascunhos"),
        "suggestedminimum": Self(.number, "Suggested minimum", "Mínimo sugerido"),
        "suggestedmaximum": Self(.number, "Suggested maximum", "Máximo sugerido"),
        "sold": Self(.number, "Sold", "Vendido"),
        "daysinstock": Self(.number, "Days in stock", "Dias com estoque"),
        "reorder-suggestions.transfer": Self(.number, "To transfer", "A transferir"),
        "transferfrom": Self(.code, "Transfer from", "Transferir de"),
        "purchase": Self(.number, "To buy", "A comprar"),
        // Reports
        "day": Self(.text, "Day", "Dia"),
        "month": Self(.text, "Month", "Mês"),
        "group": Self(.code, "Group", "Grupo"),
        "sales": Self(.number, "Receipts", "Vendas"),
        "units": Self(.number, "Units sold", "Unidades vendidas"),
        "returnedunits": Self(.number, "Units returned", "Unidades devolvidas"),
        "gross": Self(.number, "Gross sales", "Vendas brutas"),
        "discounts": Self(.number, "Discounts", "Descontos"),
        "refunds": Self(.number, "Refunds", "Reembolsos"),
        "net": Self(.number, "Net sales", "Vendas líquidas"),
        "incomplete": Self(.word, "Incomplete", "Incompleto"),
        "returnedquantity": Self(.number, "Quantity returned", "Quantidade devolvida"),
        "lastsale": Self(.time, "Last sale", "Última venda"),
        "idledays": Self(.number, "Days without a sale", "Dias sem vender"),
        "value": Self(.number, "Value", "Valor"),
        "daysout": Self(.number, "Days out of stock", "Dias sem estoque"),
        "times": Self(.number, "Times sold out", "Vezes que esgotou"),
        "stillout": Self(.word, "Still sold out", "Ainda esgotado"),
        "requests": Self(.number, "Refused requests", "Solicitações recusadas"),
        "missingunits": Self(.number, "Units missing", "Unidades em falta"),
        "missingquantity": Self(.number, "Quantity missing", "Quantidade em falta"),
        "week": Self(.text, "Week of", "Semana de"),
        "randomcounts": Self(.number, "Random counts", "Contagens sorteadas"),
        "randomright": Self(
            .number,
            "Random counts that agreed",
            "Contagens sorteadas sem diferença"
        ),
        "accuracy": Self(.number, "Accuracy (%)", "Acuracidade (%)"),
        "accuracylower": Self(.number, "At least (%)", "No mínimo (%)"),
        "accuracyupper": Self(.number, "At most (%)", "No máximo (%)"),
        "chosencounts": Self(.number, "Other counts", "Outras contagens"),
        "chosenright": Self(.number, "Other counts that agreed", "Outras contagens sem diferença"),
        "lastcounted": Self(.time, "Last counted", "Última contagem"),
        "daysuncounted": Self(.number, "Days without a count", "Dias sem contagem"),
        "cause": Self(.word, "Cause", "Causa"),
        "outcome": Self(.word, "Outcome", "Resultado"),
        "lost-sales.count": Self(.number, "Orders and requests", "Pedidos e solicitações"),
        "lost-sales.units": Self(.number, "Units", "Unidades"),
        "unpricedunits": Self(.number, "Units without a price", "Unidades sem preço"),
        "uncostedunits": Self(.number, "Without a cost", "Sem custo"),
        "uncostedlevels": Self(.number, "Products without a cost", "Produtos sem custo"),
        "revenue": Self(.number, "Net sales", "Vendas líquidas"),
        "costofsales": Self(.number, "Cost of sales", "Custo das vendas"),
        "margin": Self(.number, "Margin", "Margem"),
        "uncostedrevenue": Self(.number, "Sales without a cost", "Vendas sem custo"),
        "unpricedcost": Self(
            .number,
            "Cost of sales without a price",
            "Custo das vendas sem preço"
        ),
        "shrinkage": Self(.number, "Shrinkage", "Perdas"),
        "writeoffs": Self(.number, "Written off", "Baixas"),
        "adjustments": Self(.number, "Counts and corrections", "Contagens e ajustes"),
        "lostintransit": Self(.number, "Lost in transit", "Extravios"),
        "opening": Self(.number, "Opening costs", "Custos iniciais"),
        "purchases": Self(.number, "Purchases", "Compras"),
        "transfers": Self(.number, "Transfers", "Transferências"),
        "differences": Self(.number, "Cost differences", "Diferenças de custo"),
    ]
}
