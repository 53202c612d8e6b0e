import { hash } from 'node:crypto'
import type { z } from 'zod'
import { apiTasks } from '#shared/api/api-keys'
import { apiErrors } from '#shared/api/http/errors'
import { type ApiOperation, apiOperations } from '#shared/api/http/index'
import { exampleScript } from './example'

const style = `
  :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }
  body { max-width: 70rem; margin: 2rem auto; padding: 0 1rem }
  h2 { margin-top: 2.5rem }
  pre { padding: 1rem; overflow-x: auto; border-radius: 0.5rem; background: #8882 }
  code { font: 0.875rem/1.5 ui-monospace, monospace }
  table { width: 100%; border-collapse: collapse }
  th, td { padding: 0.3rem 1rem 0.3rem 0; border-top: 1px solid #8885; text-align: left; vertical-align: top }
  td + td code { white-space: nowrap }
  li { margin-block: 0.4rem }`

/** The page has no script, and only its own style. */
export const pagePolicy = `default-src 'none'; style-src 'sha256-${hash('sha256', style, 'base64')}'; frame-ancestors 'none'`

const escaped = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
const code = (text: string) => `<code>${escaped(text)}</code>`

const table = (headings: string[], rows: string[][]) => `<table>
<tr>${headings.map(heading => `<th>${heading}</th>`).join('')}</tr>
${rows.map(row => `<tr>${row.map(cell => `<td>${cell}</td>`).join('')}</tr>`).join('\n')}
</table>`

/** The fields of a call's query or body. Those that may be left out end in `?`. */
function fieldsOf({ procedure, path }: ApiOperation): string[] {
  const { shape } = procedure['~orpc'].inputSchema as z.ZodObject
  return Object.entries(shape)
    .filter(([name]) => !path.includes(`{${name}}`))
    .map(([name, field]) => (field.safeParse(undefined).success ? `${name}?` : name))
}

const calls = (operations: ApiOperation[]) =>
  table(
    ['Call', 'What it does', 'Fields', 'Key'],
    operations.map(operation => {
      const { method, path, summary, tasks } = operation
      return [
        code(`${method} ${path}`),
        escaped(summary),
        fieldsOf(operation).map(code).join(' '),
        tasks.length === apiTasks.length ? 'any' : tasks.map(code).join(' '),
      ]
    }),
  )

