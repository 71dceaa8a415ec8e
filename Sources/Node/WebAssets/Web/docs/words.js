// The words of the API's description.
import { words } from "../words.js";

Object.assign(words.en, {
  docsFound: { one: "{count} result", other: "{count} results" },
  docsTry: "Try it on this cluster",
  docsPath: "Path",
  docsBody: "Body",
  docsSend: "Send",
  docsReally: "This changes the real data of this cluster. Send it?",
  docsUnanswered: "The node didn’t answer. Sending it again is safe.",
});

Object.assign(words["pt-BR"], {
  docsFound: { one: "{count} resultado", other: "{count} resultados" },
  docsTry: "Experimentar neste cluster",
  docsPath: "Caminho",
  docsBody: "Corpo",
  docsSend: "Enviar",
  docsReally: "Isto altera os dados reais deste cluster. Enviar?",
  docsUnanswered: "O nó não respondeu. Enviar de novo é seguro.",
});

/** By the English text, so that one that changes loses its translation; a check of the pages names it. */
export const portuguese = {
  "HTTP API": "API HTTP",
  "Search": "Buscar",
  "OpenAPI document": "Documento OpenAPI",
  "Request body:": "Corpo da requisição:",
  "Response:": "Resposta:",
  "Errors": "Erros",
  "Schemas": "Esquemas",
  "One of": "Um de",
  "list of": "lista de",
  "path": "caminho",
  "query": "consulta",
  "header": "cabeçalho",
  "Choose a consistency level for each read with `consistency=`: `stale` (whatever the node has, with its staleness bound), `bounded` (no staler than you allow), `session` (includes a position that you have seen) or `linearizable` (includes every write acknowledged before the read). A node that can't meet the level replies 503 with `Retry-After`, and never falls back to a weaker one. Errors are `application/problem+json` with a stable `type`. Every GET route also supports HEAD and OPTIONS.":
    "Escolha o nível de consistência de cada leitura com `consistency=`: `stale` (o que o nó tiver, com a defasagem máxima informada), `bounded` (no máximo a defasagem que você permitir), `session` (inclui uma posição que você já viu) ou `linearizable` (inclui toda gravação confirmada antes da leitura). Um nó que não consegue atender o nível responde 503 com `Retry-After`, e nunca recorre a um nível mais fraco. Os erros são `application/problem+json` com um `type` estável. Toda rota GET também aceita HEAD e OPTIONS.",
  "Digital channel": "Canal digital",
  "The catalogue and availability for customers. Any node answers, and states how stale its data may be.":
    "O catálogo e a disponibilidade para os clientes. Qualquer nó responde e informa a defasagem máxima dos dados.",
  "Carts": "Carrinhos",
  "Customers' holds on stock. Any node accepts these writes.": "As reservas de estoque dos clientes. Qualquer nó aceita estas gravações.",
  "Shops": "Lojas",
  "A store's sales and stock changes. Any node accepts them from authenticated callers, or at its staff address.":
    "As vendas e movimentações de estoque de uma loja. Qualquer nó as aceita de usuários autenticados, ou no endereço da equipe.",
  "Staff": "Equipe",
  "Exact stock, documents and history.": "Estoque exato, documentos e histórico.",
  "Operations": "Operações",
  "The node's health, its cluster's status and this reference.": "A saúde do nó, o estado do cluster e esta referência.",
  "Pages": "Páginas",
  "The web pages, which get all their data from this API.": "As páginas web, que obtêm todos os dados desta API.",
  "The availability of up to 100 items": "A disponibilidade de até 100 produtos",
  "Counts the stock of all locations that sell online, or of the one in `location`, whose own price then applies. An unknown or archived SKU gets an entry with the status UNKNOWN_ITEM, and does not fail the request.":
    "Soma o estoque de todos os locais que vendem online, ou usa o de `location`, com o preço desse local. Um SKU desconhecido ou arquivado recebe uma entrada com status UNKNOWN_ITEM, sem que a requisição falhe.",
  "An item's SKU; may be repeated.": "O SKU de um produto; pode ser repetido.",
  "A location's id.": "O id de um local.",
  "The consistency that the read requires. The default is `stale`.": "A consistência que a leitura exige. O padrão é `stale`.",
  "With `bounded`: the maximum staleness, in ms or with a unit (`500ms`, `2s`), at most 24 h.":
    "Com `bounded`: a defasagem máxima, em ms ou com unidade (`500ms`, `2s`), até 24 h.",
  "With `session`: the log position that the response must include.": "Com `session`: a posição do log que a resposta deve incluir.",
  "The availability of up to 1,000 items": "A disponibilidade de até 1.000 produtos",
  "Use this for lists that are too long for a URL. The response is not cacheable.":
    "Use para listas longas demais para uma URL. A resposta não pode ficar em cache.",
  "One item of the catalogue": "Um produto do catálogo",
  "Archived items are returned too, with the state ARCHIVED.": "Produtos arquivados também são retornados, com o estado ARCHIVED.",
  "An item's SKU.": "O SKU de um produto.",
  "Where an item can be picked up": "Onde um produto pode ser retirado",
  "Lists the locations that sell online and have ever stocked the item, sorted by id. The quantities exclude safety stock.":
    "Lista os locais que vendem online e têm ou já tiveram o produto, ordenados por id. As quantidades não incluem o estoque de segurança.",
  "The maximum number of entries in a page. The default is 100.": "O número máximo de entradas por página. O padrão é 100.",
  "The previous page's `nextPageToken`. The other parameters must stay the same.":
    "O `nextPageToken` da página anterior. Os demais parâmetros devem ser os mesmos.",
  "Lists or searches the catalogue, by title or SKU": "Lista o catálogo ou busca nele, por título ou SKU",
  "The title must contain every word of `q`; the last word may be a prefix. Case and accents are ignored. Archived items are omitted.":
    "O título deve conter todas as palavras de `q`; da última basta o começo. Maiúsculas e acentos são ignorados. Produtos arquivados são omitidos.",
  "Words that the title must contain.": "Palavras que o título deve conter.",
  "A prefix that the SKU must have.": "O prefixo que o SKU deve ter.",
  "All stores and warehouses": "Todas as lojas e depósitos",
  "Sorted by creation, including closed locations.": "Em ordem de criação, inclusive os locais fechados.",
  "One store or warehouse": "Uma loja ou um depósito",
  "Streams changes as server-sent events": "Transmite as mudanças como server-sent events",
  "The event types are `availability`, `price`, `item` and `location`. Each event's data is the current state of its subject, plus `position` and `prev`. `prev` is the previous event's position, so a client can detect a gap. An event's `id` is a position that you can resume from on any node. Without a cursor, the stream starts with the state of each requested SKU and location. A `bookmark` event reports the staleness bound every second. After a `reset` event, reconnect without a cursor.":
    "Os tipos de evento são `availability`, `price`, `item` e `location`. Cada evento traz o estado atual do seu objeto, além de `position` e `prev`. `prev` é a posição do evento anterior, o que permite detectar lacunas. O `id` de um evento é uma posição a partir da qual se pode retomar em qualquer nó. Sem cursor, o fluxo começa com o estado de cada SKU e local solicitado. Um evento `bookmark` informa a defasagem máxima a cada segundo. Após um evento `reset`, reconecte sem cursor.",
  "A location's id; may be repeated.": "O id de um local; pode ser repetido.",
  "`latest` (the default) sends the current state first, and may skip superseded changes. `log` sends every change in order.":
    "`latest` (o padrão) envia primeiro o estado atual e pode pular mudanças já superadas. `log` envia todas as mudanças, em ordem.",
  "The cursor: only changes after this position are sent. A `Last-Event-ID` header overrides it.":
    "O cursor: só as mudanças após esta posição são enviadas. O cabeçalho `Last-Event-ID` tem precedência.",
  "Waits for changes and returns them in one response (long poll)": "Espera por mudanças e as retorna em uma só resposta (long polling)",
  "The events are those of the stream. To continue, pass `next` as `after`.":
    "Os eventos são os mesmos do fluxo. Para continuar, passe `next` como `after`.",
  "How long to wait for a change, at most 60 s. The default is 20 s.": "Quanto esperar por uma mudança, no máximo 60 s. O padrão é 20 s.",
  "Places a hold on all lines, or on none": "Reserva todas as linhas, ou nenhuma",
  "For a line without a location, the ledger chooses one. A location that does not sell online has no stock for carts (INSUFFICIENT_STOCK with 0 `available`). `replaces` releases another hold of the same cart in the same step. The same `requestId` always gets the same answer, so it is safe to retry. Shoppers have no accounts: a hold belongs to whoever knows `cart`, a random secret of which the ledger stores only a digest. Cross-origin requests are rejected. A node may limit the holds of anonymous callers (TOO_MANY_HOLDS).":
    "Para uma linha sem local, o sistema escolhe um. Um local que não vende online não tem estoque para carrinhos (INSUFFICIENT_STOCK com `available` 0). `replaces` libera outra reserva do mesmo carrinho no mesmo passo. O mesmo `requestId` sempre recebe a mesma resposta, então é seguro reenviar. Os clientes não têm conta: a reserva é de quem conhece `cart`, um segredo aleatório do qual o sistema só guarda um hash. Requisições de outras origens são recusadas. Um nó pode limitar as reservas de anônimos (TOO_MANY_HOLDS).",
  "Extends, confirms or releases a hold": "Prorroga, confirma ou libera uma reserva",
  "End the path with `:extend`, `:confirm` or `:release`. `:extend` takes `ttlMs`. `:confirm` takes `order` or `recipient`, and reserves an expired hold's stock again if it is still available. It records the current prices with the order, and fails with PRICE_CHANGED if one differs from `expectedPrices`.":
    "Termine o caminho com `:extend`, `:confirm` ou `:release`. `:extend` aceita `ttlMs`. `:confirm` aceita `order` ou `recipient` e, se a reserva expirou, reserva o estoque de novo caso ainda esteja disponível. Ele registra os preços atuais no pedido, e falha com PRICE_CHANGED se algum for diferente de `expectedPrices`.",
  "The reservation's id (a UUID), followed by a colon and the action.": "O id da reserva (um UUID), seguido de dois-pontos e da ação.",
  "The status of this node, its leader and the members, with this node's counters":
    "O estado deste nó, do líder e dos membros, com os contadores deste nó",
  "Each member reports its own status, and is queried at most twice a second however many clients call this. A member that does not reply in time has a null `state`.":
    "Cada membro informa o próprio estado e é consultado no máximo duas vezes por segundo, qualquer que seja o número de clientes. Um membro que não responde a tempo tem `state` nulo.",
  "The node's key metrics over the last hour, one point per second": "As principais métricas do nó na última hora, um ponto por segundo",
  "The history is kept in memory, so a restart clears it.": "O histórico fica na memória, então um reinício o apaga.",
  "Signs a browser in with a token, or signs it out": "Abre a sessão de um navegador com um token, ou a encerra",
  "A node that enforces roles identifies callers by `Authorization: Bearer`, by a certificate, or by the cookie that this request sets. Scripts can't read the cookie.":
    "Um nó que verifica perfis identifica o usuário por `Authorization: Bearer`, por certificado ou pelo cookie que esta requisição define. Scripts não conseguem ler o cookie.",
  "The storefront": "A vitrine",
  "`/item/{sku}`, `/order/{reservation}` and `/cart` serve the storefront too. `/ops` is the operations page.":
    "`/item/{sku}`, `/order/{reservation}` e `/cart` também servem a vitrine. `/ops` é a página de operações.",
  "The pages' scripts, styles and images": "Os scripts, estilos e imagens das páginas",
  "The name of a file.": "O nome de um arquivo.",
  "Records a sale, for all lines or for none": "Registra uma venda, de todas as linhas ou de nenhuma",
  "Set `sale` to the id on the receipt, so that goods can be returned later. Sale prices are not recorded.":
    "Informe em `sale` o id que consta no recibo, para permitir devoluções depois. Os preços de venda não são registrados.",
  "A unique id for the request, such as a UUID. A retry with the same key is applied only once, and gets the same answer.":
    "Um id único para a requisição, como um UUID. Um reenvio com a mesma chave é aplicado uma só vez e recebe a mesma resposta.",
  "Records a delivery of goods": "Registra o recebimento de mercadoria",
  "Records a return of goods from a sale or a reservation": "Registra a devolução de mercadoria de uma venda ou reserva",
  "Give either `sale` or `reservation`. Set `soldAt` if a line was sold at another location. A `refund` is refused if it exceeds what is left of the payment.":
    "Informe `sale` ou `reservation`. Use `soldAt` se a linha foi vendida em outro local. Um `refund` é recusado se exceder o que resta do pagamento.",
  "Records a stock count": "Registra uma contagem de estoque",
  "`book` is the stock on hand that was shown when counting began. The stock changes by the difference, so sales during the count are preserved.":
    "`book` é o estoque físico mostrado no início da contagem. O estoque muda pela diferença, então as vendas feitas durante a contagem são preservadas.",
  "Marks goods as damaged, so that they can't be sold": "Marca mercadoria como avariada, para que não seja vendida",
  "The goods stay on hand until they are written off.": "A mercadoria continua no estoque físico até a baixa.",
  "Writes off goods that are marked as damaged": "Dá baixa em mercadoria marcada como avariada",
  "Corrects stock by a difference, up or down": "Ajusta o estoque por uma diferença, para mais ou para menos",
  "`reason` is required.": "`reason` é obrigatório.",
  "Sets an item's price at a location": "Define o preço de um produto em um local",
  "A null `price` restores the item's catalogue price there.": "Com `price` nulo, o preço do catálogo volta a valer no local.",
  "Hands over reserved goods": "Entrega a mercadoria reservada",
  "Without `lines`, everything that is still open is handed over, at any location. Give `location` only together with `lines`. With `releasesRest`, the units that are not handed over are cancelled.":
    "Sem `lines`, entrega tudo o que ainda está em aberto, em qualquer local. Informe `location` apenas junto com `lines`. Com `releasesRest`, as unidades não entregues são canceladas.",
  "The id of a reservation.": "O id de uma reserva.",
  "Records that an order has been paid": "Registra que um pedido foi pago",
  "The reservation must be confirmed or fulfilled. `payment` is the payment's id in your system.":
    "A reserva deve estar confirmada ou entregue. `payment` é o id do pagamento no seu sistema.",
  "Creates a transfer of goods to another location": "Cria uma transferência de mercadoria para outro local",
  "No stock moves until the transfer is shipped.": "O estoque só muda quando a transferência é enviada.",
  "Ships the goods of a transfer": "Envia a mercadoria de uma transferência",
  "Without `lines`, everything that has not been shipped yet is shipped.": "Sem `lines`, envia tudo o que ainda não foi enviado.",
  "The id of a transfer.": "O id de uma transferência.",
  "Receives the goods of a transfer": "Recebe a mercadoria de uma transferência",
  "Without `lines`, everything in transit is received in saleable condition.":
    "Sem `lines`, recebe tudo o que está em trânsito, em condição de venda.",
  "Creates or replaces an item": "Cria ou substitui um produto",
  "For admins and managers. Omitted members are cleared, except the barcodes and the image, and the state defaults to ACTIVE. To update only some members, use `only`.":
    "Para administradores e gerentes. Os campos omitidos são apagados, exceto os códigos de barras e a imagem, e o estado padrão é ACTIVE. Para atualizar só alguns campos, use `only`.",
  "Creates or replaces a location": "Cria ou substitui um local",
  "For admins and managers. By default, a location is an ACTIVE STORE that sells online, with priority 100.":
    "Para administradores e gerentes. Por padrão, um local é STORE, está ACTIVE, vende online e tem prioridade 100.",
  "The exact stock of an item at a location": "O estoque exato de um produto em um local",
  "Returns every quantity; all are zero if the location has never stocked the item. With `as_of`, returns the stock at a past position or time, and `consistency` must be omitted.":
    "Retorna todas as quantidades; são zero se o local nunca teve o produto. Com `as_of`, retorna o estoque em uma posição ou um instante do passado, e `consistency` deve ser omitido.",
  "A past log position, or a time (RFC 3339).": "Uma posição passada do log, ou um instante (RFC 3339).",
  "An item's own price and attributes at a location": "O preço e os atributos próprios de um produto em um local",
  "Returns 404 if the item has no offer at the location.": "Retorna 404 se o produto não tem oferta no local.",
  "The journal: what happened, when, by whom and why": "O diário: o que aconteceu, quando, por quem e por quê",
  "Filter by item, location or both, or by exactly one of reservation, document, request, sale and transfer. Without a filter, all entries are listed. Refused requests are included.":
    "Filtre por produto, local ou ambos, ou por apenas um entre reserva, documento, requisição, venda e transferência. Sem filtro, todas as entradas são listadas. Requisições recusadas são incluídas.",
  "The reference of a document.": "A referência de um documento.",
  "The id of a request.": "O id de uma requisição.",
  "The id of a sale.": "O id de uma venda.",
  "Only entries at or after this time (RFC 3339).": "Só entradas a partir deste instante (RFC 3339).",
  "Only entries before this time (RFC 3339).": "Só entradas antes deste instante (RFC 3339).",
  "The default is `newest_first`.": "O padrão é `newest_first`.",
  "A reservation with its lines": "Uma reserva com suas linhas",
  "A transfer between locations": "Uma transferência entre locais",
  "A sale with its returned quantities": "Uma venda com as quantidades devolvidas",
  "The stores that have an agent, and how up to date each one is": "As lojas que têm agente, e quão atualizada está cada uma",
  "A store's agent keeps selling while it is offline, and reports its sales afterwards.":
    "O agente de uma loja continua vendendo sem conexão e informa as vendas depois.",
  "The agent of one store": "O agente de uma loja",
  "The open conflicts that stores' late facts have caused": "Os conflitos abertos causados por fatos tardios das lojas",
  "Lists the conflicts of all stores, or of the one in `location`. Conflicts are resolved through gRPC or the command line.":
    "Lista os conflitos de todas as lojas, ou da loja em `location`. Os conflitos são resolvidos por gRPC ou pela linha de comando.",
  "Whether the process is alive": "Se o processo está ativo",
  "Responds even when the node has reached its connection limit.": "Responde mesmo com o nó no limite de conexões.",
  "Whether the node can serve reads": "Se o nó pode atender leituras",
  "Succeeds once the node has loaded its state.": "Tem sucesso depois que o nó carrega seu estado.",
  "Whether the node has caught up since it started": "Se o nó se atualizou desde que foi iniciado",
  "Wait for this before you restart the next node. A later outage does not change it.":
    "Espere por isto antes de reiniciar o próximo nó. Uma falha posterior não altera a resposta.",
  "Whether the node can accept writes": "Se o nó pode aceitar gravações",
  "Succeeds if the node knows a leader and is not refusing writes.":
    "Tem sucesso se o nó conhece um líder e não está recusando gravações.",
  "Counters and gauges for Prometheus": "Contadores e medidores para o Prometheus",
  "The API's OpenAPI document": "O documento OpenAPI da API",
  "The API reference as a web page": "A referência da API como página web",
  "The style sheet of the API reference": "A folha de estilo da referência da API",
  "1 to 64 printable ASCII characters without spaces.": "De 1 a 64 caracteres ASCII imprimíveis, sem espaços.",
  "1 to 64 bytes of letters, digits and symbols, with single spaces inside.":
    "De 1 a 64 bytes de letras, dígitos e símbolos, com espaços simples no meio.",
  "A number of pieces, or of a measured item's smallest steps: 1250 with 3 `decimals` is 1.250. It can be negative, such as after a store's late sale.":
    "Um número de peças, ou das menores frações de um item vendido por medida: 1250 com 3 `decimals` é 1,250. Pode ser negativo, por exemplo após uma venda informada com atraso.",
  "The quantity on the shelf as the ledger last knew it, up to 100 whole units.":
    "A quantidade na prateleira segundo o último registro, até 100 unidades inteiras.",
  "The earliest day on which a purchase order should bring more. It may have passed.":
    "O primeiro dia em que um pedido de compra deve trazer mais. Ele pode já ter passado.",
  "A product's id, to list only its variants.":
    "O id de um produto, para listar só as suas variantes.",
  "With `product`, a product's variants count as one result, and `variants` lists them all.":
    "Com `product`, as variantes de um produto contam como um só resultado, e `variants` lista todas.",
  "With `group=product`: up to 250 variants of each product in `items`, by its id.":
    "Com `group=product`: até 250 variantes de cada produto de `items`, pelo id dele.",
  "The unit of a measured item, such as `kg`. A price is for one whole unit.":
    "A unidade de um item vendido por medida, como `kg`. O preço é de uma unidade inteira.",
  "The number of decimal places of a measured item's quantities.":
    "O número de casas decimais das quantidades de um item vendido por medida.",
  "What each line came to, in minor units. Present if a line is measured.":
    "O total de cada linha, na menor unidade da moeda. Presente se alguma linha é vendida por medida.",
  "Increases with each change of the record; 0 if the record doesn't exist.":
    "Aumenta a cada mudança do registro; 0 se o registro não existe.",
  "A time by the ledger's clock, in UTC, with microseconds.": "Um instante pelo relógio do sistema, em UTC, com microssegundos.",
  "Null if there is no price.": "Nulo se não há preço.",
  "In minor units, such as cents.": "Na menor unidade da moeda, como centavos.",
  "ISO 4217.": "ISO 4217.",
  "Pass it as `page_token` to get the next page; null on the last page.":
    "Passe como `page_token` para obter a próxima página; nulo na última página.",
  "The name of the invalid parameter.": "O nome do parâmetro inválido.",
  "With STALE: the node's current staleness bound.": "Com STALE: a defasagem máxima atual do nó.",
  "With SESSION_AHEAD: the position that the node has reached.": "Com SESSION_AHEAD: a posição a que o nó chegou.",
  "Every invalid field.": "Todos os campos inválidos.",
  "With INSUFFICIENT_STOCK: the lines that lack stock.": "Com INSUFFICIENT_STOCK: as linhas sem estoque suficiente.",
  "With RESERVATION_CLOSED: the reservation's state.": "Com RESERVATION_CLOSED: o estado da reserva.",
  "With HOLD_QUOTA_EXCEEDED: the maximum number of open holds.": "Com HOLD_QUOTA_EXCEEDED: o número máximo de reservas abertas.",
  "The part of `available` that can be reserved without contacting any store.":
    "A parte de `available` que pode ser reservada sem consultar nenhuma loja.",
  "False if a store is offline. Then only `guaranteed` units are sure to be reservable.":
    "Falso se uma loja está offline. Nesse caso, só é certo poder reservar as unidades de `guaranteed`.",
  "The stores' sales up to this time are included. Null without an agent, or before its first report.":
    "As vendas das lojas até este momento estão incluídas. Nulo sem agente, ou antes do primeiro contato dele.",
  "Whether there may be more units than `available` shows.": "Se pode haver mais unidades do que `available` mostra.",
  "The item's display name.": "O nome de exibição do produto.",
  "The location's display name.": "O nome de exibição do local.",
  "The item's properties, as names with values.": "As propriedades do produto, como nomes com valores.",
  "The default price. An offer overrides it at one location.": "O preço padrão. Uma oferta o substitui em um local.",
  "The price at this location, which overrides the item's own price.": "O preço neste local, que substitui o preço do produto.",
  "Attributes at this location, which override the item's own.": "Os atributos neste local, que substituem os do produto.",
  "An ARCHIVED item can't be sold.": "Um produto ARCHIVED não pode ser vendido.",
  "The item's barcodes. No other item may have the same barcode.": "Os códigos de barras do produto. Nenhum outro produto pode ter o mesmo código.",
  "The URL of the item's picture.": "A URL da imagem do produto.",
  "The kind of location. The default is STORE.": "O tipo de local. O padrão é STORE.",
  "The rank used when the ledger chooses a location for an order. Lower values are tried first.": "A ordem em que o sistema escolhe um local para um pedido. Valores menores são tentados primeiro.",
  "Whether the digital channel may sell this location's stock.": "Se o canal digital pode vender o estoque deste local.",
  "A DRAINING location accepts no new goods or holds.": "Um local DRAINING não aceita novas mercadorias nem reservas.",
  "The time since the agent was last seen, by the ledger's clock. It grows while the store is offline.":
    "O tempo desde o último contato do agente, pelo relógio do sistema. Cresce enquanto a loja está sem conexão.",
  "The cursor to pass as `after` in the next poll.": "O cursor a passar como `after` na próxima consulta.",
  "An Availability (with `location` if it is for one location), a price, an Item or a Location, plus `position` and `prev`.":
    "Uma Availability (com `location`, se for de um só local), um preço, um Item ou uma Location, além de `position` e `prev`.",
  "The command's index, if it was part of an atomic batch.": "O índice do comando, se ele fez parte de um lote atômico.",
  "Increases when allotments are revoked or another agent takes over.": "Aumenta quando cotas são revogadas ou outro agente assume.",
  "The sequence number of the last fact accepted; 0 if there is none yet.":
    "O número de sequência do último fato aceito; 0 se ainda não há nenhum.",
  "The time since `lastSeen`, by the ledger's clock.": "O tempo desde `lastSeen`, pelo relógio do sistema.",
  "The ledger has every fact that happened at the store up to this time.":
    "O sistema tem todos os fatos ocorridos na loja até este instante.",
  "The time since `knownThrough`, by the ledger's clock; null if the store has never been fully in sync.":
    "O tempo desde `knownThrough`, pelo relógio do sistema; nulo se a loja nunca esteve totalmente sincronizada.",
  "The number of facts accepted.": "O número de fatos aceitos.",
  "The number of open conflicts, capped at 1,000.": "O número de conflitos abertos, limitado a 1.000.",
  "The number of quarantined facts, capped at 1,000.": "O número de fatos em quarentena, limitado a 1.000.",
  "The percentage of the stock on hand that is never allotted to the store.":
    "O percentual do estoque físico que nunca entra na cota da loja.",
  "Whether holds are released automatically when a late fact has taken their stock.":
    "Se as reservas são liberadas automaticamente quando um fato tardio consome o estoque delas.",
  "The id with which the conflict is resolved.": "O id usado para resolver o conflito.",
  "Identifies one fact of one store; null if there is no fact.": "Identifica um fato de uma loja; nulo se não há fato.",
  "A UUID in lower case.": "Um UUID em minúsculas.",
  "A random secret that authorizes changes to the cart's holds. Don't share it.":
    "Um segredo aleatório que autoriza alterar as reservas do carrinho. Não o compartilhe.",
  "The hold's lifetime from now, in ms. The default is ten minutes.":
    "A duração da reserva a partir de agora, em ms. O padrão é dez minutos.",
  "Whether this repeats the answer to an earlier request with the same id.":
    "Se esta é a resposta repetida de uma requisição anterior com o mesmo id.",
  "The access token, or an empty string to sign out.": "O token de acesso, ou um texto vazio para sair.",
  "The cluster's id.": "O id do cluster.",
  "The leader's NodeState; null if no leader replies.": "O NodeState do líder; nulo se nenhum líder responde.",
  "Whether a membership change is in joint consensus.": "Se uma mudança de membros está em consenso conjunto.",
  "Whether no majority of the voters' clocks agrees.": "Se não há acordo entre a maioria dos relógios dos votantes.",
  "This node's counters, by their names in `/metrics`.": "Os contadores deste nó, pelos nomes em `/metrics`.",
  "The last applied position, which reads reflect.": "A última posição aplicada, que as leituras refletem.",
  "The node's staleness bound at the time of this response; for other nodes it includes the time since they were queried. Null if unknown.":
    "A defasagem máxima do nó no momento desta resposta; para outros nós, inclui o tempo desde a consulta. Nulo se desconhecida.",
  "When the node's last certificate expires, in seconds since 1970.": "Quando o último certificado do nó expira, em segundos desde 1970.",
  "Addresses that other machines can reach and that don't use TLS.": "Endereços acessíveis a outras máquinas e que não usam TLS.",
  "Addresses that other machines can reach and that have no access control.":
    "Endereços acessíveis a outras máquinas e sem controle de acesso.",
  "The last position that the leader knows the member to have.": "A última posição que o líder sabe que o membro tem.",
  "The number of the leader's log entries that the member lacks.": "O número de entradas do log do líder que faltam ao membro.",
  "The time since the leader's last message from the member.": "O tempo desde a última mensagem que o líder recebeu do membro.",
  "The NodeState that the member itself reports; null if it does not reply.":
    "O NodeState informado pelo próprio membro; nulo se ele não responde.",
  "For how long the member has failed to answer this node's status queries.":
    "Há quanto tempo o membro não responde às consultas de estado deste nó.",
  "For how long this node has had no connection to the member.": "Há quanto tempo este nó está sem conexão com o membro.",
  "How far the member's clock is ahead of the others; negative if behind, and 0 if within a second.":
    "Quanto o relógio do membro está adiantado em relação aos outros; negativo se atrasado, e 0 se a diferença é menor que um segundo.",
  "The buckets' upper bounds. One more bucket has no bound.": "Os limites superiores das faixas. Há mais uma faixa, sem limite.",
  "Updates only these members of an existing record. Without `only`, `title` is required.":
    "Atualiza só estes campos de um registro existente. Sem `only`, `title` é obrigatório.",
  "Updates only these members of an existing record. Without `only`, `name` is required.":
    "Atualiza só estes campos de um registro existente. Sem `only`, `name` é obrigatório.",
  "The write's log position. Pass it as `min_position` of a `session` read to see the write.":
    "A posição da gravação no log. Passe como `min_position` de uma leitura `session` para ver a gravação.",
  "For a sale: its id.": "Para uma venda: o id dela.",
  "Barcodes of packs that contain several units, each written as CODE=UNITS.": "Códigos de barras de embalagens com várias unidades, cada um no formato CÓDIGO=UNIDADES.",
  "The largest stock change that one line may make unless the command sets `really`. 0 means no limit.":
    "A maior alteração de estoque que uma linha pode fazer sem `really`. 0 significa sem limite.",
  "Confirms quantities that exceed the location's `quantityBound`.": "Confirma quantidades acima do `quantityBound` do local.",
  "The delivery address. Omit it for a pickup.": "O endereço de entrega. Omita em caso de retirada.",
  "The attribute values among the results, by attribute name.": "Os valores de atributos entre os resultados, por nome de atributo.",
  "Whether more units are in transit to the location.": "Se há mais unidades a caminho do local.",
  "With `forgiving`, `q` also matches plurals, SKU prefixes and words with one wrong letter.":
    "Com `forgiving`, `q` também encontra plurais, começos de SKU e palavras com uma letra errada.",
  "An attribute that items must have, as `name:value`; may be repeated.":
    "Um atributo que os produtos devem ter, como `nome:valor`; pode ser repetido.",
  "The sort order. Prices are compared within each currency.": "A ordenação. Os preços são comparados dentro de cada moeda.",
  "Whether the response also lists the attribute values of all matching items.":
    "Se a resposta também lista os valores de atributos de todos os produtos encontrados.",
  "The stock levels after the write.": "Os níveis de estoque após a gravação.",
  "Orders": "Pedidos",
  "Orders, receipts and customers' data. Any node answers authenticated callers, or at its staff address. Every answer includes all earlier writes.":
    "Pedidos, recibos e dados de clientes. Qualquer nó responde a usuários autenticados, ou no endereço da equipe. Toda resposta inclui todas as gravações anteriores.",
  "Books an order that was paid elsewhere, such as on a marketplace": "Registra um pedido pago em outro canal, como um marketplace",
  "The order is never refused for lack of stock: missing units open a conflict. The same `source` and `number` are booked only once, and get RESERVATION_EXISTS afterwards.":
    "O pedido nunca é recusado por falta de estoque: as unidades que faltam abrem um conflito. Os mesmos `source` e `number` são registrados uma só vez, e depois recebem RESERVATION_EXISTS.",
  "Sets when unpaid orders expire, and when recipients are erased":
    "Define quando os pedidos não pagos expiram e quando os destinatários são apagados",
  "For admins. Existing orders keep their `payBy`.": "Para administradores. Os pedidos existentes mantêm seu `payBy`.",
  "An order with its prices, payment and recipient": "Um pedido com seus preços, pagamento e destinatário",
  "A store sees the recipient only if the order has a line at one of its locations.":
    "Uma loja só vê o destinatário se o pedido tiver uma linha em um de seus locais.",
  "An order's number, or its reservation's id.": "O número de um pedido, ou o id da reserva dele.",
  "The sale or the order that has a number, with what was paid and refunded":
    "A venda ou o pedido que tem um número, com o que foi pago e reembolsado",
  "A receipt's number, an order's number, or the id of a sale or a reservation.":
    "O número de um recibo ou de um pedido, ou o id de uma venda ou de uma reserva.",
  "When unpaid orders expire, and when recipients are erased":
    "Quando os pedidos não pagos expiram e quando os destinatários são apagados",
  "Erases a customer's name, contact and address from their orders":
    "Apaga o nome, o contato e o endereço de um cliente dos pedidos dele",
  "For admins and managers. The orders and the stock history stay. The request is safe to repeat, and can't be undone.":
    "Para administradores e gerentes. Os pedidos e o histórico do estoque permanecem. A requisição pode ser repetida com segurança, e não pode ser desfeita.",
  "A customer's orders, with their personal data": "Os pedidos de um cliente, com seus dados pessoais",
  "For admins and operators.": "Para administradores e operadores.",
  "With PRICE_CHANGED: the current prices of the lines that differ.": "Com PRICE_CHANGED: os preços atuais das linhas que diferem.",
  "The unit prices that the customer has seen.": "Os preços unitários que o cliente viu.",
  "The total as agreed, for each currency. Absent if the order has no recorded price.":
    "O total combinado, em cada moeda. Ausente se o pedido não tem preço registrado.",
  "The total without the cancelled units.": "O total sem as unidades canceladas.",
  "What is still to be paid.": "O que ainda falta pagar.",
  "Whether the order was cancelled because it wasn't paid by `payBy`.":
    "Se o pedido foi cancelado por não ter sido pago até `payBy`.",
  "Present once the whole order is paid.": "Presente quando todo o pedido está pago.",
  "What stores' tills have taken for the order, after discounts.":
    "O que os caixas das lojas receberam pelo pedido, após os descontos.",
  "Where the order was placed, such as a marketplace's name. It must not contain a colon.":
    "Onde o pedido foi feito, como o nome de um marketplace. Não pode conter dois-pontos.",
  "The `returnId` of the return.": "O `returnId` da devolução.",
  "The minutes after which a new order expires if it isn't paid. With 0, only visitors' orders expire, after 3 days.":
    "Os minutos após os quais um novo pedido expira se não for pago. Com 0, só os pedidos de visitantes expiram, após 3 dias.",
  "The days after which a closed order's recipient is erased. 0 means never.":
    "Os dias após os quais o destinatário de um pedido encerrado é apagado. 0 significa nunca.",
  "The number of one order. Give either `order` or `contact`.": "O número de um pedido. Informe `order` ou `contact`.",
  "An e-mail address or a phone number. Case and a phone number's punctuation are ignored.":
    "Um e-mail ou um telefone. Maiúsculas e a pontuação do telefone são ignoradas.",
  "The location's postal address, on one line.": "O endereço postal do local, em uma linha.",
  "The latitude and the longitude in decimal degrees, such as 38.7223,-9.1393.":
    "A latitude e a longitude em graus decimais, como 38.7223,-9.1393.",
  "The IANA name of the time zone, such as Europe/Lisbon.": "O nome IANA do fuso horário, como Europe/Lisbon.",
  "The weekly opening hours in local time, such as Mo-Fr 09:00-19:00; Sa 10:00-14:00.":
    "O horário de funcionamento semanal, na hora local, como Mo-Fr 09:00-19:00; Sa 10:00-14:00.",
  "The layouts of the store's scale labels, such as 20IIIIIWWWWWC, separated by spaces.":
    "Os formatos das etiquetas de balança da loja, como 20IIIIIWWWWWC, separados por espaços.",
  "The location's tax number, such as a CNPJ, without punctuation.":
    "O número fiscal do local, como o CNPJ, sem pontuação.",
  "The unit of an item that is not sold by the piece, such as kg, l or m. The price is for one whole unit.":
    "A unidade de um produto que não é vendido por peça, como kg, l ou m. O preço é o de uma unidade inteira.",
  "The decimal places of the item's quantities, from 0 to 4. With 3, the quantity 1250 means 1.250.":
    "As casas decimais das quantidades do produto, de 0 a 4. Com 3, a quantidade 1250 significa 1,250.",
  "The percentage by which a hand-over of a measured item may differ from the order.":
    "A porcentagem em que a entrega de um produto vendido por medida pode diferir do pedido.",
  "The identifier that all variants of one product share.":
    "O identificador comum a todas as variações de um produto.",
  "The product's display name, without the variant's options.":
    "O nome de exibição do produto, sem as opções da variação.",
  "The options that distinguish this variant, such as size and colour, in display order.":
    "As opções que distinguem esta variação, como tamanho e cor, na ordem de exibição.",
  "The item's number on the labels of scales. No other item may have the same number.":
    "O número do produto nas etiquetas de balança. Nenhum outro produto pode ter o mesmo número.",

  // Lists.
  "The units on hand that are neither reserved nor unavailable, including allotted ones.":
    "As unidades físicas que não estão reservadas nem indisponíveis, incluindo as da cota da loja.",
  "Null if the location has no agent, and for a past level.":
    "Nulo se o local não tem agente, e para um nível passado.",
  "Null if the location has no agent.":
    "Nulo se o local não tem agente.",
  "The number of lines that are left out because they are at other locations.":
    "O número de linhas omitidas por serem de outros locais.",
  "The time since `knownThrough`, whose sales may still arrive.":
    "O tempo desde `knownThrough`, cujas vendas ainda podem chegar.",
  "Whether the list has a next page, so that the count may be too low.":
    "Se a lista tem outra página, caso em que a contagem pode ser baixa demais.",
  "Items with their total stock": "Itens com o seu estoque total",
  "The stock is added up over the caller's locations. With `sku`, only that item is listed.":
    "O estoque é somado nos locais de quem chama. Com `sku`, só esse item é listado.",
  "Which items to list. The default is `active`.": "Quais itens listar. O padrão é `active`.",
  "Words of a title, the beginning of a SKU, or a barcode.":
    "Palavras de um título, o início de um SKU ou um código de barras.",
  "The prices and attributes that locations override": "Os preços e atributos próprios de cada local",
  "Stock levels, now or at a past moment": "Níveis de estoque, agora ou em um momento passado",
  "Use `sku` for one item at all locations, and `location` for all items at one location.":
    "Use `sku` para um item em todos os locais, e `location` para todos os itens de um local.",
  "Which levels to list. `low` means that some stock is sellable, but at most the level's minimum, or without one, 5 whole units or the safety stock. `at_minimum` means at or below a stored minimum.":
    "Quais níveis listar. `low` significa que há estoque vendável, mas só até o mínimo do nível ou, sem ele, 5 unidades inteiras ou o estoque de segurança. `at_minimum` significa no mínimo definido ou abaixo dele.",
  "With `product`, the variants of a product follow each other, and count once towards `page_size`.":
    "Com `product`, as variantes de um produto vêm em sequência e contam uma só vez para `page_size`.",
  "Cancels the order's units that no invoice announces.":
    "Cancela as unidades do pedido que nenhuma nota anuncia.",
  "The units to buy, in whole packs.":
    "As unidades a comprar, em embalagens inteiras.",
  "The number of a purchase order, or `new`.":
    "O número de um pedido de compra, ou `new`.",
  "The XML file of at most 4 MiB, in base64.":
    "O arquivo XML de no máximo 4 MiB, em base64.",
  "The quantity in one of the units that the invoice counts.":
    "A quantidade em uma das unidades que a nota conta.",
  "Why, in one English sentence.":
    "O motivo, em uma frase em inglês.",
  "The units that were sold in `daysInStock` days with stock.":
    "As unidades vendidas em `daysInStock` dias com estoque.",
  "The units that drafts and unshipped transfers will bring, less those that they will take away.":
    "As unidades que rascunhos e transferências não enviadas vão trazer, menos as que vão levar.",
  "Places the purchase orders that have no state.":
    "Envia os pedidos de compra que não têm estado.",
  "Each line of a measured item counts as one unit.":
    "Cada linha de um item vendido por medida conta como uma unidade.",
  "For one measured item, the quantity in its smallest steps.":
    "Para um único item vendido por medida, a quantidade nos seus menores passos.",
  "An item's total stock at evenly spaced times": "O estoque total de um item em intervalos iguais",
  "The points come in one page, oldest first. An item at many locations gets fewer points.":
    "Os pontos vêm em uma só página, a partir do mais antigo. Um item em muitos locais tem menos pontos.",
  "The first point's time. The default is 30 days before the last.":
    "O horário do primeiro ponto. O padrão é 30 dias antes do último.",
  "The last point's time. The default is now.": "O horário do último ponto. O padrão é agora.",
  "The number of points. The default is 60.": "O número de pontos. O padrão é 60.",
  "Stock movements, newest first, with one row for each level":
    "Movimentos de estoque, a partir do mais recente, com uma linha para cada nível",
  "The quantities are changes, except for `onHandAfter` and `sellableAfter`.":
    "As quantidades são variações, exceto `onHandAfter` e `sellableAfter`.",
  "Only movements of this kind.": "Só os movimentos deste tipo.",
  "Only movements that change the units on hand.": "Só os movimentos que alteram as unidades físicas.",
  "Orders with their recipients": "Pedidos com os seus destinatários",
  "Open orders come oldest first, and closed ones newest first. Only the lines at the selected locations are listed.":
    "Os pedidos abertos começam pelo mais antigo, e os encerrados pelo mais recente. Só as linhas dos locais escolhidos são listadas.",
  "Which documents to list. The default is `open`.": "Quais documentos listar. O padrão é `open`.",
  "Transfers from or to the selected locations, newest first":
    "Transferências de ou para os locais escolhidos, a partir da mais recente",
  "The time zone and the currency of the whole chain": "O fuso horário e a moeda de toda a rede",
  "Sets the time zone or the currency of the whole chain": "Define o fuso horário ou a moeda de toda a rede",
  "For admins. An omitted member keeps its value, and an empty one is removed.":
    "Para administradores. Um membro omitido mantém o seu valor, e um vazio é removido.",
  "The IANA time zone of new locations, and of those that have none.": "O fuso horário IANA dos locais novos e dos que não têm um.",
  "The currency of prices and costs that are imported or typed without one.": "A moeda dos preços e custos importados ou digitados sem uma.",
  "The creator's time zone, which a new location gets if neither `timeZone` nor the settings name one.":
    "O fuso horário de quem cria o local, usado se nem `timeZone` nem as configurações indicarem um.",
  "The uploader's time zone, which new locations get if the file and the settings name none.":
    "O fuso horário de quem envia, usado nos locais novos se nem o arquivo nem as configurações indicarem um.",
  "A transfer is overdue if it is open and has not changed for three days.":
    "Uma transferência está atrasada se está aberta e não muda há três dias.",
  "Locations with their connection and backlog": "Locais com a sua conexão e o seu atraso",
  "Only stores that have not been seen for a minute.": "Só as lojas sem contato há um minuto.",
  "Open conflicts, with the names of their items and locations":
    "Conflitos abertos, com os nomes dos seus itens e locais",
  "What needs attention": "O que precisa de atenção",
  "Each part counts the first page of its list, up to 100 rows, and shows the first five.":
    "Cada parte conta a primeira página da sua lista, até 100 linhas, e mostra as cinco primeiras.",

  "Back office": "Retaguarda",
  "Lists, reports, access and files. Any node answers authenticated callers, or at its staff address. A store sees only its own locations.":
    "Listas, relatórios, acessos e arquivos. Qualquer nó responde a quem se autentica, ou no endereço da equipe. Uma loja vê só os seus locais.",

  // Reordering.

  "Suggested minimums, maximums, transfers and purchases": "Mínimos, máximos, transferências e compras sugeridos",
  "The rows are ordered by item and then by location. A short or empty page need not be the last.":
    "As linhas vêm por item e depois por local. Uma página curta ou vazia pode não ser a última.",
  "Which levels to list: those that need a refill (the default), those whose suggested minimum or maximum differs from the stored one, or all.":
    "Quais níveis listar: os que precisam de reposição (o padrão), aqueles cujo mínimo ou máximo sugerido difere do definido, ou todos.",
  "The intended chance, in percent, that a suggested minimum lasts until the delivery. The default is 95.":
    "A chance desejada, em porcentagem, de que um mínimo sugerido dure até a entrega. O padrão é 95.",
  "The days of demand between a suggested minimum and maximum. The default is 14.":
    "Os dias de demanda entre o mínimo e o máximo sugeridos. O padrão é 14.",

  // Reports.

  "Today's sales by store": "As vendas de hoje por loja",
  "Each store's row is for the current day in its own time zone.": "A linha de cada loja é do dia atual no fuso horário dela.",
  "Sales by day, month, store or product": "Vendas por dia, mês, loja ou produto",
  "A sale counts on the store's own day, and an order when it is shipped or handed over. Products are ranked, so the first rows are the best sellers.":
    "Uma venda conta no dia local da loja, e um pedido quando é enviado ou entregue. Os produtos vêm em ordem, com os mais vendidos primeiro.",
  "What each row sums up. The default is `day`.": "O que cada linha soma. O padrão é `day`.",
  "Ranks products by their net sales in this currency, instead of by units.":
    "Ordena os produtos pelas vendas líquidas nesta moeda, em vez de por unidades.",
  "The value of stock, now or at a past moment":
    "O valor do estoque, agora ou em um momento passado",
  "Stock is valued at its moving average cost. The largest value comes first.":
    "O estoque é avaliado pelo custo médio móvel. O maior valor vem primeiro.",
  "A past log position, a time (RFC 3339), or a day, which means its end at each location.":
    "Uma posição passada do log, um instante (RFC 3339) ou um dia, que significa o fim desse dia em cada local.",
  "Only the stock levels that have uncosted units, with the most units first.":
    "Só os níveis de estoque com unidades sem custo, começando pelos que têm mais.",
  "Cost of sales, margin and shrinkage":
    "Custo das vendas, margem e perdas",
  "Each change of value counts on the day on which the ledger booked it. The largest margin comes first.":
    "Cada mudança de valor conta no dia em que foi lançada. A maior margem vem primeiro.",
  "Only the rows that have shrinkage, with the largest first.":
    "Só as linhas com perdas, começando pela maior.",
  "What each row sums up; a `level` is one product at one store. The default is `store`.":
    "O que cada linha soma; um `level` é um produto em uma loja. O padrão é `store`.",
  "Gives a cost to uncosted stock":
    "Atribui um custo ao estoque sem custo",
  "For admins and managers. The answer has the levels that changed. With `revalue`, units that have a cost get the new one too.":
    "Para administradores e gerentes. A resposta traz os níveis que mudaram. Com `revalue`, as unidades que já têm custo também recebem o novo.",
  "The value on hand and in transit before the period.":
    "O valor em estoque e em trânsito antes do período.",
  "The value on hand and in transit at the period's end.":
    "O valor em estoque e em trânsito no fim do período.",
  "The currency of all amounts. Null until the ledger has a cost.":
    "A moeda de todos os valores. É nula até o primeiro custo ser lançado.",
  "Stock that doesn't sell": "Estoque parado",
  "The stock that has been on hand for `days` days without a sale, with the most units first.":
    "O estoque que está há `days` dias sem nenhuma venda, com as maiores quantidades primeiro.",
  "Time out of stock": "Tempo sem estoque",
  "How long each store had nothing of an item to sell, with the longest time first.":
    "Por quanto tempo cada loja ficou sem um item para vender, com o maior tempo primeiro.",
  "Demand that was refused for lack of stock": "Demanda recusada por falta de estoque",
  "The sales and holds that the cluster refused, with the most missing units first.":
    "As vendas e reservas que o cluster recusou, com as maiores faltas primeiro.",
  "The length of the period in days. The default is 30.": "A duração do período em dias. O padrão é 30.",
  "The period's first day, instead of `days`.": "O primeiro dia do período, em vez de `days`.",
  "The period's last day. The default is today.": "O último dia do período. O padrão é hoje.",
  "Whether a store has yet to report sales that belong in this row.": "Se alguma loja ainda não enviou vendas que pertencem a esta linha.",
  "The value of the sold units before discounts, in minor units.": "O valor das unidades vendidas antes dos descontos, em centavos ou equivalente.",
  "The gross amount less discounts and refunds, which may be negative.": "O valor bruto menos descontos e reembolsos, que pode ser negativo.",
  "The number of receipts and of orders that were shipped or handed over.": "O número de recibos e de pedidos enviados ou entregues.",
  "The units that were sold without a recorded price, which `money` lacks.": "As unidades vendidas sem preço registrado, que faltam em `money`.",
  "The number of rows in the whole report, all of which the CSV file has.": "O número de linhas do relatório inteiro; o arquivo CSV tem todas.",
  "Always 100. Until the node has read its whole journal, it answers NOT_READY, with the percentage as `progress`.":
    "Sempre 100. Até ler todo o diário, o nó responde NOT_READY, com a porcentagem em `progress`.",
  "The start of the history, if the node has dropped older rows.": "O início do histórico, se o nó descartou linhas mais antigas.",
  "With `csv`, the response is a file with all pages.": "Com `csv`, a resposta é um arquivo com todas as páginas.",

  // Writes, access and files.

  "Sets an item's safety stock and backorder limit at a location":
    "Define o estoque de segurança e o limite de encomendas de um item em um local",
  "A member that is omitted keeps its value.": "Um membro omitido mantém o seu valor.",
  "Suppliers, in the order of their creation": "Fornecedores, na ordem em que foram cadastrados",
  "The codes, packs and costs of suppliers' items": "Os códigos, embalagens e custos dos produtos dos fornecedores",
  "Purchase orders, newest first": "Pedidos de compra, dos mais novos aos mais antigos",
  "The invoices that were booked, newest first": "As notas fiscais lançadas, das mais novas às mais antigas",
  "The minimums and maximums of stock levels": "Os estoques mínimos e máximos",
  "An invoice's key.": "A chave de uma nota fiscal.",
  "A supplier's id.": "O id de um fornecedor.",
  "A purchase order's number. It is found in any state.": "O número de um pedido de compra. Ele é encontrado em qualquer situação.",
  "A purchase order's number.": "O número de um pedido de compra.",
  "Creates or edits a supplier and its items": "Cadastra ou altera um fornecedor e seus produtos",
  "Creates a purchase order": "Cria um pedido de compra",
  "It is a draft unless `place` is true. A line without a `cost` takes the supplier's.":
    "É um rascunho, a menos que `place` seja verdadeiro. Uma linha sem `cost` usa o custo do fornecedor.",
  "Edits, places, closes or cancels a purchase order": "Altera, emite, encerra ou cancela um pedido de compra",
  "Only a draft's `lines` can be replaced.": "Só as `lines` de um rascunho podem ser substituídas.",
  "Records a delivery against a purchase order": "Registra uma entrega de um pedido de compra",
  "Without `lines`, everything that is open arrived. `closes` cancels what is still missing.":
    "Sem `lines`, chegou tudo o que estava pendente. `closes` cancela o que ainda falta.",
  "Books a supplier's invoice whose lines are matched to items":
    "Lança uma nota fiscal de fornecedor cujas linhas já estão associadas a produtos",
  "Without `order`, it creates a placed order. It puts nothing on hand.":
    "Sem `order`, cria um pedido já emitido. Não dá entrada no estoque físico.",
  "Sets the minimums and maximums of up to 1,000 stock levels": "Define até 1.000 estoques mínimos e máximos",
  "A `maximum` of 0 removes both.": "Um `maximum` de 0 remove os dois.",
  "Cancels a transfer": "Cancela uma transferência",
  "Goods in transit return to their source.": "A mercadoria em trânsito volta à origem.",
  "Cancels an order, or some of its units": "Cancela um pedido, ou algumas das suas unidades",
  "Without `lines`, everything that is still open is cancelled.": "Sem `lines`, cancela tudo o que ainda está em aberto.",
  "Closes a conflict": "Encerra um conflito",
  "For admins and managers. `APPLY` books the pending units or adopts the store's price. `DISMISS` changes nothing else.":
    "Para administradores e gerentes. `APPLY` lança as unidades pendentes ou adota o preço da loja. `DISMISS` não muda mais nada.",
  "The id of a conflict.": "O id de um conflito.",
  "Applies up to 100 writes, all of them or none": "Aplica até 100 escritas, todas ou nenhuma",
  "Each write has the `path` and the `body` of another route of this group.":
    "Cada escrita tem o `path` e o `body` de outra rota deste grupo.",
  "The caller's name, role and locations, and the tasks that the role allows":
    "O nome, o papel e os locais de quem chama, e as tarefas que o papel permite",
  "The log position that this node has applied": "A posição do log que este nó já aplicou",
  "It is cheap to poll. Reload your data when the position changes.":
    "A consulta é barata. Recarregue os seus dados quando a posição mudar.",
  "The names that have access, with their roles": "Os nomes que têm acesso, com os seus papéis",
  "Grants a role to a name, replacing any role that it had": "Concede um papel a um nome, no lugar do que ele tinha",
  "For admins.": "Para administradores.",
  "Revokes a name's role and tokens, on all nodes": "Revoga o papel e os tokens de um nome, em todos os nós",
  "Who changed what, newest first": "Quem mudou o quê, do mais recente ao mais antigo",
  "For admins and operators. A short or empty page may still have a next page.":
    "Para administradores e operadores. Uma página curta ou vazia ainda pode ter uma próxima.",
  "`access` (the default) lists grants and revocations. `all` lists every change but sales, carts and agents' messages.":
    "`access` (o padrão) lista concessões e revogações. `all` lista todas as mudanças, exceto vendas, carrinhos e mensagens dos agentes.",
  "Only the changes that this caller made.": "Só as mudanças feitas por este usuário.",
  "Only the changes to this name or document.": "Só as mudanças neste nome ou documento.",
  "Reads an NF-e, and matches its lines to items": "Lê uma NF-e e vincula seus itens aos produtos",
  "For admins and managers. Nothing changes. Repeat the request with answers until `ready` is true.":
    "Para administradores e gerentes. Nada muda. Repita a requisição com as respostas até que `ready` seja verdadeiro.",
  "Books an NF-e whose check is ready": "Lança uma NF-e cuja verificação está pronta",
  "For admins and managers. The request is safe to repeat, because an invoice is booked only once.":
    "Para administradores e gerentes. É seguro repetir a requisição, pois uma nota é lançada só uma vez.",
  "The caller's imports, newest first": "As importações de quem chama, da mais recente à mais antiga",
  "An admin sees everybody's imports. Each node has its own.":
    "Um administrador vê as importações de todos. Cada nó tem as suas.",
  "Uploads a CSV file or a workbook, and starts to check it":
    "Envia um arquivo CSV ou uma planilha, e começa a verificá-lo",
  "Nothing changes until the import is run.": "Nada muda até que a importação seja executada.",
  "What the file contains.": "O que o arquivo contém.",
  "An import's phase, progress and report": "A fase, o progresso e o relatório de uma importação",
  "The id of an import.": "O id de uma importação.",
  "Checks a file again, with other options": "Verifica um arquivo de novo, com outras opções",
  "One line of the form `name in the file=column` for each column to match. An empty `column` ignores it.":
    "Uma linha no formato `name in the file=column` para cada coluna a associar. Com `column` vazio, a coluna é ignorada.",
  "The decimal separator, if the file doesn't show it.": "O separador decimal, se o arquivo não o deixar claro.",
  "The currency of prices that have none.": "A moeda dos preços que não têm uma.",
  "The sheet of a workbook.": "A aba de uma planilha.",
  "The location of all lines, for a file that names none.": "O local de todas as linhas, para um arquivo que não indica nenhum.",
  "What the numbers mean in a file with a column for each store.": "O que significam os números de um arquivo com uma coluna por loja.",
  "What the numbers mean in a file with a column for each size.": "O que significam os números de um arquivo com uma coluna por tamanho.",
  "A name that makes this a new import, even if the same file was imported before.":
    "Um nome que faz desta uma nova importação, mesmo que o mesmo arquivo já tenha sido importado.",
  "Continues an earlier import of the same file.": "Continua uma importação anterior do mesmo arquivo.",
  "An empty cell clears its value.": "Uma célula vazia apaga o valor.",
  "Accepts SKUs that look like existing ones that a spreadsheet has changed.":
    "Aceita SKUs parecidos com SKUs existentes que uma planilha alterou.",
  "Imports even if the history is too short to rule out an earlier import.":
    "Importa mesmo que o histórico seja curto demais para descartar uma importação anterior.",
  "Starts or resumes the import of a checked file": "Inicia ou retoma a importação de um arquivo verificado",
  "Each line is applied only once, however often the import is resumed.":
    "Cada linha é aplicada uma só vez, por mais que a importação seja retomada.",
  "The refused rows of a file, to be corrected and uploaded again":
    "As linhas recusadas de um arquivo, para corrigir e enviar de novo",
  "A file's first rows, and how its columns are matched":
    "As primeiras linhas de um arquivo, e como as suas colunas foram associadas",
  "It exists once a check has read the file, even if a required column is missing.":
    "Existe assim que uma verificação lê o arquivo, mesmo que falte uma coluna obrigatória.",
  "The first 200 refused lines of a file, each with its reason":
    "As primeiras 200 linhas recusadas de um arquivo, cada uma com o seu motivo",
  "A CSV file to fill in, with the usual columns and an example row":
    "Um arquivo CSV para preencher, com as colunas usuais e uma linha de exemplo",
  "The kind of file: `items`, `locations`, `offers`, `stock` or `reservations`.":
    "O tipo de arquivo: `items`, `locations`, `offers`, `stock` ou `reservations`.",
  "For a batch: the index of the write that was refused.": "Em um lote: o índice da escrita que foi recusada.",
  "The write is refused unless the record has this version. 0 means that it must not exist yet.":
    "A escrita é recusada se o registro não tiver esta versão. 0 significa que ele ainda não pode existir.",
  "Null if the node has no roles.": "Nulo se o nó não usa papéis.",
  "The locations to which the caller is limited. Null means all.":
    "Os locais a que quem chama está limitado. Nulo significa todos.",
  "Writes need a leader.": "As escritas precisam de um líder.",
  "For the ledger's first grant: what to do next.": "Na primeira concessão de acesso: o que fazer em seguida.",
  "Whether this node enforces roles now.": "Se este nó verifica perfis agora.",
  "For admins. The ledger's first grant turns roles on, so it must be `admin` with a `token`. Shoppers then need the role `channel` for the name `anonymous`.":
    "Para administradores. A primeira concessão ativa os perfis, então deve ser `admin` com um `token`. Os clientes da loja passam a precisar do perfil `channel` para o nome `anonymous`.",
  "Keeps the previous token valid beside the new one. By default, a new token ends the others.":
    "Mantém o token anterior válido junto com o novo. Por padrão, um novo token invalida os outros.",
  "A new token of at least 32 random characters. You make it, so that a retry sends the same one. Only its digest is stored.":
    "Um novo token de pelo menos 32 caracteres aleatórios. Você o cria, para que uma nova tentativa envie o mesmo. Só o seu hash é guardado.",
  "The time of the upload, in seconds since 1970.": "A hora do envio, em segundos desde 1970.",
  "The options of the last check.": "As opções da última verificação.",
  "Why the check or the import stopped.": "Por que a verificação ou a importação parou.",
  "What `estoque import --output json` prints.": "O que `estoque import --output json` imprime.",
  "The prefix of further columns with free names, such as `attribute:`.":
    "O prefixo das colunas adicionais de nome livre, como `attribute:`.",
};
