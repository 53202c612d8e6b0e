import { expect, it } from 'vitest'
import { read } from '../../testing/list-sheets'

it('takes vouchers with a value for gift cards, and one that is used for an empty one', () => {
  const { found } = read('Voucher,Value,Expires,Used?\n2001,€20,14.10.2027,\n2002,€25,14.11.2027,Yes\n')
  expect(found).toMatchObject({ kind: 'gift-cards', entries: [{ balanceMinor: 20_00 }, { balanceMinor: 0 }] })
})

it('asks how often a discount may be used, and brings none that is used up', () => {
  const text = 'Code,Discount,Used\nA,10%,\nB,10%,1\nC,10%,Yes\nD,10%,20.12.2026\n'
  const validWith = (answer: string) =>
    read(text, { 'no-limit': answer }).entries.flatMap(own =>
      'code' in own && !own.isCancelled ? own.code : [],
    )
  expect(['any', 'once'].map(validWith)).toEqual([['A', 'B'], ['A']])
})

it('asks about a card whose note says that it was replaced, and shows every other note', () => {
  const { asked } = read('Voucher,Amount,Notes\nB203,20,replaced by B204\nB204,20,For the raffle\n')
  expect(asked).toEqual({ 'code-status:notes:-replaced-by-b204': 'open', 'code-notes': 2 })
})
