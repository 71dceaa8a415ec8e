// The words of the back office's screen "Conflicts".
import { addWords } from "./words.js";

addWords({
  conflictsIntro: [
    "Every sale of a store is recorded, even one that doesn’t fit the books. These cases need your decision.",
    "Toda venda de uma loja é registrada, mesmo a que não bate com os registros. Estes casos precisam da sua decisão."],
  conflictsNone: ["No conflicts", "Nenhum conflito"],
  conflictsNoneHint: ["The stores’ records and the books agree.", "Os registros das lojas e os da central estão de acordo."],
  conflictsNoneNext: ["See the stores", "Ver as lojas"],
  conflictsMore: [
    "These are the first {count}. Choose a store, or resolve some, to see the others.",
    "Estes são os primeiros {count}. Escolha uma loja, ou resolva alguns, para ver os outros."],
  conflictClosesItself: ["This conflict closes by itself once the stock is right.", "Este conflito se encerra sozinho quando o estoque estiver certo."],
  conflictNeedsManager: ["Only a manager or an administrator can decide this.", "Só um gerente ou um administrador pode decidir isto."],
  conflictResolved: ["Conflict resolved.", "Conflito resolvido."],
  conflictOversold: ["More promised than in stock", "Mais prometido do que há em estoque"],
  conflictOversoldText: [
    { one: "{store} has sold or promised {count} more unit of {product} than it has. Bring in more, or cancel an order.",
      other: "{store} has sold or promised {count} more units of {product} than it has. Bring in more, or cancel an order." },
    { one: "{store} vendeu ou prometeu {count} unidade de {product} a mais do que tem. Reponha o estoque ou cancele um pedido.",
      other: "{store} vendeu ou prometeu {count} unidades de {product} a mais do que tem. Reponha o estoque ou cancele um pedido." }],
  conflictOversoldTextMeasured: [
    "{store} has sold or promised {count} more of {product} than it has. Bring in more, or cancel an order.",
    "{store} vendeu ou prometeu {count} de {product} a mais do que tem. Reponha o estoque ou cancele um pedido."],
  conflictNegative: ["Stock below zero", "Estoque negativo"],
  conflictNegativeText: [
    { one: "{store} sold {count} more unit of {product} than the books had. Usually a delivery wasn’t recorded.",
      other: "{store} sold {count} more units of {product} than the books had. Usually a delivery wasn’t recorded." },
    { one: "{store} vendeu {count} unidade de {product} a mais do que constava no estoque. Em geral, uma entrega não foi registrada.",
      other: "{store} vendeu {count} unidades de {product} a mais do que constava no estoque. Em geral, uma entrega não foi registrada." }],
  conflictNegativeTextMeasured: [
    "{store} sold {count} more of {product} than the books had. Usually a delivery wasn’t recorded.",
    "{store} vendeu {count} de {product} a mais do que constava no estoque. Em geral, uma entrega não foi registrada."],
  conflictCount: ["Stock moved during a count", "O estoque mudou durante uma contagem"],
  conflictCountText: [
    "{product} was sold or moved at {store} at about the time of a count. If that was before the shelf was counted, the stock must change by {change}. If you don’t know, count again.",
    "Houve venda ou movimentação de {product} em {store} perto da hora de uma contagem. Se foi antes de contarem a prateleira, o estoque deve mudar em {change}. Se você não sabe, conte de novo."],
  conflictCountEvenText: [
    "{product} moved both in and out at {store} at about the time of a count, so the stock may be wrong. Count again to be sure.",
    "Houve entrada e saída de {product} em {store} perto da hora de uma contagem, e o estoque pode estar errado. Conte de novo para ter certeza."],
  conflictPaid: ["Order paid twice", "Pedido pago duas vezes"],
  conflictPaidText: [
    "While {store} was offline, its till took money for an order that was already paid. Check the receipt, and refund the customer.",
    "Enquanto {store} estava sem conexão, o caixa cobrou um pedido que já estava pago. Confira o recibo e reembolse o cliente."],
  conflictRefund: ["Refund too large", "Reembolso alto demais"],
  conflictRefundText: [
    "A till at {store} refunded more than the customer had paid. Check the receipt with the store.",
    "Um caixa de {store} reembolsou mais do que o cliente tinha pago. Confira o recibo com a loja."],
  conflictUnmatched: ["Doesn’t match its document", "Não bate com o documento"],
  conflictUnmatchedText: [
    "{store} recorded a handover, return or transfer of {product} that doesn’t match its order, receipt or transfer ({why}). The stock already includes it, so only the paperwork needs a check.",
    "{store} registrou uma entrega, devolução ou transferência de {product} que não bate com o pedido, o recibo ou a transferência ({why}). O estoque já inclui isso, e só falta conferir os documentos."],
  conflictUnknown: ["Product not in the catalogue", "Produto fora do catálogo"],
  conflictUnknownText: [
    "{store} sold or moved “{product}”, which wasn’t in the catalogue. The stock doesn’t include that change ({change}) yet.",
    "{store} vendeu ou movimentou “{product}”, que não estava no catálogo. Essa mudança ({change}) ainda não entrou no estoque."],
  conflictEdit: ["Price changed twice", "Preço alterado duas vezes"],
  conflictEditText: [
    "{store} set the price of {product} to {price}, while head office set it to {current}. Head office’s price applies for now.",
    "{store} mudou o preço de {product} para {price}, enquanto a central o mudava para {current}. Por enquanto, vale o preço da central."],
  conflictEditRemovedText: [
    "{store} went back to the catalogue price of {product} while head office changed the store’s price. Head office’s price applies for now.",
    "{store} voltou ao preço de catálogo de {product} enquanto a central alterava o preço da loja. Por enquanto, vale o preço da central."],
  conflictFork: ["Store frozen", "Loja congelada"],
  conflictForkText: [
    "Two computers have reported as {store}, usually after a copy or an old backup was started. Its sales don’t reach the books until your administrator sets the store up again. Count the shelves afterwards.",
    "Dois computadores se apresentaram como {store}, em geral porque uma cópia ou um backup antigo foi iniciado. As vendas da loja só voltam a ser registradas quando o administrador a configurar de novo. Depois, conte as prateleiras."],
  conflictOther: ["Needs a check", "Precisa de conferência"],
  conflictOtherText: [
    "A record of {store} doesn’t fit the books. Ask your administrator to check it.",
    "Um registro de {store} não bate com os da central. Peça ao administrador que o confira."],
  conflictSomeGoods: ["goods", "mercadorias"],
  conflictReceive: ["Record a delivery", "Registrar uma entrega"],
  conflictReceiveText: ["Record the units of {product} that have arrived at {store}.", "Registre as unidades de {product} que chegaram em {store}."],
  conflictReceiveUnits: ["Units delivered", "Unidades entregues"],
  conflictReceived: ["Delivery recorded.", "Entrega registrada."],
  conflictTransfer: ["Transfer from another store", "Transferir de outra loja"],
  conflictOrders: ["See the orders", "Ver os pedidos"],
  conflictRecount: ["Count this product", "Contar este produto"],
  conflictCountStore: ["Count the shelves", "Contar as prateleiras"],
  conflictBefore: ["It was before the count", "Foi antes da contagem"],
  conflictAfter: ["It was after the count", "Foi depois da contagem"],
  conflictStockStays: ["The conflict will close, and the stock will stay as it is.", "O conflito será encerrado, e o estoque fica como está."],
  conflictChecked: ["Mark as checked", "Marcar como conferido"],
  conflictMovements: ["See the movements", "Ver as movimentações"],
  conflictCreate: ["Add the product", "Cadastrar o produto"],
  conflictCreateText: [
    "This adds {product} to the catalogue. You can then add the store’s change to the stock.",
    "Isto inclui {product} no catálogo. Depois, você pode lançar no estoque a mudança da loja."],
  conflictProductName: ["Product name", "Nome do produto"],
  conflictBook: ["Book the change", "Lançar no estoque"],
  conflictIgnore: ["Ignore it", "Ignorar"],
  conflictStorePrice: ["Use the store’s price", "Usar o preço da loja"],
  conflictStorePriceText: ["The store’s price for {product} will apply at {store}.", "O preço da loja para {product} passa a valer em {store}."],
  conflictOfficePrice: ["Keep head office’s price", "Manter o preço da central"],
  conflictOfficePriceText: ["Head office’s price for {product} will stay at {store}.", "O preço da central para {product} continua valendo em {store}."],
  conflictResolve: ["Resolve conflict", "Resolver o conflito"],
  conflictBookText: [
    "The stock of {product} at {store} will change by {change}, unless a count since then already includes that.",
    "O estoque de {product} em {store} vai mudar em {change}, a menos que uma contagem posterior já inclua isso."],
  conflictDamaged: ["Damaged, and kept off sale: {units}.", "Com avaria, e fora de venda: {units}."],
  conflictStockChanges: ["The stock of {product} at {store} will change by {change}.", "O estoque de {product} em {store} vai mudar em {change}."],
  conflictCreated: ["Product added.", "Produto cadastrado."],
  conflictSeeStore: ["See the store", "Ver a loja"],
  conflictCataloguePrice: ["the catalogue price", "o preço de catálogo"],
});
