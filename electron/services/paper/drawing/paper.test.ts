import { spawnSync } from 'node:child_process'
import jsQR from 'jsqr'
import { describe, expect, it, vi } from 'vitest'
import { usualRegion } from '#shared/base/region'
import { allEnglish } from '#shared/base/venue-languages'
import type { Order, TicketLine } from '#shared/orders/order'
import { createSigner, newPrivateKey, verifyTicket } from '../../codes/tickets/signature'
import { invoicePaper, receiptPaper } from '../documents/bill'
import { headerPaper } from '../documents/header'
import { refundPaper } from '../documents/refund'
import { ticketPaper } from '../documents/ticket'
import { loadCanvas } from './canvas'
import { isSimple } from './own-fonts'
import { billPdf, ticketsPdf } from './pdf'
import { createPen, type Pen } from './pen'
import { drawOnStock } from './stock-page'
import { drawTicket, ticketPage } from './ticket-page'

const signer = createSigner('T03', newPrivateKey())
const keysOf = () => [{ publicKey: signer.publicKey }]
const venue = {
  name: 'Aurora Hall',
  region: undefined,
  timeZone: 'Europe/Lisbon',
  accent: '#1f4fd6',
  language: 'en' as const,
  languages: allEnglish,
}
const line = (more: Partial<TicketLine> = {}): TicketLine => ({
  eventId: 'figaro',
  areaId: 'stalls',
  slot: 17,
  areaName: 'Stalls',
  placeLabel: 'Row F, seat 9',
  eventName: 'The Marriage of Figaro',
  eventStart: '2026-11-27T19:30:00Z',
  ticketType: 'stalls',
  ticketName: 'Stalls',
  priceType: 'adult',
  priceName: 'Adult',
  priceMinor: 68_00,
  ...more,
})
const order = (more: Partial<Order> = {}): Order => ({
  orderId: '01919a2b-7c00-7000-8000-0123456789ab',
  number: 'T03-000123',
  status: 'sold',
  terminalId: 'T03',
  seller: 'mia',
  sellerName: 'Mia Costa',
  startedAt: '2026-11-21T18:40:00Z',
  currency: 'EUR',
  lines: [line()],
  discounts: [],
  fees: [],
  taxes: [],
  totalMinor: 68_00,
  payments: [],
  refunds: [],
  operations: [],
  ...more,
})
const paperOf = (one: TicketLine) => ticketPaper(order(), one, { venue, event: {}, signer })
const pagesOf = (pdf: Buffer) => pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length

const strange = {
  hebrew: 'ליל הקונצרט הגדול',
  arabic: 'ليلة الموسيقى العربية',
  emoji: 'Party 🎉👩‍👩‍👧‍👦🇵🇹👍🏽 Night',
  long: 'Long 🎭 name '.repeat(800),
  'without a space': 'ש'.repeat(10_000),
  'of control characters': '\u001b@\u001dV\u0000',
}

it('names the access seats on an envelope’s slip', () => {
  const kinds = ['companion', 'wheelchair', 'wheelchair', 'restricted-view'] as const
  const lines = kinds.map((seatKind, slot) => line({ seatKind, slot, placeLabel: `Row F, seat ${slot + 1}` }))
  expect(headerPaper(order({ lines }), { name: 'Ada' }, venue).note).toMatch(
    /3, 4 · 2 × Wheelchair space · Companion seat$/,
  )
})

describe('a ticket as an image', () => {
  it.each(Object.entries({ plain: 'Figaro', ...strange }))(
    'has a code that verifies, with a name that is %s',
    async (_, name) => {
      const { createCanvas } = await loadCanvas()
      const canvas = createCanvas(ticketPage.width * 3, ticketPage.height * 3)
      const sheet = canvas.getContext('2d')
      sheet.scale(3, 3)
      const said = { eventName: name, areaName: name, ticketName: name, priceName: name, issue: 2 }
      drawTicket(createPen(sheet), paperOf(line(said)))
      const { data, width, height } = sheet.getImageData(0, 0, canvas.width, canvas.height)
      const code = jsQR(data as Uint8ClampedArray, width, height)
      expect(verifyTicket(code?.data ?? '', keysOf)).toMatchObject({
        outcome: 'genuine',
        ticket: { eventId: 'figaro', slot: 17, issue: 2, terminalId: 'T03' },
      })
    },
  )
})

/** The strings drawn on a ticket's image. */
async function writtenFor(more: Partial<TicketLine>) {
  const { createCanvas } = await loadCanvas()
  const sheet = createCanvas(ticketPage.width, ticketPage.height).getContext('2d')
  const write = vi.spyOn(sheet, 'fillText')
  drawTicket(createPen(sheet), paperOf(line(more)))
  return write.mock.calls.map(([text]) => text)
}

