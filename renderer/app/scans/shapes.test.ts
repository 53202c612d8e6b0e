import { describe, expect, it } from 'vitest'
import { packTicket, signatureBytes, testTicketCode, textOf } from '#shared/codes/ticket-code'
import { type KeyboardLayout, keysOf, layoutNames, type Scanner } from '#shared/testing/scanner'
import { readingsOf, type ScanDecoding } from '../../ui/scanner/strokes'
import { bestOf } from './shapes'

const ticket = textOf(
  Uint8Array.from([
    ...packTicket({
      eventId: 'salt-road-1',
      areaId: 'stalls',
      slot: 24,
      orderId: '019b5c6e-7a10-7c3e-8f21-5d0c9a4be317',
      issue: 1,
      issuedAt: '2026-11-20T18:00:00Z',
      terminalId: 'T01',
    }),
    ...Array.from({ length: signatureBytes }, (_, n) => n * 37),
  ]),
)

function read(text: string, scanner?: Scanner, likely?: ScanDecoding) {
  const strokes = keysOf(text, scanner).map(key => ({ ...key, metaKey: false, repeat: false, timeStamp: 0 }))
  return readingsOf(strokes, likely)
}

const latin: KeyboardLayout[] = ['german', 'swiss', 'french', 'czech', 'turkish', 'dvorak']
const scanners: Scanner[] = [
  ...layoutNames.map(computer => ({ computer })),
  ...latin.map(computer => ({ computer, setTo: computer })),
].flatMap(scanner => [
  scanner,
  { ...scanner, capsLock: 'letters' },
  ...(['german', 'french'].includes(scanner.computer) ? [{ ...scanner, capsLock: 'digits' } as const] : []),
])

it.each(scanners)('%o is recognised with and without a symbology prefix', scanner => {
  for (const prefix of ['', ']Q1', ']C0', ']E0', ']d2']) {
    for (const [text, shape] of [
      ['T01-R000167', 'order'],
      ['T03-000123-K7QZM2AY', 'order'],
      ['F01-000001', 'order'],
      ['P1-3-000001', 'order'],
      [testTicketCode, 'test'],
    ] as const)
      expect(bestOf(read(prefix + text, scanner))).toMatchObject({ text, shape })
    // For these codes, the terminal picks the reading that it recognises.
    for (const text of [ticket, 'K7YQ-3MZW-A6X2', 'Mini_26.b'])
      expect(read(prefix + text, scanner).map(reading => reading.text)).toContain(text)
  }
})

it('reads an unregistered code using the scanner’s last known mode', () => {
  expect(bestOf(read('XYZ123', { computer: 'german' }, 'us')).text).toBe('XYZ123')
  expect(bestOf(read('XYZ123', { computer: 'german', setTo: 'german' }, 'layout')).text).toBe('XYZ123')
})

describe.each<KeyboardLayout>(['us', 'german', 'french', 'russian'])('on a %s computer', computer => {
  it.each([
    ['order', 'a guest’s code that was typed with 0 for O', 'T02-000001-4HMB40DM'],
    ['part', 'the beginning of a number', 'T01-00012'],
    ['part', 'the end of a number', '1-000123'],
    ['part', 'the first half of a ticket', ticket.slice(0, 90)],
    ['part', 'the second half of a ticket', ticket.slice(90)],
    ['several', 'two numbers', 'T01-000001T01-000002'],
    ['several', 'two tickets', `]Q1${ticket}]Q1${ticket}`],
    ['several', 'a ticket and a bottle', `${ticket}4006381333931`],
    ['several', 'a bottle and a number', '4006381333931T01-000002'],
    ['product', 'a bottle', ']E04006381333931'],
    ['product', 'a small bottle, whose digits could be an order’s', '00000017'],
    ['code', 'digits with a wrong check digit', '4006381333932'],
    ['code', 'a gift card that ends like a number', 'GIFT26-000123'],
    ['text', 'a web address', 'https://example.org/?a=1'],
  ])('detects the %s shape in %s', (shape, _, text) => {
    expect(bestOf(read(text, { computer })).shape).toBe(shape)
  })
})
