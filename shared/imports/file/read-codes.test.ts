import { expect, it } from 'vitest'
import { read } from '../../testing/list-sheets'

it('treats vouchers with a value as gift cards, and used ones as empty', () => {
  const { found } = read('Voucher,Value,Expires,Used?\n2001,€20,14.10.2027,\n2002,€25,14.11.2027,Yes\n')
  expect(found).toMatchObject({ kind: 'gift-cards', entries: [{ balanceMinor: 20_00 }, { balanceMinor: 0 }] })
})

it('asks how often a discount can be used, and skips discounts that are used up', () => {
  const text = 'Code,Discount,Used\nA,10%,\nB,10%,1\nC,10%,Yes\nD,10%,20.12.2026\n'
  const validWith = (answer: string) =>
    read(text, { 'no-limit': answer }).entries.flatMap(entry =>
      'code' in entry && !entry.isCancelled ? entry.code : [],
    )
  expect(['any', 'once'].map(validWith)).toEqual([['A', 'B'], ['A']])
})

it('asks about a card with a note that it was replaced, and shows all other notes', () => {
  const { asked } = read('Voucher,Amount,Notes\nB203,20,replaced by B204\nB204,20,For the raffle\n')
  expect(asked).toEqual({ 'code-status:notes:-replaced-by-b204': 'open', 'code-notes': 2 })
})

it('deducts every amount spent from a card, and uses its extended expiry date', () => {
  const text =
    'Voucher,Value,Date used,Spent 1,Spent 2,Expiry,Extended to\nV1001,50,13.12.2026,10,15,31.10.2026,31.03.2027\n'
  expect(read(text).entries).toMatchObject([{ balanceMinor: 25_00, until: '2027-03-31T21:59:00.000Z' }])
})

it('does not mistake a row in a transaction history for a card’s balance', () => {
  const text = 'Gift card,Type,Amount\nLT7001,Sale,40\nLT7001,Use,40\nLT7002,Sale,10\nLT7002,Sale,10\n'
  expect(read(text)).toMatchObject({
    entries: [{ code: 'LT7002' }],
    reasons: ['2 other-values', '3 other-values'],
  })
})

it('skips a discount whose name implies a restriction', () => {
  const text = 'Code,Discount,Description\nBIG15,15%,Orders over 100\nSPRING,5%,Spring\n'
  expect(read(text)).toMatchObject({ entries: [{ code: 'SPRING' }], reasons: ['2 only-for'] })
})

it('asks about a used card with a balance, text under “Cancelled”, and a range of codes', () => {
  const rows = [
    'K1,50,50,yes,',
    'K2,50,30,yes,',
    'K3,50,50,no,reinstated',
    'G110-G112,10,10,no,',
    '1234-5678,10,10,no,',
  ]
  const text = ['Gift card,Value,Balance,Used,Cancelled', ...rows].join('\n')
  expect(read(text).asked).toEqual({
    'used-balance': 'open',
    'code-status:cancelled:-reinstated': 'open',
    range: 1,
  })
  expect(read(text, { 'used-balance': 'rest' })).toMatchObject({
    entries: [0, 30_00, 50_00, 10_00].map(balanceMinor => ({ balanceMinor })),
    reasons: ['5 several-codes'],
  })
})

it('asks about a card whose balance does not reflect the amount spent', () => {
  const text = 'Card,Amount,Redeemed,Remaining\nGC303,50,20,50\nGC304,50,20,30\n'
  expect(read(text).asked).toEqual({ 'used-balance': 'open' })
  expect(read(text, { 'used-balance': 'rest' }).entries).toMatchObject([
    { balanceMinor: 30_00 },
    { balanceMinor: 30_00 },
  ])
})

it('treats a list of amounts with one percentage as gift cards, and asks about a redemption', () => {
  const { found, reasons, asked } = read('Code,Type,Value\nV200,Sale,€40\nV201,Redeemed,€25\nV205,Sale,20%\n')
  expect([found.kind, reasons, asked['code-status:type:-redeemed']]).toEqual([
    'gift-cards',
    ['4 sum'],
    'open',
  ])
})