/** The page that explains the API. @param address where its reader has reached the API, such as `http://…/api/v1` */
export const apiPage = (address: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>The box office’s API</title>
<style>${style}</style>
<main>
<h1>The box office’s API</h1>
<p>Programs sell here by the same rules as the counter. Every call is under ${code(address)}, and
<a href="${address}/openapi.json">openapi.json</a> describes each field, and lists each call’s error codes.</p>
<p>${
  address.startsWith('https:')
    ? 'This connection is encrypted.'
    : '<strong>This connection is not encrypted.</strong> Whoever can listen to the network between you and this till can read keys, passwords, names and tickets.'
}</p>

<h2>Sell your first ticket</h2>
<ol>
<li>Ask an admin for a key with the task <em>Sell</em> (<em>Admin → Other programs</em>).</li>
<li>Save this script as ${code('sell.mjs')}.</li>
<li>With Node.js 20 or newer, run ${code('node sell.mjs YOUR-KEY')}. It makes a real sale, and voids it again.</li>
</ol>
<pre id="example">${code(exampleScript(address))}</pre>

<h2>Rules</h2>
<ul>
<li><strong>Key.</strong> Send ${code('Authorization: Bearer KEY')}. A key for reading events or sales also works as
${code('?key=KEY')}, for calendars, spreadsheets and web pages.</li>
<li><strong>Exactly once.</strong> Every call but GET needs an ${code('Idempotency-Key')}. Without an answer, or after a
status of 500 or more, repeat the call with the same one, at any till. For a day you get the first answer again, even a refusal,
with the header ${code('Idempotent-Replayed')}. So a corrected call needs a new one.</li>
<li><strong>Money</strong> is a whole number of the currency’s smallest unit. Your program takes the money and reports it;
there is no cash. If the order is refused, or you void it, your program gives the money back. For free tickets, report a card
payment of 0.</li>
<li><strong>Holds</strong> take all places or none. For a certain seat, give ${code('areaId')} and ${code('slot')} from the plan
instead of ${code('count')}. ${code('SEAT_TAKEN')} lists those that clash in ${code('details.taken')}. A hold ends at its
${code('until')}, and you can change and extend it before. A key may keep only its share of an event unpaid.</li>
<li><strong>Reservations.</strong> An order without ${code('payments')} is reserved for ${code('reserveMinutes')}. Pay its
${code('dueMinor')} later, or let the customer pay at the counter. This is also how you learn the sum with ${code('vouchers')}.</li>
<li><strong>Times</strong> in answers are UTC. You may send any offset; in a query, write ${code('+')} as ${code('%2B')}.</li>
<li><strong>Prices.</strong> Advertise an event’s ${code('fromMinor')}. A price with ${code('needsProof')} is only for those who
are eligible, such as a child or a carer: say so in your shop, or leave it out.</li>
<li><strong>Guests.</strong> Give an order ${code('guest: { name, email }')}, also for a guest who has bought before. Then
${code('POST /orders/ORDER/mail')} has the house send the tickets.</li>
<li><strong>Refunds.</strong> Ask ${code('GET /orders/changes?after=POSITION')} every minute. For each of an order’s ${code('refunds')} that is
${code('due')} and ${code('isYours')}, first call ${code('POST /orders/ORDER/refunds')}, and send the money only if that succeeds.
The counter may have paid it.</li>
<li><strong>No supervisor.</strong> Comps, other refunds and late voids stay with the box office.</li>
<li><strong>Limit.</strong> ${code('RateLimit-Remaining')} says how many calls are left for ${code('RateLimit-Reset')} seconds.</li>
<li>Answers may get more fields. Ignore those that you do not know.</li>
</ul>

<h2>Follow an event</h2>
<p>A WebSocket first gets the availability, then each change. Keep the last ${code('position')}. After a break, connect with
${code('&after=POSITION')}: you get what you missed, or the availability again. A client that does not read is dropped,
and the close code 4401 says that the key is revoked.</p>
<p>Here the key stands in the address, so it must be one for <em>Read events</em>. Any other goes into the header. Without a
WebSocket, call ${code('GET /events/EVENT/changes?after=POSITION')} again and again: it waits for the next change.</p>
<pre>${code(`const socket = new WebSocket('${address.replace('http', 'ws')}/events/EVENT/changes?key=KEY')
socket.onmessage = ({ data }) => console.log(JSON.parse(data))
// { type: 'availability', position, left, areas: [{ areaId, notFree: 'BQ==' }] }
// { type: 'change', position, left, areas: [{ areaId, notFree: [7, 8], free: [2] }], isEdited }

// The availability has one bit for each place that is not free: 'BQ==' is slots 0 and 2.
const bits = atob(area.notFree)
const isFree = slot => !((bits.charCodeAt(slot >> 3) >> (slot & 7)) & 1)`)}</pre>

<h2>Feeds</h2>
<p>Give these addresses to a calendar, a web site or a spreadsheet. The last one needs a key for <em>Read sales</em>.</p>
<pre>${code(['events.ics?key=KEY', 'events.jsonld?key=KEY', 'sales.csv?key=KEY&by=order'].map(feed => `${address}/feeds/${feed}`).join('\n'))}</pre>
<p>In the sales by event, ${code('starts')} is UTC, and ${code('sold')} is the share of the places that are sold, from 0 to 1.
${code('startsLocal')} and ${code('soldPercent')} say the same on the house’s clock and in per cent.</p>

<h2>Calls</h2>
<p>The fields of a GET go into the query, all others into a JSON body. Those with ${code('?')} may be left out.</p>
${calls(apiOperations.filter(({ name, servedBy }) => name === servedBy))}

<h2>Errors</h2>
<p>Every error is ${code('{ code, message, next, details }')}: what happened, and what to do. Beside the counter’s refusals,
such as ${code('SOLD_OUT')}, ${code('HOLD_EXPIRED')} or ${code('PAYMENT_WRONG')}, there are these:</p>
${table(
  ['Code', 'Status', 'Meaning'],
  Object.entries(apiErrors).map(([name, { status, what, next }]) => [
    code(name),
    `${status}`,
    `${what} ${next}`,
  ]),
)}

<h2>Paths of E-Ticket and of the reservation system</h2>
<p>Ids go into the query or the body. ${code('/subscribe-to-event?eventId=EVENT')} is also a WebSocket.</p>
${calls(apiOperations.filter(({ name, servedBy }) => name !== servedBy))}
</main>
</html>
`
