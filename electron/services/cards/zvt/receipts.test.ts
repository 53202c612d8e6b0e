import { expect, it } from 'vitest'
import { gatherReceipts } from './receipts'

it('feeds as many lines as the terminal asks for, so that there is room to sign', () => {
  const printed: string[][] = []
  const receipts = gatherReceipts(lines => printed.push(lines))
  for (const hex of ['0041', 'ff03', '8142']) receipts.line(Buffer.from(hex, 'hex'))
  expect(printed).toEqual([['A', '', '', '', 'B']])
})

it('reads umlauts in code page 437 and in ISO 8859-1', () => {
  const printed: string[][] = []
  const receipts = gatherReceipts(lines => printed.push(lines))
  for (const bytes of ['\x00H\x84ndler g\x81ltig', '\x81H\xe4ndler g\xfcltig'])
    receipts.line(Buffer.from(bytes, 'latin1'))
  expect(printed).toEqual([['Händler gültig', 'Händler gültig']])
})
