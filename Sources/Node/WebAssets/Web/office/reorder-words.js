// The words of the screen "Reordering".
import { addWords } from "./words.js";

addWords({
  reorderIntro: [
    "What has reached its minimum, and where to get more. A draft moves no goods until you ship or order it.",
    "O que chegou ao mínimo e de onde repor. Um rascunho não movimenta nada até você enviar ou fazer o pedido."],
  reorderBoundsIntro: [
    "Stock is refilled from its minimum to its maximum. Where you have set none, the suggested ones apply.",
    "O estoque é reposto do mínimo até o máximo. Onde você não definiu nenhum, valem os sugeridos."],
  reorderTab_: ["To refill", "A repor"],
  reorderTab_changed: ["Suggested minimums", "Mínimos sugeridos"],
  reorderTab_all: ["All products", "Todos os produtos"],
  reorderNone_: ["Nothing needs refilling", "Nada precisa de reposição"],
  reorderNone_changed: ["No new suggestions", "Nenhuma sugestão nova"],
  reorderNone_all: ["No stock yet", "Ainda não há estoque"],
  reorderNoneHint_: [
    "A product appears here when its stock, with all that is coming, reaches its minimum.",
    "Um produto aparece aqui quando o estoque, somado ao que está a caminho, chega ao mínimo."],
  reorderNoneHint_changed: [
    "A minimum is suggested once a location has sold a product for a week.",
    "Um mínimo é sugerido depois que um local vende o produto por uma semana."],
  reorderNoneHint_all: ["A product appears here after its first delivery.", "Um produto aparece aqui depois da primeira entrega."],
  reorderPreparing: ["Adding up the sales … {progress}%", "Somando as vendas … {progress}%"],
  reorderWaiting: [
    { one: "{count} store hasn’t reported its latest sales, so it may need more.", other: "{count} stores haven’t reported their latest sales, so they may need more." },
    { one: "{count} loja ainda não enviou as últimas vendas e pode precisar de mais.", other: "{count} lojas ainda não enviaram as últimas vendas e podem precisar de mais." }],
  reorderServiceLevel: ["Service level", "Nível de serviço"],
  reorderCover: ["A refill lasts", "Uma reposição dura"],
  reorderDays: [{ one: "{count} day", other: "{count} days" }, { one: "{count} dia", other: "{count} dias" }],
  reorderOnlyProduct: ["Only {sku} is shown.", "Apenas {sku} é mostrado."],
  reorderAllProducts: ["Show all", "Mostrar todos"],
  reorderSellable: ["For sale", "À venda"],
  reorderLow: ["Low", "Baixo"],
  reorderBounds: ["Minimum / maximum", "Mínimo / máximo"],
  reorderSuggested: ["Suggested", "Sugerido"],
  reorderSuggestion: ["Suggestion", "Sugestão"],
  reorderTooFewSales: ["Too few sales", "Poucas vendas"],
  reorderBasis: ["{sold} sold in {days} with stock and a lead time of {lead}", "venda de {sold} em {days} com estoque e prazo de entrega de {lead}"],
  reorderStock: ["{sellable} for sale", "{sellable} à venda"],
  reorderStockComing: ["{sellable} for sale and {planned} coming", "{sellable} à venda e {planned} a caminho"],
  reorderStockLeaving: ["{sellable} for sale and {planned} to ship", "{sellable} à venda e {planned} a enviar"],
  reorderWhy: ["With {stock}, stock has reached the minimum of {minimum}, so {steps}.", "Com {stock}, o estoque chegou ao mínimo de {minimum}, então {steps}."],
  reorderWhySuggested: [
    "With {stock}, stock has reached the suggested minimum of {minimum} ({basis}), so {steps}.",
    "Com {stock}, o estoque chegou ao mínimo sugerido de {minimum} ({basis}), então {steps}."],
  reorderTransfer: ["transfer {quantity} from {from}", "transfira {quantity} de {from}"],
  reorderBuy: ["buy {quantity} from {from}", "compre {quantity} de {from}"],
  reorderBuyLater: ["buy {quantity} once it has a supplier", "compre {quantity} quando houver um fornecedor"],
  reorderDraft: ["Create draft", "Criar rascunho"],
  reorderDraftAll: ["Create all drafts", "Criar todos os rascunhos"],
  reorderDrafted: [
    { one: "{count} draft was created.", other: "{count} drafts were created." }, { one: "{count} rascunho foi criado.", other: "{count} rascunhos foram criados." }],
  reorderAccept: ["Accept", "Aceitar"],
  reorderAcceptAll: ["Accept all", "Aceitar todos"],
  reorderOnThisPage: ["{count} suggestions on this page", "{count} sugestões nesta página"],
  reorderEdit: ["Edit", "Editar"],
  reorderEditTitle: ["Minimum and maximum", "Mínimo e máximo"],
  reorderEditHint: ["Set both to 0 to follow the suggested ones.", "Defina os dois como 0 para seguir os sugeridos."],
  reorderMinimum: ["Minimum", "Mínimo"],
  reorderMaximum: ["Maximum", "Máximo"],
  reorderNotAQuantity: ["Enter a quantity of {example} or more, with no further decimal places.", "Informe uma quantidade de {example} ou mais, sem outras casas decimais."],
  reorderMaximumTooLow: ["The maximum must be at least the minimum.", "O máximo não pode ser menor que o mínimo."],
});
