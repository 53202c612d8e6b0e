import { describe, expect, it } from 'vitest'
import { dateIn } from './dates'
import { linesOf } from './lines'
import { readShop } from './read-shop'

const user = {
  name: 'Zoë 李 محمد Дарья <b>=1+1</b>',
  email: 'zoe@example.org',
  password: 'hunter2',
  role: 'user',
}
const pairs: [string, unknown][] = [
  ['user:Zoë:1', user],
  ['favourite:Zoë:1', []],
]
const asStrings = pairs.map(([key, value]) => [key, JSON.stringify(value)] as const)
const pretty = JSON.stringify(Object.fromEntries(pairs), null, 2)
const base64 = (text: string) => Buffer.from(text).toString('base64')
const read = (content: string | Buffer) => linesOf(Buffer.from(content))

describe('file formats', () => {
  const kvs = asStrings.map(([key, value]) => ({ key: base64(key), value: base64(value), version: 1 }))
  it.each<[string, string | Buffer, number]>([
    ['one object', pretty, 8],
    ['values as strings', JSON.stringify(Object.fromEntries(asStrings)), 1],
    ['a list of keys and values', JSON.stringify(pairs.map(([key, value]) => ({ key, value }))), 1],
    ['a list of pairs', JSON.stringify(asStrings), 1],
    ['JSON lines', pairs.map(([key, value]) => `${JSON.stringify({ [key]: value })}\n`).join('\n'), 3],
    ['etcdctl get -w json', JSON.stringify({ header: { revision: 3 }, kvs, count: 2 }), 1],
    ['etcdctl get', `${asStrings.flat().join('\n')}\n`, 3],
    ['a byte mark and Windows line ends', `\uFEFF${pretty.replaceAll('\n', '\r\n')}`, 8],
    ['UTF-16', Buffer.from(`\uFEFF${pretty}`, 'utf16le'), 8],
    ['commas before closing brackets', pretty.replace('"user"', '"user",').replace('[]', '[],'), 8],
    ['comments', `// A shop\n${pretty.replace('{', '{ // Users')}`, 9],
    ['a code fence', `\`\`\`json\n${pretty}\n\`\`\`\n`, 9],
    ['escaped letters', pretty.replaceAll('ë', '\\u00eb'), 8],
  ])('reads %s, and reports a key’s line number', (_, content, line) => {
    const lines = read(content)
    expect(lines.map(({ key, value }) => [key, value])).toEqual(pairs)
    expect(lines[1]?.line).toBe(line)
  })

  it('refuses a file truncated at any point, without quoting from it', () => {
    for (let length = 1; length < pretty.length; length++)
      expect(() => read(pretty.slice(0, length))).toThrow(/^The file is cut off in line \d\. Copy[\w ,]+\.$/)
  })

  it('identifies the line that is not JSON', () => {
    expect(() => read(pretty.replace('"hunter2",', '"hunter2"'))).toThrow('Line 6 is not JSON')
    expect(() => read(pretty.replace('"hunter2"', 'hunter2'))).toThrow(
      /^[\w ]+ is not JSON\. Check its quotes/,
    )
  })
})

it.each([
  ['2024-03-14 13:45:00', '2024-03-14T12:45:00'],
  ['2024-03-13', '2024-03-13T11:00:00'],
  ['20-04-2024 14:52', '2024-04-20T12:52:00'],
  ['02-05-2024, 05:28:09', '2024-05-02T03:28:09'],
  ['2024-05-02T05:28', '2024-05-02T03:28:00'],
  ['2024-05-02T05:28:00.000Z', '2024-05-02T05:28:00'],
  ['2024-05-02 05:28-03:30', '2024-05-02T08:58:00'],
  ['5/2/2024, 12:28:00\u202fAM', '2024-05-01T22:28:00'],
  ['02/05/2024, 17:28:00', '2024-05-02T15:28:00'],
  ['2.5.2024, 17:28:00', '2024-05-02T15:28:00'],
  ['4/20/2024', '2024-04-20T10:00:00'],
  ['04/05/2024', undefined],
  ['30-02-2024 10:00', undefined],
  ['2024-03-14 25:00', undefined],
  ['4 Jul 2024', '2024-07-04T10:00:00'],
  ['July 4, 2024 7:30 PM', '2024-07-04T17:30:00'],
  ['soon', undefined],
])('the date %s in Berlin is %s', (text, utc) => {
  expect(dateIn(text, 'Europe/Berlin')?.atMs).toBe(utc && Date.parse(`${utc}Z`))
})

