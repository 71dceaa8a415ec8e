// The words that all screens of the back office share.
import { words } from "../words.js";

/**
 * Adds texts, each as a pair of English and Portuguese.
 * @param {Record<string, (string | { one: string, other: string })[]>} texts
 */
export function addWords(texts) {
  for (const [key, [english, portuguese]] of Object.entries(texts)) {
    Object.assign(words.en, { [key]: english });
    Object.assign(words["pt-BR"], { [key]: portuguese });
  }
}

addWords({
  officeTitle: ["Back office", "Retaguarda"],
  officeMenu: ["Menu", "Menu"],
  officeMessages: ["Messages", "Mensagens"],
  officeScreen_today: ["Today", "Hoje"],
  officeScreen_products: ["Products", "Produtos"],
  officeScreen_stock: ["Stock", "Estoque"],
  officeScreen_reorder: ["Reordering", "Reposição"],
  officeScreen_transfers: ["Transfers", "Transferências"],
  officeScreen_counts: ["Counts", "Contagens"],
  officeScreen_orders: ["Orders", "Pedidos"],
  officeScreen_purchases: ["Purchases", "Compras"],
  officeScreen_invoices: ["Invoices", "Notas fiscais"],
  officeScreen_suppliers: ["Suppliers", "Fornecedores"],
  officeScreen_stores: ["Stores", "Lojas"],
  officeScreen_conflicts: ["Conflicts", "Conflitos"],
  officeScreen_costs: ["Costs", "Custos"],
  officeScreen_reports: ["Reports", "Relatórios"],
  officeScreen_files: ["Files", "Arquivos"],
  officeScreen_people: ["People", "Pessoas"],
  officeRole_admin: ["Administrator", "Administrador"],
  officeRole_manager: ["Manager", "Gerente"],
  officeRole_operator: ["Operator", "Operador"],
  officeRole_store: ["Store staff", "Equipe da loja"],
  officeRole_channel: ["Sales channel", "Canal de vendas"],
  officeRole_reader: ["Reader", "Leitor"],
  officeNoScreen: ["Page not found", "Página não encontrada"],
  officeNoScreenHint: ["This page doesn’t exist, or your role doesn’t include it.", "Esta página não existe ou não faz parte do seu perfil."],
  officeLoading: ["Loading …", "Carregando …"],
  officeLeave: ["Leave without saving your changes?", "Sair sem salvar as alterações?"],
  officeCancel: ["Cancel", "Cancelar"],
  officeClose: ["Close", "Fechar"],
  officeDismiss: ["Dismiss", "Dispensar"],
  officeSave: ["Save", "Salvar"],
  officeSaved: ["Saved.", "Salvo."],
  officeRemove: ["Remove", "Remover"],
  officePrevious: ["Previous", "Anterior"],
  officeNext: ["Next", "Próxima"],
  officeExport: ["Export", "Exportar"],
  officeActions: ["Actions", "Ações"],
  officeProduct: ["Product", "Produto"],
  officeLocation: ["Location", "Local"],
  officeAllLocations: ["All locations", "Todos os locais"],
  officeQuantity: ["Quantity", "Quantidade"],
  officeBadNumber: ["Enter a number such as {example}.", "Informe um número como {example}."],
  officeQuantityRange: [
    "Enter a quantity from {least} to {most}, with no more decimal places than that.",
    "Informe uma quantidade de {least} a {most}, sem mais casas decimais do que isso."],
  officeStatus: ["Status", "Situação"],
  officeReason: ["Reason", "Motivo"],
  officeWhen: ["When", "Quando"],
  officeUnits: [{ one: "{count} unit", other: "{count} units" }, { one: "{count} unidade", other: "{count} unidades" }],
  officeFindProduct: ["Find a product", "Buscar produto"],
  officeFindProductHint: ["Name, code or barcode", "Nome, código ou código de barras"],
  officeNoMatch: ["No product matches “{text}”.", "Nenhum produto corresponde a “{text}”."],
  officeJustNow: ["just now", "agora mesmo"],
  officeLive: ["Live", "Ao vivo"],
  officeKnownThrough: ["Offline since {time}", "Sem conexão desde {time}"],
  officeNeverReported: ["Hasn’t reported yet", "Ainda não enviou dados"],
  officeIncomplete: ["incomplete", "incompleto"],
  officeChart: [
    "Chart: {label}. The highest value is {most}. Use the arrow keys to read each value.",
    "Gráfico: {label}. O maior valor é {most}. Use as setas para ler cada valor."],
  officeOffline: [
    "The server isn’t answering, so these numbers may be out of date. Reconnecting …",
    "O servidor não responde, e estes números podem estar desatualizados. Reconectando …"],
  officeNoLeader: [
    "Changes can’t be saved right now: the servers have no leader. These numbers may be out of date.",
    "Não é possível salvar agora: os servidores estão sem líder. Estes números podem estar desatualizados."],
  officeSignedOut: ["Sign in to continue.", "Entre para continuar."],
  officeForbidden: ["Your role doesn’t allow this. Ask your administrator for access.", "Seu perfil não permite isso. Peça acesso ao administrador."],
  officeBusy: ["The server can’t answer right now. Try again in a moment.", "O servidor não pode responder agora. Tente de novo em instantes."],
  officeFailed: ["Something went wrong. Reload the page and try again.", "Algo deu errado. Recarregue a página e tente de novo."],
  officeNotFound: ["This wasn’t found. Check the address.", "Não encontrado. Confira o endereço."],
  officeUpgrading: [
    "This becomes available once all servers are upgraded. Nothing was changed.",
    "Isso fica disponível quando todos os servidores forem atualizados. Nada foi alterado."],
  officeShort: [
    "Not enough stock of {sku} at {location}: {requested} needed, {available} available.",
    "Estoque insuficiente de {sku} em {location}: necessário {requested}, disponível {available}."],
  officeUnknownWrite: [
    "We don’t know whether “{label}” was saved. Trying again is safe: it won’t be saved twice.",
    "Não sabemos se “{label}” foi salvo. Pode tentar de novo: nada será salvo duas vezes."],
  officeFailure_OUTCOME_UNKNOWN: [
    "We don’t know whether this was saved, because no answer arrived. Trying again is safe: it won’t be saved twice.",
    "Não sabemos se isto foi salvo, porque a resposta não chegou. Pode tentar de novo: nada será salvo duas vezes."],
  officeFailure_NO_LEADER: [
    "The servers have no leader right now, so nothing was changed. Try again in a moment.",
    "Os servidores estão sem líder agora, então nada foi alterado. Tente de novo em instantes."],
  officeFailure_OVERLOADED: [
    "The server is busy, and nothing was changed. Try again in a moment.",
    "O servidor está ocupado, e nada foi alterado. Tente de novo em instantes."],
  officeFailure_STOCK_REMAINS: [
    "There is still stock, so nothing was changed. Sell the remaining units or write them off first.",
    "Ainda há estoque, então nada foi alterado. Venda as unidades restantes ou dê baixa nelas antes."],
  officeFailure_UNIT_FIXED: [
    "The unit and the decimal places can’t change once a product has had stock, a cost, a minimum or a supplier, while it is in an open order or transfer, or while a store is offline. Add a new product, and archive this one.",
    "A unidade e as casas decimais não podem mudar depois que o produto teve estoque, custo, mínimo ou fornecedor, enquanto ele está em um pedido ou uma transferência em aberto, ou enquanto há uma loja sem conexão. Cadastre um novo produto e arquive este."],
  officeFailure_UNREACHABLE: ["The server isn’t answering. Check your connection.", "O servidor não responde. Confira sua conexão."],
  officeFailure_VERSION_MISMATCH: [
    "Someone else changed this in the meantime, so nothing was saved. Review the current values, and try again.",
    "Outra pessoa alterou isto nesse meio-tempo, então nada foi salvo. Confira os valores atuais e tente de novo."],
});