it('shows the longest possible date in full, with its year', async () => {
  expect(await writtenFor({ eventStart: '2026-09-30T19:30:00Z' })).toContain('Wednesday 30 September 2026')
})

it('shows the section, row, seat and door, and why the view is restricted', async () => {
  const written = await writtenFor({ door: '2', seatKind: 'restricted-view', viewNote: 'pillar' })
  expect(written.join('|')).toContain('Restricted view: pillar|ENTRY|Stalls|ROW|F|SEAT|9|DOOR|2')
})

it('marks a guest-list ticket as complimentary, unless the guest has paid for it', () => {
  const priceOn = (priceMinor: number) =>
    ticketPaper({ ...order(), guestOf: '' }, line({ priceMinor }), { venue, event: {}, signer }).priceName
  expect([priceOn(0), priceOn(5_00)]).toEqual(['Complimentary', line().priceName])
})

it('shows a location that has no address on the page and on ticket stock, without the venue’s street', async () => {
  const { createCanvas } = await loadCanvas()
  const place = { name: 'The Park', addressLine: '', line: 'The Park' }
  const paper = ticketPaper(order(), line(), {
    venue: { ...venue, address: '1 Mill Quay' },
    event: {},
    place,
    signer,
  })
  for (const draw of [
    (pen: Pen) => drawTicket(pen, paper),
    (pen: Pen) => drawOnStock(pen, paper, ticketPage.width, ticketPage.height),
  ]) {
    const sheet = createCanvas(ticketPage.width, ticketPage.height).getContext('2d')
    const write = vi.spyOn(sheet, 'fillText')
    draw(createPen(sheet))
    expect(write.mock.calls.map(([text]) => text).join('|')).toMatch(/^(?!.*Mill Quay).*\d:\d\d\|The Park\|/)
  }
})

it('shows the location next to the time on a reservation slip', () => {
  const locations = new Map([['figaro', 'The Park']])
  expect(receiptPaper(order(), { ...venue, locations }).items[0]?.detail).toMatch(/\d:\d\d · The Park · /)
})

describe('a document', () => {
  it('has a page for each ticket, with text that can be selected', async () => {
    const pdf = await ticketsPdf(Array.from({ length: 7 }, (_, slot) => paperOf(line({ slot }))))
    expect(pdf.subarray(0, 5).toString()).toBe('%PDF-')
    expect(pagesOf(pdf)).toBe(7)
    expect(pdf.includes('/ToUnicode')).toBe(true)
  })

  it('takes as many pages as a receipt needs', async () => {
    const lines = Array.from({ length: 40 }, (_, n) =>
      line({ eventId: `event-${n}`, eventName: `Event ${n}` }),
    )
    const pdf = await billPdf(receiptPaper(order({ lines }), venue))
    expect(pagesOf(pdf)).toBe(3)
  })

  it.each([
    [
      'US',
      'US',
      { street2: 'Room 4', city: 'Duluth', state: 'MN', postalCode: '55812' },
      'Room 4|Duluth, MN 55812',
    ],
    ['US', 'GB', { city: 'Ludlow', postalCode: 'SY8 1TP' }, 'Ludlow|SY8 1TP'],
    [undefined, 'GB', { city: 'Ludlow', postalCode: 'SY8 1TP' }, 'Ludlow SY8 1TP'],
    [undefined, 'IE', { city: 'Cork', postalCode: '-' }, 'Cork'],
  ])('addresses an invoice from %s to %s', (home, country, town, lines) => {
    const [at, buyer] = ['2026-11-21T18:42:00Z', { name: 'A School', street: '1 Quay', country, ...town }]
    const invoice = { number: 'T03-I000001', issuedAt: at, dueAt: at, buyer }
    const region = home === undefined ? undefined : usualRegion(home)
    const paper = invoicePaper(order({ status: 'reserved', invoice }), { ...venue, region })
    expect(paper?.billTo.slice(2, -1).join('|')).toBe(lines)
  })

  it.each(Object.entries(strange))('has room for a name that is %s', async (_, name) => {
    const invoice = {
      number: 'T03-I000001',
      issuedAt: '2026-11-21T18:42:00Z',
      dueAt: '2026-12-05T12:00:00Z',
      buyer: { name, street: name, postalCode: '1000', city: name, country: 'PT' },
    }
    const asked = order({ status: 'reserved', invoice, lines: [line({ eventName: name })] })
    const paper = invoicePaper(asked, { ...venue, name })
    expect(paper && pagesOf(await billPdf(paper))).toBe(1)
  })
})