describe('inconsistent data', () => {
  const event = { name: 'Show', location: 'Porto', type: 'magic', date: '2024-03-13', current_quantity: '7' }
  const ticket = { total_quantity: '10', current_quantity: 7, price: '23.99' }
  const buys = (type: string, quantity: unknown) => [{ date: '2024-03-01', tickets: [{ type, quantity }] }]
  const base = {
    'user:A:b': user,
    'event:e': event,
    'ticket:e:pink': ticket,
    'purchase:A:b:e': buys('pink', '3'),
  }
  const shopOf = (text: string) => readShop(read(text), { currency: 'EUR', timeZone: 'UTC' })
  const changed = (more: object) => shopOf(JSON.stringify({ ...base, ...more }))
  const other = { 'user:a:b': { ...user, email: 'other@example.org' } }

  it.each<[string, object, string[], number[]]>([
    ['nothing: usernames may have colons, and differ in capitals', other, [], [3]],
    ['more sold than bought', { 'purchase:A:b:e': buys('pink', 1) }, ['count ticket:e:pink'], [1, 2]],
    ['more bought than sold', { 'purchase:A:b:e': buys('pink', 4) }, ['count ticket:e:pink'], [4]],
    ['the count of an event', { 'event:e': { ...event, current_quantity: 8 } }, ['count event:e'], [3]],
    ['an unknown user', { 'purchase:x:e': buys('pink', 1) }, ['unknown-user purchase:x:e'], [3]],
    ['an unknown event', { 'purchase:A:b:f': buys('pink', 1) }, ['unknown-event purchase:A:b:f'], [3]],
    ['an unknown type', { ...other, 'purchase:a:b:e': buys('red', 1) }, ['unknown-type purchase:a:b:e'], [3]],
    ['an oversold type', { ...other, 'purchase:a:b:e': buys('pink', 8) }, ['oversold purchase:a:b:e'], [3]],
    ['an address twice', { 'user:c': { ...user, email: 'ZOE@example.org' } }, ['address user:c'], [3]],
    [
      'a price that may be thousands',
      { 'ticket:e:red': { ...ticket, price: '1.000' } },
      ['unreadable ticket:e:red'],
      [3],
    ],
    ['a key of something else', { some: 'thing' }, ['unknown-key some'], [3]],
  ])('%s', (_, more, asked, quantities) => {
    const { questions, sales } = changed(more)
    expect(questions.map(({ id, key }) => `${id} ${key}`)).toEqual(asked)
    expect(sales.map(({ tickets }) => tickets[0]?.quantity)).toEqual(quantities)
  })

  it.each([
    [23.990000000000002, 23_99],
    ['23,9', 23_90],
    ['23.9900', 23_99],
    ['', 0],
  ])('the price %j is %i cents', (price, minor) => {
    expect(changed({ 'ticket:e:pink': { ...ticket, price } }).events[0]?.offers.get('pink')?.price).toBe(
      minor,
    )
  })

  it.each([
    ['13/3/2024 20:30', ['2024-01-03T14:05:00.000Z']],
    ['3/13/2024 20:30', ['2024-03-01T14:05:00.000Z']],
    ['3/13/2024, 8:30:00 PM', ['2024-01-03T14:05:00.000Z']],
    ['3/13/2024 20:30 and 13/3/2024 20:30', []],
  ])('alongside %s, the date 3/1/2024 14:05 is %j', (others, instants) => {
    const [date, second = date] = others.split(' and ')
    const { sales, questions } = changed({
      'event:e': { ...event, date },
      'event:f': { ...event, date: second, current_quantity: 0 },
      'purchase:A:b:e': [{ ...buys('pink', 3)[0], date: '3/1/2024 14:05' }],
    })
    expect(
      sales.flatMap(({ purchase }) => (purchase ? new Date(purchase.date.atMs).toISOString() : [])),
    ).toEqual(instants)
    expect(questions.some(({ id }) => id === 'unreadable')).toBe(instants.length === 0)
  })

  it('the last value of a duplicate key wins', () => {
    const { users, questions } = shopOf('{"user:a": {"name": "First"},\n"user:a": {"name": "Last"}}')
    expect(users.map(({ name }) => name)).toEqual(['Last'])
    expect(questions).toMatchObject([{ id: 'twice', line: 1 }])
  })

  it('an invalid number makes only its own line unreadable', () => {
    const { questions } = shopOf(
      JSON.stringify({ ...base, 'ticket:e:red': { ...ticket, price: 0.5 } }).replace('0.5', 'NaN'),
    )
    expect(questions).toMatchObject([{ id: 'unreadable', key: 'ticket:e:red' }])
  })

  it('never quotes a password', () => {
    const { questions } = changed({
      'user:c': { ...user, password: ['hunter2'] },
      'user:d': '{"password":"hunter2',
    })
    expect(questions).toHaveLength(2)
    expect(JSON.stringify(questions)).not.toContain('hunter2')
  })
})
