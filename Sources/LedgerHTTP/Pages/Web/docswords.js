// The words of the API's description.
import { words } from "./words.js";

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
  "The same for programs": "O mesmo para programas",
  "Takes": "Recebe",
  "Gives": "Devolve",
  "Problems": "Problemas",
  "Schemas": "Esquemas",
  "One of": "Um de",
  "list of": "lista de",
  "path": "caminho",
  "query": "consulta",
  "header": "cabeçalho",
  "Every read may say what it must promise: `stale` (a consistent prefix of the log, with its age stated), `bounded` (no older than asked), `session` (includes a position that was seen before) or `linearizable` (everything acknowledged before it). What can't be had is refused with 503 and `Retry-After`, never given in silence. Errors are `application/problem+json` with a stable `type`. Everything that knows GET knows HEAD and OPTIONS.":
    "Toda leitura pode dizer o que deve garantir: `stale` (um prefixo consistente do log, com a idade declarada), `bounded` (não mais antiga que o pedido), `session` (inclui uma posição já vista) ou `linearizable` (tudo o que foi confirmado antes dela). O que não pode ser garantido é recusado com 503 e `Retry-After`, nunca entregue em silêncio. Os erros são `application/problem+json` com um `type` estável. Tudo o que aceita GET aceita HEAD e OPTIONS.",
  "Digital channel": "Canal digital",
  "What customers see, from any node, with its age stated.": "O que os clientes veem, de qualquer nó, com a idade declarada.",
  "Carts": "Carrinhos",
  "Holds of customers, written to the log through any node.": "Reservas de clientes, gravadas no log por qualquer nó.",
  "Shops": "Lojas",
  "What a store's till writes, at any node: for those who are known, or at the address for staff.":
    "O que o caixa de uma loja grava, em qualquer nó: para quem é identificado, ou no endereço da equipe.",
  "Staff": "Equipe",
  "Exact numbers, documents and the past.": "Números exatos, documentos e o histórico.",
  "Operations": "Operações",
  "The node's health, its cluster and this description.": "A saúde do nó, seu cluster e esta descrição.",
  "Pages": "Páginas",
  "What people look at; everything that it shows is read from here.": "O que as pessoas veem; tudo o que aparece é lido daqui.",
  "What can be sold of up to 100 items": "O que pode ser vendido de até 100 produtos",
  "Over all locations that sell online together, or at one of them. An unknown or archived SKU is an entry with status UNKNOWN_ITEM, not a failed request. The price is the one that holds at the location asked for.":
    "Somando todos os locais que vendem online, ou em um deles. Um SKU desconhecido ou arquivado é uma entrada com status UNKNOWN_ITEM, não uma falha. O preço é o que vale no local consultado.",
  "An item; may be repeated.": "Um produto; pode ser repetido.",
  "A location.": "Um local.",
  "What the answer promises; `stale` when it is left out.": "O que a resposta garante; `stale` se omitido.",
  "With `bounded`: the greatest age, in ms or with a unit, at most 24 h.":
    "Com `bounded`: a idade máxima, em ms ou com unidade, até 24 h.",
  "With `session`: a position of the log that the answer must include.":
    "Com `session`: uma posição do log que a resposta deve incluir.",
  "The same for up to 1,000 items": "O mesmo para até 1.000 produtos",
  "For lists that are too long for a URL. The answer is not for caches.":
    "Para listas longas demais para uma URL. A resposta não vai para caches.",
  "One item of the catalogue": "Um produto do catálogo",
  "Archived items are found too, and say so in their state.": "Produtos arquivados também são encontrados, e seu estado diz isso.",
  "An item.": "Um produto.",
  "Where an item can be picked up": "Onde um produto pode ser retirado",
  "The locations that sell online and have the item, or had it once, in the order of their ids. What is kept back as safety stock is not offered.":
    "Os locais que vendem online e têm ou já tiveram o produto, na ordem dos ids. O estoque de segurança não é oferecido.",
  "Entries in a page; 100 when it is left out.": "Entradas por página; 100 se omitido.",
  "The `nextPageToken` of the page before. All else must be asked as it was then.":
    "O `nextPageToken` da página anterior. O resto da consulta deve ser igual.",
  "The catalogue, searched by title or SKU": "O catálogo, com busca por título ou SKU",
  "All words of `q` must stand in the title, the last one perhaps only as the beginning of a word; case and accents don't matter. Archived items are left out.":
    "Todas as palavras de `q` devem estar no título; da última basta o começo. Maiúsculas e acentos não importam. Produtos arquivados ficam de fora.",
  "Words of the title.": "Palavras do título.",
  "What the SKU begins with.": "O começo do SKU.",
  "All stores and warehouses": "Todas as lojas e depósitos",
  "In the order of their creation, the closed ones too.": "Na ordem de criação, inclusive os fechados.",
  "One store or warehouse": "Uma loja ou um depósito",
  "What changes, as a stream of server-sent events": "O que muda, como fluxo de server-sent events",
  "Events are `availability`, `price`, `item` and `location`; the data of each is the present state of what it is about, with `position` and `prev`. `prev` is the position of the event before, so that nothing can be missing unnoticed. An `id` is a position, valid on every node: come back with it, anywhere. Without a cursor the state of each SKU and location that is named comes first. A stream gets a `bookmark` each second, with the age; `reset` asks to begin anew, without a cursor.":
    "Os eventos são `availability`, `price`, `item` e `location`; cada um traz o estado atual do seu assunto, com `position` e `prev`. `prev` é a posição do evento anterior, para que nada falte sem ser notado. Um `id` é uma posição, válida em todos os nós: volte com ela a qualquer um. Sem cursor, vem primeiro o estado de cada SKU e local indicado. Um fluxo recebe um `bookmark` por segundo, com a idade; `reset` pede para recomeçar sem cursor.",
  "A location; may be repeated.": "Um local; pode ser repetido.",
  "`latest`: of each key the last change, after its present state; `log`: each change in order.":
    "`latest`: a última mudança de cada chave, após seu estado atual; `log`: cada mudança, em ordem.",
  "Everything up to this position is known; a `Last-Event-ID` header wins over it.":
    "Tudo até esta posição é conhecido; o cabeçalho `Last-Event-ID` tem precedência.",
  "The same events as one answer, which waits for the first": "Os mesmos eventos em uma resposta, que espera pelo primeiro",
  "Ask again with `next` as `after`.": "Pergunte de novo com `next` como `after`.",
  "How long to wait for a change, at most 60 s; 20 s when it is left out.":
    "Quanto esperar por uma mudança, até 60 s; 20 s se omitido.",
  "Takes a hold on all lines, or on none": "Reserva todas as linhas, ou nenhuma",
  "A line without a location is placed where the ledger finds it. A location that does not sell online has nothing for carts (INSUFFICIENT_STOCK with 0 `available`), as its availability says. With `replaces`, that hold of the same cart is given back in the same step. The same `requestId` has the same answer, so that a request without one is sent again. There are no accounts: a hold belongs to whoever knows the `cart`, a random secret, of which the ledger has a digest only. Pages of other origins may not ask. A node may limit what callers without a name hold (TOO_MANY_HOLDS).":
    "Uma linha sem local é reservada onde houver estoque. Um local que não vende online não tem nada para carrinhos (INSUFFICIENT_STOCK com `available` 0), como diz sua disponibilidade. Com `replaces`, essa reserva do mesmo carrinho é liberada no mesmo passo. O mesmo `requestId` tem a mesma resposta: uma requisição sem resposta pode ser reenviada. Não há contas: a reserva é de quem conhece o `cart`, um segredo aleatório do qual o livro só guarda um hash. Páginas de outras origens não podem pedir. Um nó pode limitar as reservas de anônimos (TOO_MANY_HOLDS).",
  "Extends, confirms or gives back a hold": "Prorroga, confirma ou libera uma reserva",
  "The path ends in `:extend` (which takes `ttlMs`), `:confirm` (which takes `order` or `recipient`, and takes what has expired again if it is still there) or `:release`.":
    "O caminho termina em `:extend` (com `ttlMs`), `:confirm` (com `order` ou `recipient`; retoma o que venceu, se ainda houver) ou `:release`.",
  "The id of a reservation, a UUID, with what is to become of it behind a colon.":
    "O id de uma reserva, um UUID, com a ação após dois-pontos.",
  "The node, its leader, the members, and the node's counters": "O nó, seu líder, os membros e os contadores do nó",
  "Each member tells its own state; it is asked at most twice a second, however many look, and one that does not answer in time is said to be silent.":
    "Cada membro informa seu estado; é consultado no máximo duas vezes por segundo, não importa quantos olhem, e quem não responde a tempo consta como calado.",
  "The node's last hour, a point a second": "A última hora do nó, um ponto por segundo",
  "It is kept in memory, so it begins anew with each start.": "Fica na memória, e por isso recomeça a cada reinício.",
  "Signs a browser in by a token, or out again": "Abre a sessão de um navegador com um token, ou a encerra",
  "Where nodes are started with `--access roles`, who asks is known by `Authorization: Bearer`, by a certificate, or by the cookie that this sets. Scripts can't read it.":
    "Em nós iniciados com `--access roles`, quem pede é identificado por `Authorization: Bearer`, por certificado ou pelo cookie definido aqui. Scripts não conseguem lê-lo.",
  "The storefront": "A vitrine",
  "So are `/item/{sku}`, `/order/{reservation}` and `/cart`; `/ops` is the operations page.":
    "Assim como `/item/{sku}`, `/order/{reservation}` e `/cart`; `/ops` é a página de operações.",
  "What the pages are made of": "Os arquivos das páginas",
  "The name of a file.": "O nome de um arquivo.",
  "Sells from the shelf, all lines or none": "Vende da prateleira, todas as linhas ou nenhuma",
  "With `sale`, which stands on the receipt, goods can come back later. What things were sold for isn't kept.":
    "Com `sale`, que consta no recibo, a mercadoria pode ser devolvida depois. O valor da venda não é guardado.",
  "Names the request, such as a UUID: sent again under the same name it is done once, and answered the same.":
    "Identifica a requisição, por exemplo um UUID: reenviada com o mesmo nome, é feita uma só vez e tem a mesma resposta.",
  "Takes in a delivery": "Recebe uma entrega",
  "Takes back what was sold, or handed over for a reservation": "Aceita de volta o que foi vendido, ou entregue por uma reserva",
  "Names either the `sale` or the `reservation`. `soldAt` is where a line was sold, if elsewhere.":
    "Indica `sale` ou `reservation`. `soldAt` é onde a linha foi vendida, se em outro local.",
  "Corrects stock by what was counted": "Corrige o estoque pela contagem",
  "`book` is what was shown as on hand when counting began: what was sold meanwhile stays sold.":
    "`book` é o estoque mostrado no início da contagem: o que foi vendido nesse meio-tempo continua vendido.",
  "Keeps goods that can't be sold apart": "Separa mercadoria que não pode ser vendida",
  "They stay on hand until they are written off.": "Ela continua no estoque até a baixa.",
  "Writes off what was kept apart": "Dá baixa no que foi separado",
  "Corrects stock by a difference, up or down": "Ajusta o estoque por uma diferença, para mais ou para menos",
  "It needs a `reason`.": "Exige `reason`.",
  "Sets what an item costs at a location": "Define o preço de um produto em um local",
  "With null the item's own price holds there again.": "Com null, volta a valer ali o preço do produto.",
  "Hands over what was reserved": "Entrega o que foi reservado",
  "Without `lines` everything that is open, wherever it is; `location` goes with `lines`.":
    "Sem `lines`, tudo o que está em aberto, onde estiver; `location` acompanha `lines`.",
  "The id of a reservation.": "O id de uma reserva.",
  "Plans to move goods to another location": "Planeja uma transferência para outro local",
  "Nothing moves before it is shipped.": "Nada se move antes do envio.",
  "Sends goods of a transfer on their way": "Envia a mercadoria de uma transferência",
  "Without `lines` everything that wasn't shipped yet.": "Sem `lines`, tudo o que ainda não foi enviado.",
  "The id of a transfer.": "O id de uma transferência.",
  "Takes in goods of a transfer": "Recebe a mercadoria de uma transferência",
  "Without `lines` everything on its way arrived, fit to be sold.": "Sem `lines`, tudo o que estava a caminho chegou em bom estado.",
  "Creates an item, or replaces all of it": "Cria um produto, ou o substitui por inteiro",
  "For admins. What is left out is empty then, but for barcodes and image, and the item ACTIVE. See `only`.":
    "Para administradores. O que é omitido fica vazio, exceto códigos de barras e imagem, e o produto fica ACTIVE. Veja `only`.",
  "Creates a location, or replaces all of it": "Cria um local, ou o substitui por inteiro",
  "For admins. Unless it says otherwise it is a STORE that is ACTIVE and sells online, of priority 100.":
    "Para administradores. Por padrão é STORE, ACTIVE, vende online e tem prioridade 100.",
  "The exact stock of an item at a location": "O estoque exato de um produto em um local",
  "Every bucket; all zeros where the item never had stock. With `as_of`, the stock after a position of the log or at a time, from the journal; `consistency` doesn't go with that.":
    "Todos os saldos; zeros onde o produto nunca teve estoque. Com `as_of`, o estoque após uma posição do log ou em um instante, pelo diário; não combina com `consistency`.",
  "A position, or a time (RFC 3339).": "Uma posição ou um instante (RFC 3339).",
  "What is different about an item at a location": "O que um produto tem de diferente em um local",
  "Not found where nothing is.": "Não encontrado onde nada difere.",
  "The journal: what happened, when, by whom and why": "O diário: o que aconteceu, quando, por quem e por quê",
  "Asked by item, location or both, or by one of reservation, document, request, sale and transfer; without any of them, everything. Refused requests are told too.":
    "Por produto, local ou ambos, ou por reserva, documento, requisição, venda ou transferência; sem nenhum deles, tudo. Requisições recusadas também aparecem.",
  "The reference of a document.": "A referência de um documento.",
  "The id of a request.": "O id de uma requisição.",
  "The id of a sale.": "O id de uma venda.",
  "Not before this time (RFC 3339).": "A partir deste instante (RFC 3339).",
  "Before this time (RFC 3339).": "Antes deste instante (RFC 3339).",
  "`newest_first` when it is left out.": "`newest_first` se omitido.",
  "A reservation with its lines": "Uma reserva com suas linhas",
  "A transfer between locations": "Uma transferência entre locais",
  "A sale, and what came back of it": "Uma venda e suas devoluções",
  "The stores that have an agent, and how much of each is known": "As lojas que têm agente, e quanto se sabe de cada uma",
  "A store's agent sells while it is cut off, and tells afterwards.": "O agente de uma loja vende sem conexão e informa depois.",
  "The agent of one store": "O agente de uma loja",
  "What late facts left for people to look at": "O que fatos tardios deixaram para alguém conferir",
  "Of all stores, or with `location` of one. Who decides does so by gRPC.":
    "De todas as lojas ou, com `location`, de uma. As decisões são tomadas por gRPC.",
  "Whether the process serves": "Se o processo atende",
  "Answered even when the node has all the connections that it serves.": "Respondido mesmo com o nó no limite de conexões.",
  "Whether the node can read": "Se o nó pode ler",
  "It has loaded its own state.": "Ele carregou seu estado.",
  "Whether the node can have something written": "Se o nó pode encaminhar gravações",
  "A leader is known, and this node refuses no writes.": "Há um líder conhecido, e este nó não recusa gravações.",
  "Counters and gauges for Prometheus": "Contadores e medidores para o Prometheus",
  "This description": "Esta descrição",
  "This description for people": "Esta descrição para pessoas",
  "How that looks": "A folha de estilo dela",
  "1 to 64 printable ASCII characters without spaces.": "De 1 a 64 caracteres ASCII imprimíveis, sem espaços.",
  "1 to 64 bytes of letters, digits and signs, with single spaces inside.":
    "De 1 a 64 bytes de letras, dígitos e sinais, com espaços simples no meio.",
  "Units; signed where facts may overtake.": "Unidades; com sinal onde fatos podem chegar fora de ordem.",
  "Rises with each change of what is told here; 0 for what isn't there.":
    "Sobe a cada mudança do que consta aqui; 0 para o que não existe.",
  "The log's time in UTC, to the microsecond.": "A hora do log em UTC, em microssegundos.",
  "Null for what has no price.": "Null para o que não tem preço.",
  "Minor units, such as cents.": "Na menor unidade, como centavos.",
  "ISO 4217.": "ISO 4217.",
  "Asks for the next page; null behind the last.": "Pede a próxima página; null após a última.",
  "The parameter that is wrong.": "O parâmetro que está errado.",
  "With STALE: the age that the node could have given.": "Com STALE: a idade que o nó poderia oferecer.",
  "With SESSION_AHEAD: how far the node is.": "Com SESSION_AHEAD: até onde o nó chegou.",
  "Every field that is wrong.": "Todos os campos errados.",
  "With INSUFFICIENT_STOCK: the lines that can't be had.": "Com INSUFFICIENT_STOCK: as linhas em falta.",
  "With RESERVATION_CLOSED: what has become of it.": "Com RESERVATION_CLOSED: o que aconteceu com ela.",
  "With HOLD_QUOTA_EXCEEDED.": "Com HOLD_QUOTA_EXCEEDED.",
  "Units that can be sold, as far as customers are told.": "Unidades à venda, até o limite mostrado aos clientes.",
  "There may be more than `available`.": "Pode haver mais que `available`.",
  "What people call it.": "Como as pessoas o chamam.",
  "Named properties.": "Propriedades com nome.",
  "Where no offer says otherwise.": "Onde nenhuma oferta diz outra coisa.",
  "Instead of the item's own.": "Em vez do preço do próprio item.",
  "Over the item's own.": "Valem sobre as do próprio item.",
  "ARCHIVED: no longer sold.": "ARCHIVED: fora de linha.",
  "Each finds this item and no other.": "Cada um encontra este produto e nenhum outro.",
  "The address of its picture.": "O endereço da imagem.",
  "STORE unless it is said.": "STORE por padrão.",
  "Lower is tried first when an order is placed.": "O menor é tentado primeiro ao alocar um pedido.",
  "Whether the digital channel may sell its stock.": "Se o canal digital pode vender seu estoque.",
  "DRAINING takes no goods or holds.": "DRAINING não aceita mercadoria nem reservas.",
  "By the ledger's time; a store that sells cut off is silent.": "Pela hora do livro; uma loja que vende sem conexão fica calada.",
  "The cursor behind these, for `after`.": "O cursor após estes, para `after`.",
  "An Availability (at a location with `location`), a price, an Item or a Location, with `position` and `prev`.":
    "Uma Availability (em um local, com `location`), um preço, um Item ou uma Location, com `position` e `prev`.",
  "Of a part of a batch: which one it was.": "De uma parte de um lote: qual delas.",
  "Raised when rights are revoked or another agent takes over.": "Sobe quando direitos são revogados ou outro agente assume.",
  "The last fact that was taken in; 0: none yet.": "O último fato recebido; 0: nenhum ainda.",
  "Since then, by the ledger's time.": "Desde então, pela hora do livro.",
  "Everything that happened at the store until then is known.": "Tudo o que aconteceu na loja até então é conhecido.",
  "Since then, by the ledger's time; null: it never told all.": "Desde então, pela hora do livro; null: nunca informou tudo.",
  "Facts taken in.": "Fatos recebidos.",
  "Conflicts that are open; 1,000: that many or more.": "Conflitos abertos; 1.000: esse número ou mais.",
  "Facts that are put aside; 1,000: that many or more.": "Fatos postos de lado; 1.000: esse número ou mais.",
  "Percent of what is on hand that is never allotted.": "Percentual do estoque que nunca é alocado.",
  "Whether holds are released when a late fact has taken what they promised.":
    "Se reservas são liberadas quando um fato tardio levou o que prometiam.",
  "Names it where it is decided.": "Identifica-o na hora de decidir.",
  "Which fact of which store; null for no fact.": "Qual fato de qual loja; null se nenhum.",
  "In lower case.": "Em minúsculas.",
  "Random, and told to nobody: it is the right to change the cart's holds.":
    "Aleatório e secreto: é o direito de alterar as reservas do carrinho.",
  "How long from now, in ms; ten minutes when it is left out.": "Por quanto tempo a partir de agora, em ms; dez minutos se omitido.",
  "The same request was answered before.": "A mesma requisição já foi respondida.",
  "Empty to sign out.": "Vazio para sair.",
  "The cluster's identity.": "A identidade do cluster.",
  "A NodeState; null when none answers.": "Um NodeState; null se nenhum responde.",
  "Two majorities decide together.": "Duas maiorias decidem juntas.",
  "No majority of the voters' clocks agrees.": "Não há maioria entre os relógios dos votantes.",
  "The node's own, by their names in `/metrics`.": "Os do próprio nó, pelos nomes em `/metrics`.",
  "What is applied, and shown to readers.": "O que está aplicado e visível aos leitores.",
  "An upper bound on the age of what it shows, when this answer is written; of other nodes the time since they were asked is in it. Null when unknown.":
    "Um limite para a idade do que ele mostra, no momento desta resposta; para outros nós, inclui o tempo desde a consulta. Null se desconhecido.",
  "When the node has no valid certificate any more, since 1970.": "Quando o nó deixa de ter certificado válido, desde 1970.",
  "Addresses open to other machines where everything passes in the clear.":
    "Endereços abertos a outras máquinas em que tudo passa sem cifra.",
  "Those where whoever comes may do everything.": "Aqueles em que qualquer um pode fazer tudo.",
  "What the leader knows that it has.": "O que o líder sabe que ele tem.",
  "Entries of the leader's log that it lacks.": "Entradas do log do líder que lhe faltam.",
  "So long the leader has heard nothing of it.": "Há quanto tempo o líder não tem notícia dele.",
  "A NodeState, told by the member itself; null when it does not answer.":
    "Um NodeState informado pelo próprio membro; null se ele não responde.",
  "So long this node has asked it in vain.": "Há quanto tempo este nó o consulta em vão.",
  "So long this node has had no connection to it.": "Há quanto tempo este nó está sem conexão com ele.",
  "Ahead of the others' clocks, below 0 behind; 0 within a second.":
    "Adiantamento em relação aos outros relógios, negativo se atrasado; 0 até um segundo.",
  "Upper bounds; a last bucket without one follows.": "Limites superiores; segue-se uma última faixa sem limite.",
  "Replaces just these, of one that exists. Without it `title` is required.":
    "Substitui só estes, de um que já existe. Sem isso, `title` é obrigatório.",
  "Replaces just these, of one that exists. Without it `name` is required.":
    "Substitui só estes, de um que já existe. Sem isso, `name` é obrigatório.",
  "A `session` read with it as `min_position` includes the write.":
    "Uma leitura `session` com ela como `min_position` inclui a gravação.",
  "Of a sale: its name.": "De uma venda: seu nome.",
  "Barcodes that mean several units, each as CODE=UNITS.":
    "Códigos de barras que valem várias unidades, cada um como CÓDIGO=UNIDADES.",
  "A line that changes stock by more must say `really`; 0: no bound.":
    "Uma linha que altere o estoque em mais que isso exige `really`; 0: sem limite.",
  "Also beyond the location's `quantityBound`.": "Mesmo acima do `quantityBound` do local.",
  "Left out when it is picked up.": "Omitido em caso de retirada.",
  "The values of attributes, by their names.": "Os valores dos atributos, por nome.",
  "More is on its way there.": "Há mais a caminho.",
  "`forgiving`: `q` finds plurals, beginnings of SKUs and words that are a letter off too.":
    "`forgiving`: `q` também encontra plurais, começos de SKU e palavras com uma letra errada.",
  "`name:value`, which an item must have; may be repeated.": "`nome:valor` que o produto deve ter; pode ser repetido.",
  "The order; prices are compared within each currency.": "A ordem; os preços são comparados dentro de cada moeda.",
  "Whether the answer lists the attributes to choose from among all that is found.":
    "Se a resposta lista os atributos disponíveis em tudo o que foi encontrado.",
  "Minor units.": "Na menor unidade.",
  "The stock that it left.": "O estoque que restou.",
};