/** Uses Poppler's PDF reader, if it is installed. */
describe.skipIf(spawnSync('pdftotext', ['-v']).error)('the text of a document (needs pdftotext)', () => {
  function copied(pdf: Buffer): string {
    const { stdout, stderr } = spawnSync('pdftotext', ['-', '-'], { input: pdf, encoding: 'utf8' })
    expect(stderr).toBe('')
    // The reader wraps right-to-left text in direction marks.
    return stdout.replace(/[\u202a-\u202c]/g, '').replace(/\s+/g, ' ')
  }

  it('has a long venue name in full, in both the heading and the footer', async () => {
    const name = 'The Kitsilano and West Point Grey Community Playhouse Theatre Society'
    const text = copied(await billPdf(receiptPaper(order(), { ...venue, name })))
    expect(text.split(name)).toHaveLength(3)
  })

  it('has the whole date and time on an American receipt', async () => {
    const sale = order({ startedAt: '2026-11-21T22:40:00Z' })
    const pdf = await billPdf(receiptPaper(sale, { ...venue, region: usualRegion('US') }))
    expect(copied(pdf)).toContain('Nov 21, 2026, 10:40 PM')
  })
  const invoiceFor = (names: string[], buyer = 'Mia') => {
    const invoice = {
      number: 'T03-I000001',
      issuedAt: '2026-11-21T18:42:00Z',
      dueAt: '2026-12-05T12:00:00Z',
      buyer: { name: buyer, street: 'Rua 1', postalCode: '1000', city: 'Lisboa', country: 'PT' },
    }
    const lines = names.map((eventName, n) => line({ eventId: `event-${n}`, eventName }))
    const paper = invoicePaper(order({ status: 'reserved', invoice, lines }), venue)
    if (!paper) throw new Error('The order has an invoice.')
    return billPdf(paper)
  }

  it('has the numbers, times, amounts and spaced capitals of a ticket', async () => {
    const text = copied(await ticketsPdf([paperOf(line({ door: '2' }))]))
    for (const words of ['T03-000123', '19:30', '€68.00', 'AURORA HALL', 'STARTS', 'ENTRY'])
      expect(text).toContain(words)
  })

  it.each([
    'Office Stiftung (A) 3x4 -> fifty-two',
    'Dvořák’s Łódź Việt Cafe\u0301',
    '東京ジャズの夜 한국어 공연',
    'น้ำ हिन्दी ქართული አማርኛ',
    strange.hebrew,
    strange.arabic,
    strange.emoji,
    'In no font: \u{10ff02}',
  ])('has %s on a ticket, on a sheet of tickets, and as the buyer’s name', async name => {
    const paper = paperOf(line({ eventName: name }))
    expect(copied(await ticketsPdf([paper]))).toContain(name)
    expect(copied(await ticketsPdf(Array(4).fill(paper), true)).split(name).length).toBeGreaterThan(4)
    expect(copied(await invoiceFor(['Figaro'], name))).toContain(name)
  })

  it('has every simple character, and hundreds of others, over several pages', async () => {
    const letters = (from: number, length: number) =>
      Array.from({ length }, (_, n) => String.fromCodePoint(from + n))
    const all = [...letters(0x21, 0x2200).filter(isSimple), ...letters(0x4e00, 300)].join('')
    const names = all.match(/.{1,16}/g) ?? []
    const text = copied(await invoiceFor(names))
    expect(names.filter(name => !text.includes(name))).toEqual([])
  })
})

