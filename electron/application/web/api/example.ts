/** The example script shown on the API page. A test runs it verbatim. */
export const exampleScript = (address: string): string => `const api = '${address}'

async function call(method, path, body) {
  const response = await fetch(api + path, {
    method,
    headers: {
      Authorization: 'Bearer ' + process.argv[2],
      'Content-Type': 'application/json',
      'Idempotency-Key': crypto.randomUUID(), // Reuse the same value when you retry.
    },
    body: body && JSON.stringify(body),
  })
  const answer = await response.json()
  if (!response.ok) throw new Error(answer.code + ': ' + answer.message + ' ' + answer.next)
  return answer
}

// 1. Choose an event, a ticket type and a price.
const { events } = await call('GET', '/events')
const eventId = events.find(event => event.isOnSale && event.left > 0)?.eventId
if (!eventId) throw new Error('Nothing is on sale.')
const event = await call('GET', '/events/' + eventId)
const { ticketType, prices } = event.ticketTypes.find(type => type.isOnSale && !type.isSoldOut)
const { priceType } = prices.find(price => !price.party && !price.fromCount && !price.needsProof)

// 2. Hold one seat so that no one else can buy it.
const hold = await call('POST', '/holds', {
  tickets: [{ eventId, ticketType, priceType, count: 1 }],
})

// 3. Charge the customer hold.totalMinor here, then create the order.
const order = await call('POST', '/orders', {
  holdId: hold.holdId,
  payments: [{ method: 'card', amountMinor: hold.totalMinor, reference: 'first try' }],
})

// 4. Fetch the ticket. Show its code as a QR code.
const { tickets } = await call('GET', '/orders/' + order.orderId + '/tickets')
console.log('Sold:', order.number, event.name, tickets[0].placeLabel, tickets[0].code)

// 5. This was only a test, so void the sale.
const { status } = await call('POST', '/orders/' + order.orderId + '/cancel')
console.log('The order is now', status)
`
