// Holds two units of an item, asks again without holding more, and follows what changes.
//
//     node stock.mjs http://HOST:PORT[,http://HOST:PORT…] SKU LOCATION
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'

const [addresses, sku, location] = process.argv.slice(2)
// The first is asked until it fails: taking them in turn would wait for a lost one again and again.
const nodes = addresses.split(',')

function fail(reason) {
  console.error(reason)
  process.exit(1)
}

/** What `use` makes of an answer, from whichever node gives one that waiting won't change. */
async function ask(path, options, use) {
  for (;;) {
    // A node whose machine is gone says nothing at all. One that is there waits 2 s for a leader, and its streams speak each second.
    const call = new AbortController()
    const silence = setTimeout(() => call.abort(), 3_000)
    try {
      const answer = await fetch(nodes[0] + path, { ...options, signal: call.signal })
      if (answer.ok) return await use(answer, () => silence.refresh())
      // After these it was perhaps done, perhaps not. The same requestId makes it safe to ask again.
      if (![429, 502, 503, 504].includes(answer.status)) fail(await answer.text())
    } catch (error) {
      console.error(`${nodes[0]}: ${error.cause ?? error}`)
    } finally {
      clearTimeout(silence)
      call.abort()
    }
    nodes.push(nodes.shift())
    await sleep(100)
  }
}

function post(path, body) {
  const headers = { 'content-type': 'application/json' }
  return ask(path, { method: 'POST', headers, body: JSON.stringify(body) }, answer => answer.json())
}

/** Shows what changed behind one position, up to another. Positions are the same on every node. */
async function follow(position, until) {
  const headers = { 'last-event-id': position }
  const path = `/v1/changes?${new URLSearchParams({ sku, location, mode: 'log' })}`
  await ask(path, { headers }, async (answer, heard) => {
    let rest = ''
    for await (const text of answer.body.pipeThrough(new TextDecoderStream())) {
      heard()
      const events = (rest + text).split('\n\n')
      rest = events.pop()
      for (const lines of events) {
        const { event, id, data } = Object.fromEntries(lines.split('\n').map(line => line.split(/: ?(.*)/)))
        if (event === 'reset') fail(`too much has changed since: read the stock anew, ${data}`)
        if (event === 'availability') console.log(data)
        if (id) headers['last-event-id'] = Number(id)
        if (event === 'bookmark' && (JSON.parse(data).stalenessMs ?? Infinity) > 5_000) throw new Error('it is cut off')
      }
      if (headers['last-event-id'] >= until) return
    }
    throw new Error('the stream has ended')
  })
  return headers['last-event-id']
}

const cart = randomUUID()
const hold = { requestId: randomUUID(), cart, lines: [{ sku, location, quantity: 2 }] }
const held = await post('/v1/holds', hold)
console.log('held:', held.position)
// As if that answer had been lost on its way.
const again = await post('/v1/holds', hold)
console.log('asked again:', again.position, 'replayed:', again.replayed)
const seen = await follow(held.position - 1, held.position)

const path = `/v1/holds/${held.hold.reservation}:release`
const released = await post(path, { requestId: randomUUID(), cart })
// Nobody followed meanwhile, and nothing is missed.
await follow(seen, released.position)
