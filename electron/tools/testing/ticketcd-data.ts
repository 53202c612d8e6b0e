const types = ['concert', 'theater', 'dance', 'magic', 'circus']
const locations = ['Lisbon', 'Porto', 'Braga']
const colours = ['pink', 'blue', 'green', 'red']

export const oldEventId = (n: number) => `92fe965d-a189-4f26-844c-${String(n).padStart(12, '0')}`

/**
 * Consistent shop data in the format of TickETCD's generated file. Each user has a password, a favourite and purchases
 * for two events, and every second user has a notification. Every second event is in the future.
 */
export function ticketcdData(size: { users: number; events: number }): Record<string, unknown> {
  const data: Record<string, unknown> = {}
  const sold = new Map<string, number>()
  for (let n = 0; n < size.users; n++) {
    const role = n % 10 === 0 ? 'admin' : 'user'
    data[`user:fan${n}`] = { name: `Fan ${n}`, email: `fan${n}@example.org`, password: `secret-${n}`, role }
    const [first = '', second = ''] = [n, n + 1].map(one => oldEventId(one % size.events))
    data[`favourite:fan${n}`] = [second, first]
    if (n % 2 === 0) data[`notification:fan${n}:${second}`] = { limit: 100 * n, active: n % 4 === 0 }
    for (const [nth, id] of [first, second].entries()) {
      const [type, quantity] = [colours[(n + nth + Math.floor(n / size.events)) % 4], 1 + (n % 5)]
      const date = `${10 + (n % 19)}-04-2024, 14:${10 + (n % 50)}:07`
      data[`purchase:fan${n}:${id}`] = [{ date, tickets: [{ type, quantity }] }]
      sold.set(`${id}:${type}`, (sold.get(`${id}:${type}`) ?? 0) + quantity)
    }
  }
  const index: Record<string, string[]> = {}
  for (const key of [...types.map(one => `type:${one}`), ...locations.map(one => `location:${one}`)])
    index[`search:${key}`] = []
  for (let n = 0; n < size.events; n++) {
    const [id, type, location = ''] = [oldEventId(n), types[n % 5], locations[n % 3]]
    let left = 0
    for (const [rank, colour] of colours.entries()) {
      const current = 300 - (sold.get(`${id}:${colour}`) ?? 0)
      const price = (1_999 + 1_000 * rank + n) / 100
      data[`ticket:${id}:${colour}`] = { total_quantity: 300, current_quantity: current, price }
      left += current
    }
    const date = `20-05-${n % 2 === 0 ? 2024 : 2099} 21:30`
    data[`event:${id}`] = {
      name: `Show ${n}`,
      description: 'Live.',
      location,
      type,
      date,
      current_quantity: left,
    }
    const words = ['show', n, 'live', location.toLowerCase()].map(word => `text:${word}`)
    for (const key of [...words, `type:${type}`, `location:${location}`])
      index[`search:${key}`] = [...(index[`search:${key}`] ?? []), id]
  }
  return { ...data, ...index, 'event:locations': locations, 'event:types': types, 'ticket:types': colours }
}