describe('a receipt', () => {
  it('shows payments, refunds and their methods, with only enough of a gift card code to identify it', () => {
    const paid = { status: 'captured' as const, receipt: 'T03-R000088', at: '2026-11-21T18:42:00Z' }
    const paper = receiptPaper(
      order({
        discounts: [{ name: 'Autumn week', code: 'AUTUMN10', amountMinor: 8_00 }],
        totalMinor: 60_00,
        payments: [
          { ...paid, paymentId: '1', method: 'cash', amountMinor: 40_00, tenderedMinor: 50_00 },
          { ...paid, paymentId: '2', method: 'gift', amountMinor: 20_00, reference: 'GIFT-SECRET-7788' },
        ],
      }),
      venue,
    )
    expect(paper.number).toBe('T03-R000088')
    expect(paper.sums.map(({ amount }) => amount)).toEqual(['€68.00', '−€8.00'])
    expect(paper.settlement).toEqual([
      { name: 'Cash', amount: '€50.00' },
      { name: 'Gift card ···· 7788', amount: '€20.00' },
      { name: 'Change', amount: '€10.00' },
    ])
  })

  it('for a refund split between cash and card covers only its own portion', () => {
    const part = { operationId: 'x', lines: [], by: 'mira' }
    const refunds: Order['refunds'] = [
      {
        ...part,
        refundId: '1',
        method: 'cash',
        amountMinor: 20_00,
        receipt: 'T03-R1',
        at: '2026-11-21T19:00:00Z',
      },
      {
        ...part,
        refundId: '2',
        method: 'card',
        amountMinor: 48_00,
        receipt: 'T03-R2',
        at: '2026-11-21T19:01:00Z',
      },
    ]
    const totalOf = (number: string) => refundPaper(order({ refunds }), venue, number)?.total.amount
    expect(['T03-R1', 'T03-R2'].map(totalOf)).toEqual(['€20.00', '€48.00'])

    const sumsOf = (parts: typeof refunds) => refundPaper(order({ refunds: parts }), venue, 'T03-R1')?.sums
    expect(sumsOf(refunds)).toEqual([{ name: 'On another receipt', amount: '−€48.00' }])
    expect(
      sumsOf(
        refunds.map(refund =>
          refund.method === 'card' ? { ...refund, status: 'due', receipt: undefined } : refund,
        ),
      ),
    ).toEqual([{ name: 'Refund still due, card', amount: '−€48.00' }])
  })

  it('for an exchange’s refund lists the returned ticket and the new one', () => {
    const step = { operationId: 'x', at: '2026-11-22T10:05:00Z', by: 'mira' }
    const from = [line({ eventName: 'The first choice', priceMinor: 85_70 })]
    const to = [line({ eventName: 'The second choice', priceMinor: 52_50, slot: 99 })]
    const exchanged = order({
      lines: to,
      exchanges: [{ ...step, from, to, differenceMinor: -33_20 }],
      refunds: [{ ...step, refundId: '1', lines: [], method: 'cash', amountMinor: 33_20, receipt: 'T03-R2' }],
    })
    expect(refundPaper(exchanged, venue)).toMatchObject({
      items: [
        { name: 'The first choice', detail: expect.stringMatching(/^Exchanged on/), each: '€85.70' },
        { name: 'The second choice', detail: expect.stringMatching(/^New ticket/), each: '€52.50' },
      ],
      total: { amount: '€33.20' },
    })
  })

  it('says “enjoy the show” only to a customer who has a ticket', () => {
    const closingOf = (status: 'sold' | 'void' | 'released') =>
      receiptPaper(order({ status }), { ...venue, note: undefined }).closing
    expect(closingOf('sold')).toBe('Thank you, and enjoy the show.')
    expect([closingOf('void'), closingOf('released')]).toEqual(['Thank you.', 'Thank you.'])
  })

  it('omits “enjoy the show” for a refund made after the show', () => {
    const closingAfter = (ms: number) => {
      const at = new Date(Date.parse(order().lines[0]?.eventStart ?? '') + ms).toISOString()
      const refund = { operationId: '1', refundId: '1', at, by: 'ann', lines: [], amountMinor: 1_00 }
      const refunds = [{ ...refund, method: 'cash' as const }]
      return receiptPaper(order({ refunds }), { ...venue, note: undefined }).closing
    }
    expect([closingAfter(-1), closingAfter(1)]).toEqual(['Thank you, and enjoy the show.', 'Thank you.'])
  })

  it('for a reservation shows who it is held for, and until when', () => {
    const reserved = {
      status: 'reserved',
      customerName: 'Lynch',
      reservedUntil: '2026-11-22T18:00:00Z',
    } as const
    expect(receiptPaper(order({ ...reserved, payments: [] }), venue)).toMatchObject({
      billTo: ['Lynch'],
      closing: expect.stringMatching(/^Reserved for you until .*22 Nov/),
    })
  })

  it('shows when tickets were exchanged, their replacements, and the change given on each visit', () => {
    const [sold, exchanged] = ['2026-11-21T18:42:00Z', '2026-11-22T10:05:00Z']
    const cash = { status: 'captured', method: 'cash' } as const
    const from = [line({ eventName: 'The first choice' })]
    const paper = receiptPaper(
      order({
        exchanges: [{ operationId: 'x', from, to: [], differenceMinor: 5_00, at: exchanged, by: 'mira' }],
        payments: [
          { ...cash, paymentId: '1', receipt: 'R1', at: sold, amountMinor: 30_00, tenderedMinor: 50_00 },
          { ...cash, paymentId: '2', receipt: 'R2', at: exchanged, amountMinor: 5_00 },
        ],
      }),
      venue,
    )
    expect(paper.items.at(-1)).toMatchObject({
      name: 'The first choice',
      detail: expect.stringMatching(/^Exchanged on .*22 Nov/),
      amount: '–',
    })
    expect(paper.settlement.map(({ name, amount }) => `${name} ${amount}`)).toEqual([
      'Cash €50.00',
      'Change €20.00',
      'Cash €5.00',
    ])
  })
})
