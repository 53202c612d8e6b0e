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

/** The page has no scripts, and allows only its own styles. */
export const pagePolicy = `default-src 'none'; style-src 'sha256-${hash('sha256', style, 'base64')}'; frame-ancestors 'none'`

const escaped = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
const code = (text: string) => `<code>${escaped(text)}</code>`

const table = (headings: string[], rows: string[][]) => `<table>
<tr>${headings.map(heading => `<th>${heading}</th>`).join('')}</tr>
${rows.map(row => `<tr>${row.map(cell => `<td>${cell}</td>`).join('')}</tr>`).join('\n')}
</table>`

/** The fields of a call's query or body. Optional fields end in `?`. */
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

/** The API's documentation page. @param address the API's URL as the reader sees it, such as `http://…/api/v1` */
export const apiPage = (address: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Box office API</title>
<style>${style}</style>
<main>
<h1>Box office API</h1>
<p>Sales through this API follow the same rules as sales at the counter. All endpoints are under ${code(address)}, and
<a href="${address}/openapi.json">openapi.json</a> describes every field and lists each endpoint’s error codes.</p>
<p>${
  address.startsWith('https:')
    ? 'This connection is encrypted.'
    : '<strong>This connection is not encrypted.</strong> Anyone who can intercept traffic between you and this till can read keys, passwords, names and tickets.'
}</p>

<h2>Sell your first ticket</h2>
<ol>
<li>Ask an admin for a key with the task <em>Sell</em> (<em>Admin → Integrations</em>).</li>
<li>Save this script as ${code('sell.mjs')}.</li>
<li>With Node.js 20 or newer, run ${code('node sell.mjs YOUR-KEY')}. It makes a real sale and then voids it.</li>
</ol>
<pre id="example">${code(exampleScript(address))}</pre>

<h2>Rules</h2>
<ul>
<li><strong>Key.</strong> Send ${code('Authorization: Bearer KEY')}. A key for reading events or sales also works as
${code('?key=KEY')}, for calendars, spreadsheets and web pages.</li>
<li><strong>Exactly once.</strong> Every request except GET needs an ${code('Idempotency-Key')}. If you get no response, or a
status of 500 or above, retry with the same value at any till. For one day, a retry returns the original response, even if it was an error,
with the header ${code('Idempotent-Replayed')}. A corrected request therefore needs a new value.</li>
<li><strong>Money</strong> is given as an integer in the currency’s smallest unit. Your program takes the payment and reports it;
cash is not supported. If the order is refused or you void it, your program must refund the customer. For free tickets, report a card
payment of 0.</li>
<li><strong>Holds</strong> include all the requested seats or none. For a specific seat, send ${code('areaId')} and ${code('slot')} from the seating plan
instead of ${code('count')}. ${code('SEAT_TAKEN')} lists the unavailable seats in ${code('details.taken')}. A hold expires at its
${code('until')} time, and can be changed or extended before then. Each key can hold only a limited share of an event without payment.</li>
<li><strong>Reservations.</strong> An order without ${code('payments')} is reserved for ${code('reserveMinutes')}. Pay its
${code('dueMinor')} later, or let the customer pay at the counter.</li>
<li><strong>Vouchers.</strong> Send ${code('vouchers')} with any request for a hold to see its reduced total. The hold does not store
them, so send them again with the order.</li>
<li><strong>Times</strong> in responses are in UTC. You may send any offset; in a query, write ${code('+')} as ${code('%2B')}.</li>
<li><strong>Prices.</strong> Advertise an event’s ${code('fromMinor')}. A price with ${code('needsProof')} is only for eligible
customers, such as children or carers. Make this clear in your shop, or do not offer the price.</li>
<li><strong>Guest checkout.</strong> Include ${code('guest: { name, email }')} in the order, even for a returning customer. Then call
${code('POST /orders/ORDER/mail')} to have the venue email the tickets.</li>
<li><strong>Refunds.</strong> Poll ${code('GET /orders/changes?after=POSITION')} every minute. For each of an order’s ${code('refunds')} that is
${code('due')} and ${code('isYours')}, first call ${code('POST /orders/ORDER/refunds')}, and send the money only if that succeeds.
The counter may already have paid it.</li>
<li><strong>No supervisor approval.</strong> Comps, other refunds and late voids must be handled by the box office.</li>
<li><strong>Rate limit.</strong> ${code('RateLimit-Remaining')} is the number of requests left for the next ${code('RateLimit-Reset')} seconds.</li>
<li>New fields may be added to responses. Ignore any that you do not recognise.</li>
</ul>

<h2>Follow an event</h2>
<p>A WebSocket receives the current availability, followed by each change. Store the last ${code('position')}. If the connection drops, reconnect with
${code('&after=POSITION')} to receive either the changes you missed or the full availability. Clients that stop reading are disconnected.
Close code 4401 means that the key has been revoked.</p>
<p>This example puts the key in the URL, so it must be a <em>Read events</em> key. Send any other key in the header. Without a
WebSocket, call ${code('GET /events/EVENT/changes?after=POSITION')} in a loop; each request waits for the next change.</p>
<pre>${code(`const socket = new WebSocket('${address.replace('http', 'ws')}/events/EVENT/changes?key=KEY')
socket.onmessage = ({ data }) => console.log(JSON.parse(data))
// { type: 'availability', position, left, areas: [{ areaId, notFree: 'BQ==' }] }
// { type: 'change', position, left, areas: [{ areaId, notFree: [7, 8], free: [2] }], isEdited }

// The availability has one bit for each unavailable seat: 'BQ==' means slots 0 and 2.
const bits = atob(area.notFree)
const isFree = slot => !((bits.charCodeAt(slot >> 3) >> (slot & 7)) & 1)`)}</pre>

<h2>Feeds</h2>
<p>Use these URLs in a calendar, website or spreadsheet. The last one needs a key for <em>Read sales</em>.</p>
<pre>${code(['events.ics?key=KEY', 'events.jsonld?key=KEY', 'sales.csv?key=KEY&by=order'].map(feed => `${address}/feeds/${feed}`).join('\n'))}</pre>
<p>In the sales by event, ${code('starts')} is in UTC, and ${code('sold')} is the fraction of seats sold, from 0 to 1.
${code('startsLocal')} and ${code('soldPercent')} give the same values in the venue’s time zone and as a percentage.</p>

<h2>Endpoints</h2>
<p>Send fields in the query string for GET requests, and in a JSON body otherwise. Fields marked ${code('?')} are optional.</p>
${calls(apiOperations.filter(({ name, servedBy }) => name === servedBy))}

<h2>Errors</h2>
<p>Every error has the form ${code('{ code, message, next, details }')}, which explains what happened and what to do next. In addition to the errors shared with the counter,
such as ${code('SOLD_OUT')}, ${code('HOLD_EXPIRED')} or ${code('PAYMENT_WRONG')}, the API can return the following:</p>
${table(
  ['Code', 'Status', 'Meaning'],
  Object.entries(apiErrors).map(([name, { status, what, next }]) => [
    code(name),
    `${status}`,
    `${what} ${next}`,
  ]),
)}

<h2>E-Ticket and reservation system paths</h2>
<p>Send ids in the query string or the body. ${code('/subscribe-to-event?eventId=EVENT')} is also a WebSocket.</p>
${calls(apiOperations.filter(({ name, servedBy }) => name !== servedBy))}
</main>
</html>
`