it('keeps the balance of a card with a cross under “Used”, and reports an overspent card', () => {
  const { entries, asked } = read('Code,Value,Used\nG201,25,✓\nG202,25,x\nG203,25,30\n')
  expect([entries, asked]).toMatchObject([
    [0, 25_00, 0].map(balanceMinor => ({ balanceMinor })),
    { 'over-spent': 1 },
  ])
})

it('keeps a card valid until the end of the year if its expiry is only a year', () => {
  expect(read('Gift card,Balance,Expires\nK100,20,2027\n').entries).toMatchObject([
    { until: '2027-12-31T22:59:00.000Z' },
  ])
})

it('reports a negative balance, and an offer restricted to certain days', () => {
  expect(read('Gift card,Balance\nK100,-5.00\n').reasons).toEqual(['2 minus'])
  expect(read('Code,Offer,Days\nSPRING,10% off,Mon-Thu\n').reasons).toEqual(['2 only-for'])
})

it('asks about an unpaid card, and reports a card in another currency', () => {
  const { asked } = read('Gift card,Balance,Payment received\nK100,20,No\nK101,£30,Yes\n')
  expect(asked).toMatchObject({ 'code-status:payment-received:-no': 'open', 'other-currency': 1 })
})

it.each(['£10 off when you spend £50', '£2 off per ticket', 'Any seat for £5'])(
  'does not treat “%s” as a simple fixed discount',
  name => {
    expect(read(`Code,Name,Discount\nA,${name},€5\n`).reasons).toEqual(['2 only-for'])
  },
)

it('rejects invalid vouchers, and asks about a used card that still has its full balance', () => {
  expect(read('Code,Discount,From,Until\nA,150%,,\nB,5%,2027-06-01,2027-03-01\n').reasons).toEqual([
    '2 percent',
    '3 time-order',
  ])
  expect(read('Gift card,Value,Balance,Status\nK100,50,50,Part used\n').asked['used-balance']).toBe('open')
})

it('treats a list of percentages as vouchers, and asks about a percentage below 1', () => {
  const text = 'Code,Type,Value\nA,% off,10\nB,Percentage,0.15\n'
  expect(read(text).asked.fraction).toBe('open')
  expect(read(text, { fraction: 'share' }).entries).toMatchObject(
    [10_00, 15_00].map(basisPoints => ({ discount: { basisPoints } })),
  )
})

it('skips a discount whose note restricts it, and reads the text after a tick', () => {
  expect(read('Code,Discount,Notes\nA,10%,Tue-Thu\nB,10%,min spend €50\n').reasons).toEqual([
    '2 only-for',
    '3 only-for',
  ])
  expect(read('Gift card,Value,Used\nK100,30,✓ (€10 left)\n').reasons).toEqual(['2 left'])
})

it('asks about codes whose 16th digit a spreadsheet may have lost', () => {
  const cards = (last: number) => `Gift card,Balance\n6035710000002010,50\n603571000000213${last},25\n`
  expect(read(cards(0))).toMatchObject({
    asked: { 'cut-digits': 'open' },
    reasons: ['2 spoiled', '3 spoiled'],
  })
  expect(read(cards(7)).reasons).toEqual([])
})

it('does not create a gift card from a remark in the code column', () => {
  expect(read('Gift card,Balance\nGV1001,20\nGV1002,20\nlost,20\n').reasons).toEqual(['4 several-codes'])
})

it('does not turn a gift card in a voucher list into a discount', () => {
  expect(read('Code,Type,Value\nA,Percent,10\nB,Gift card,€50\n').reasons).toEqual(['3 no-discount'])
})

it.each(['Max uses,Uses left', 'Times used,Remaining'])(
  'reads a voucher’s remaining uses from the columns %s',
  headings => {
    expect(read(`Code,Discount,${headings}\nA,10%,50,0\nB,10%,50,3\n`).entries).toMatchObject([
      { isCancelled: true },
      { maxUses: 3 },
    ])
  },
)
