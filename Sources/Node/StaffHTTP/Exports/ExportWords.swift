/// The API's fixed words, such as `IN_STOCK` and `true`, as a person reads them in an export.
enum ExportWords {
    static func text(of word: String, in language: ExportLanguage) -> String {
        if language == .portuguese, let text = portuguese[word] { return text }
        if let flag = Bool(word) { return flag ? "Yes" : "No" }
        return word.prefix(1) + word.dropFirst().lowercased().replacing("_", with: " ")
    }

    private static let portuguese: [String: String] = [
        "true": "Sim", "false": "Não",
        // Items, locations and stock
        "ACTIVE": "Ativo", "ARCHIVED": "Arquivado", "DRAINING": "Em encerramento",
        "CLOSED": "Encerrado", "STORE": "Loja", "WAREHOUSE": "Depósito", "IN_STOCK": "Em estoque",
        "LOW_STOCK": "Estoque baixo", "OUT_OF_STOCK": "Esgotado",
        // Documents
        "REQUESTED": "Solicitado", "CONFIRMED": "Confirmado", "FULFILLED": "Entregue",
        "RELEASED": "Cancelado", "EXPIRED": "Expirado", "PICKUP": "Retirada", "DELIVERY": "Entrega",
        "DRAFT": "Rascunho", "IN_TRANSIT": "A caminho", "CANCELLED": "Cancelado",
        "ORDERED": "Enviado", "PARTLY_RECEIVED": "Parcial",
        "SALE": "Venda", "ORDER": "Pedido", "TRANSFER": "Transferência",
        "PURCHASE_ORDER": "Pedido de compra", "INVOICE": "Nota fiscal",
        // Conflicts
        "OVERSOLD": "Vendido além do estoque", "NEGATIVE_ON_HAND": "Estoque negativo",
        "UNKNOWN_ITEM": "Produto desconhecido", "UNMATCHED": "Sem correspondência",
        "EDIT": "Alteração simultânea", "FORK": "Históricos divergentes",
        // Lost sales
        "OUTAGE": "Loja sem conexão", "MISSING_UNIT": "Unidade em falta",
        "BEYOND_ALLOTMENT": "Venda de unidade reservada", "ANOTHER_CHANNEL": "Outro canal",
        "SOLD_OUT": "Esgotado", "OTHER": "Não foi o estoque", "REFUSED": "Recusado",
        "DECLINED": "Não atendido",
        "MOVED": "Mudou de local",
        // Journal entries
        "UPSERT_ITEM": "Produto alterado", "UPSERT_LOCATION": "Local alterado",
        "RECEIVE": "Recebimento", "ADJUST": "Ajuste", "SELL": "Venda", "RESERVE": "Reserva",
        "EXTEND": "Reserva prorrogada", "CONFIRM": "Pedido feito", "FULFILL": "Pedido entregue",
        "RELEASE": "Reserva cancelada", "EXPIRE": "Reserva expirada",
        "MARK_UNAVAILABLE": "Avarias alteradas", "WRITE_OFF": "Baixa",
        "SET_STOCK_POLICY": "Estoque de segurança alterado", "RETURN": "Devolução",
        "COUNT": "Contagem", "CREATE_TRANSFER": "Transferência criada",
        "SHIP_TRANSFER": "Transferência enviada", "RECEIVE_TRANSFER": "Transferência recebida",
        "CANCEL_TRANSFER": "Transferência cancelada", "SET_OFFER": "Preço da loja alterado",
        "BATCH": "Lote", "REGISTER_STORE": "Caixa registrado", "SUBMIT_FACTS": "Registros do caixa",
        "GRANT_ALLOTMENT": "Separado para o caixa", "RECALL_ALLOTMENT": "Pedido de volta ao caixa",
        "REVOKE_ALLOTMENT": "Retirado do caixa", "RESOLVE_CONFLICT": "Conflito resolvido",
        "REPLAY_FACT": "Registro reaplicado", "RETURN_ALLOTMENT": "Devolvido pelo caixa",
        "SET_ASIDE_FACT": "Registro em quarentena", "SET_ACCESS": "Acesso alterado",
        "SET_RETENTION": "Retenção alterada", "REOPEN": "Reabertura",
        "DISCONNECT_STORE": "Caixa desconectado", "MARK_PAID": "Pagamento",
        "BOOK_PAID_ORDER": "Pedido de outro canal",
        "SET_ORDER_POLICY": "Regras de pedidos alteradas",
        "ERASE_RECIPIENTS": "Dados de clientes apagados", "SET_SUPPLIER": "Fornecedor alterado",
        "CREATE_PURCHASE_ORDER": "Pedido de compra criado",
        "UPDATE_PURCHASE_ORDER": "Pedido de compra alterado", "RECEIVE_PURCHASE": "Compra recebida",
        "BOOK_INVOICE": "Nota fiscal lançada", "SET_REORDER_POINTS": "Mínimo e máximo alterados",
        "SET_OPENING_COST": "Custo inicial", "SET_SETTINGS": "Configurações alteradas",
        "MOVE_ORDER": "Pedido mudou de local", "DECIDE_ORDER": "Pedido pendente decidido",
        "REPORT_MISSING": "Mercadorias não encontradas", "REFUND_ORDER": "Reembolso",
        "WAIVE_BALANCE": "Saldo dispensado", "REVERSE_DELIVERY": "Entrega desfeita",
        "CORRECT_COST": "Custo corrigido", "TAKE_BACK_INVOICE": "Nota fiscal estornada",
        "RENAME_ITEM": "Código alterado", "CHANGE_UNIT": "Unidade alterada",
        "TAKE_BACK_PAYMENT": "Pagamento estornado",
        "REVISE_ORDER": "Pedido alterado em outro canal",
    ]
}
