// The words of the screen "Today".
import { addWords } from "./words.js";

addWords({
  todayAttention: ["Needs attention", "Precisa de atenção"],
  todayAllClear: ["Nothing needs your attention", "Nada precisa da sua atenção"],
  todayAllClearHint: [
    "Conflicts, silent stores, waiting orders, late transfers and sold-out products appear here.",
    "Conflitos, lojas sem conexão, pedidos em espera, transferências atrasadas e produtos esgotados aparecem aqui."],
  todayTask_conflicts: ["Conflicts", "Conflitos"],
  todayTask_silentStores: ["Silent stores", "Lojas sem conexão"],
  todayTask_orders: ["Orders waiting", "Pedidos em espera"],
  todayTask_overdueTransfers: ["Overdue transfers", "Transferências atrasadas"],
  todayTask_atMinimum: ["At the minimum", "No estoque mínimo"],
  todayTask_soldOut: ["Sold out", "Esgotados"],
  todayWhy_conflicts: ["A store’s records disagree with the chain’s.", "Os registros de uma loja divergem dos da rede."],
  todayWhy_silentStores: [
    "Their latest sales are missing here. Ask the store to check its connection.",
    "As últimas vendas delas ainda não chegaram. Peça à loja que confira a conexão."],
  todayWhy_orders: ["Pick the goods, then ship them or hand them over.", "Separe os produtos e depois envie ou entregue."],
  todayWhy_overdueTransfers: ["Nothing has happened for three days. Ship, receive or cancel them.", "Nada aconteceu em três dias. Envie, receba ou cancele."],
  todayWhy_atMinimum: ["These have reached the minimum that was set for them.", "Estes produtos chegaram ao mínimo definido para eles."],
  todayWhy_soldOut: ["Receive a delivery, or transfer units from another location.", "Receba uma entrega ou transfira unidades de outro local."],
  todayStep_conflicts: ["Resolve", "Resolver"],
  todayStep_silentStores: ["Check", "Conferir"],
  todayStep_orders: ["Prepare", "Preparar"],
  todayStep_overdueTransfers: ["Follow up", "Acompanhar"],
  todayStep_atMinimum: ["Reorder", "Ver reposição"],
  todayStep_soldOut: ["Restock", "Repor"],
  todayLastSeen: ["last seen {time}", "último contato {time}"],
  todayOfMinimum: ["{sellable} left, minimum {minimum}", "saldo {sellable}, mínimo {minimum}"],
  todayComing: ["{quantity} on the way", "{quantity} a caminho"],
  todaySales: ["Today’s sales", "Vendas de hoje"],
  todaySalesHint: ["Live, by each store’s own clock.", "Ao vivo, pelo horário de cada loja."],
  todayTakings: ["Net sales", "Vendas líquidas"],
  todaySalesCount: ["Receipts", "Vendas"],
  todayUnits: ["Units", "Unidades"],
  todayPreparing: ["Adding up the sales … {progress}%", "Somando as vendas … {progress}%"],
  todayWaiting: [
    { one: "{count} store hasn’t reported all of today’s sales.", other: "{count} stores haven’t reported all of today’s sales." },
    { one: "{count} loja ainda não enviou todas as vendas de hoje.", other: "{count} lojas ainda não enviaram todas as vendas de hoje." }],
  todayMoreStores: [
    { one: "The totals include {count} more store. The reports list all of them.", other: "The totals include {count} more stores. The reports list all of them." },
    { one: "Os totais incluem mais {count} loja. Os relatórios mostram todas.", other: "Os totais incluem mais {count} lojas. Os relatórios mostram todas." }],
  todayUnpriced: [
    { one: "{count} unit was sold without a recorded price, and isn’t in the amounts.", other: "{count} units were sold without a recorded price, and aren’t in the amounts." },
    { one: "{count} unidade foi vendida sem preço registrado e não entra nos valores.", other: "{count} unidades foram vendidas sem preço registrado e não entram nos valores." }],
  todayWelcome: ["Welcome to your back office", "Boas-vindas à sua retaguarda"],
  todayWelcomeHint: [
    "Start with your stores and warehouses. Then add products, and receive their stock.",
    "Comece pelas lojas e pelos depósitos. Depois cadastre os produtos e dê entrada no estoque."],
  todayImportStores: ["Import stores", "Importar lojas"],
});
