import { expect, it } from 'vitest'
import { read } from '../../testing/list-sheets'

it('takes vouchers with a value for gift cards, and one that is used for an empty one', () => {
  const { found } = read('Voucher,Value,Expires,Used?\n2001,€20,14.10.2027,\n2002,€25,14.11.2027,Yes\n')
  expect(found).toMatchObject({ kind: 'gift-cards', entries: [{ balanceMinor: 20_00 }, { balanceMinor: 0 }] })
})

it('asks how often a discount may be used, and brings none that is used up', () => {
  const text = 'Code,Discount,Used\nA,10%,\nB,10%,1\nC,10%,Yes\nD,10%,20.12.2026\n'
  const validWith = (answer: string) =>
    read(text, { 'no-limit': answer }).entries.flatMap(entry =>
      'code' in entry && !entry.isCancelled ? entry.code : [],
    )
  expect(['any', 'once'].map(validWith)).toEqual([['A', 'B'], ['A']])
})

it('asks about a card whose note says that it was replaced, and shows every other note', () => {
  const { asked } = read('Voucher,Amount,Notes\nB203,20,replaced by B204\nB204,20,For the raffle\n')
  expect(asked).toEqual({ 'code-status:notes:-replaced-by-b204': 'open', 'code-notes': 2 })
})

it('takes all sums that were spent off a card, and the end that it was extended to', () => {
  const text =
    'Voucher,Value,Date used,Spent 1,Spent 2,Expiry,Extended to\nV1001,50,13.12.2026,10,15,31.10.2026,31.03.2027\n'
  expect(read(text).entries).toMatchObject([{ balanceMinor: 25_00, until: '2027-03-31T21:59:00.000Z' }])
})

it('takes no row of a list of uses for a card’s balance', () => {
  const text = 'Gift card,Type,Amount\nLT7001,Sale,40\nLT7001,Use,40\nLT7002,Sale,10\nLT7002,Sale,10\n'
  expect(read(text)).toMatchObject({
    entries: [{ code: 'LT7002' }],
    reasons: ['2 other-values', '3 other-values'],
  })
})

it('leaves out a discount whose name limits it', () => {
  const text = 'Code,Discount,Description\nBIG15,15%,Orders over 100\nSPRING,5%,Spring\n'
  expect(read(text)).toMatchObject({ entries: [{ code: 'SPRING' }], reasons: ['2 only-for'] })
})

it('asks about a card that is used and has a balance, about words under “Cancelled”, and about a range', () => {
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

it('asks about a card whose balance has not lost what was spent', () => {
  const text = 'Card,Amount,Redeemed,Remaining\nGC303,50,20,50\nGC304,50,20,30\n'
  expect(read(text).asked).toEqual({ 'used-balance': 'open' })
  expect(read(text, { 'used-balance': 'rest' }).entries).toMatchObject([
    { balanceMinor: 30_00 },
    { balanceMinor: 30_00 },
  ])
})

it('takes sums beside one percentage for gift cards, and asks about a redemption', () => {
  const { found, reasons, asked } = read('Code,Type,Value\nV200,Sale,€40\nV201,Redeemed,€25\nV205,Sale,20%\n')
  expect([found.kind, reasons, asked['code-status:type:-redeemed']]).toEqual([
    'gift-cards',
    ['4 sum'],
    'open',
  ])
})

it('keeps a card whose use is crossed, and names one that is used for more than its value', () => {
  const { entries, asked } = read('Code,Value,Used\nG201,25,✓\nG202,25,x\nG203,25,30\n')
  expect([entries, asked]).toMatchObject([
    [0, 25_00, 0].map(balanceMinor => ({ balanceMinor })),
    { 'over-spent': 1 },
  ])
})

it('lets a card that has only a year as its end last through that year', () => {
  expect(read('Gift card,Balance,Expires\nK100,20,2027\n').entries).toMatchObject([
    { until: '2027-12-31T22:59:00.000Z' },
  ])
})

it('names a balance below zero, and the days that limit an offer', () => {
  expect(read('Gift card,Balance\nK100,-5.00\n').reasons).toEqual(['2 minus'])
  expect(read('Code,Offer,Days\nSPRING,10% off,Mon-Thu\n').reasons).toEqual(['2 only-for'])
})

it('asks about a card that was not paid for, and names one in another currency', () => {
  const { asked } = read('Gift card,Balance,Payment received\nK100,20,No\nK101,£30,Yes\n')
  expect(asked).toMatchObject({ 'code-status:payment-received:-no': 'open', 'other-currency': 1 })
})

it.each(['£10 off when you spend £50', '£2 off per ticket', 'Any seat for £5'])(
  'takes “%s” for no plain amount off',
  name => {
    expect(read(`Code,Name,Discount\nA,${name},€5\n`).reasons).toEqual(['2 only-for'])
  },
)

it('rejects what no voucher can be, and asks about a used card with its whole balance', () => {
  expect(read('Code,Discount,From,Until\nA,150%,,\nB,5%,2027-06-01,2027-03-01\n').reasons).toEqual([
    '2 percent',
    '3 time-order',
  ])
  expect(read('Gift card,Value,Balance,Status\nK100,50,50,Part used\n').asked['used-balance']).toBe('open')
})

it('takes a list with percentages for vouchers, and asks about one below 1', () => {
  const text = 'Code,Type,Value\nA,% off,10\nB,Percentage,0.15\n'
  expect(read(text).asked.fraction).toBe('open')
  expect(read(text, { fraction: 'share' }).entries).toMatchObject(
    [10_00, 15_00].map(basisPoints => ({ discount: { basisPoints } })),
  )
})

it('leaves out a discount whose note limits it, and reads the words after a tick', () => {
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

it('makes no gift card of a remark in the place of its code', () => {
  expect(read('Gift card,Balance\nGV1001,20\nGV1002,20\nlost,20\n').reasons).toEqual(['4 several-codes'])
})

it('makes no discount of a gift card in a list of vouchers', () => {
  expect(read('Code,Type,Value\nA,Percent,10\nB,Gift card,€50\n').reasons).toEqual(['3 no-discount'])
})

it.each(['Max uses,Uses left', 'Times used,Remaining'])(
  'gives a voucher the uses that are left, under %s',
  headings => {
    expect(read(`Code,Discount,${headings}\nA,10%,50,0\nB,10%,50,3\n`).entries).toMatchObject([
      { isCancelled: true },
      { maxUses: 3 },
    ])
  },
)
