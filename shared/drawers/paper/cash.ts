import { amountOf } from '../figures'
import { type MadeKind, movementWays } from '../movement'
import { ownMethodCounts } from '../own-method-counts'
import { type Closing, differenceMinor, type ShiftReportSection } from '../report'
import { type CashTotals, type Count, type CountedCash, type Shift, safe } from '../shift'
import type { DocumentLine, DocumentSection, DocumentTexts } from './model'
import { type DrawerDocumentWriter, fact, section, writerOf } from './writer'

/** What a closed shift took in cash and by card, less refunds, and how the count differs from what was expected. */
export function summaryLines({ shift, report }: Closing, words: DocumentTexts): DocumentLine[] {
  const { cash = {}, cardMachines = [], cardsExpected } = shift.counts.at(-1) ?? {}
  const byCurrency = report.sections.flatMap(figures => {
    const { text, amount, total, methodLabel } = writerOf(words, figures.currency)
    const netOf = (method: string) => amountOf(figures.money.filter(row => row.method === method))
    const takings = (['cash', 'card'] as const).map(method => total(text.takings[method], netOf(method)))
    const offMinor = differenceMinor(shift, figures)
    return [
      ...(shift.drawer === safe && figures.money.length === 0 ? [] : takings),
      ...(figures.stripeMinor ? [amount(text.throughStripe, figures.stripeMinor)] : []),
      amount(text.cashExpected, figures.expectedMinor ?? 0),
      amount(text.cashCounted, cash[figures.currency] ?? 0),
      total(text.difference(offMinor), offMinor),
      ...ownMethodCounts(shift, figures).flatMap(own => [
        total(methodLabel(own), netOf(own.method)),
        ...(own.offMinor === 0
          ? []
          : [total(`${methodLabel(own)}: ${text.difference(own.offMinor)}`, own.offMinor)]),
      ]),
    ]
  })
  const { text, total } = writerOf(words, shift.currency)
  const cards = cardMachines.flatMap(({ terminalId, amountMinor }) => {
    const offMinor = amountMinor - (cardsExpected?.[terminalId] ?? amountMinor)
    return offMinor === 0 ? [] : total(text.cardDifference(terminalId), offMinor)
  })
  return [...byCurrency, ...cards]
}

/**
 * The lines from the float to the expected cash, followed by the counted cash.
 * @param rest the cash left in the drawer of a closed shift
 */
export function cashSections(
  shift: Shift,
  figures: ShiftReportSection,
  writer: DrawerDocumentWriter,
  rest?: CashTotals,
): DocumentSection[] {
  const { text, amount, tally, total } = writer
  const { currency, expectedMinor, cashOut } = figures
  const lines = [
    amount(text.float, shift.float[currency] ?? 0),
    ...figures.money.flatMap(row =>
      row.method !== 'cash'
        ? []
        : row.way === 'corrected'
          ? amount(text.cashWays[row.way], row.amountMinor)
          : tally(text.cashWays[row.way], [row]),
    ),
    ...figures.movements.flatMap(row =>
      row.kind === 'petty-cash' && cashOut
        ? []
        : tally(
            isReversal(shift, row)
              ? `${text.reversal}: ${text.movements[row.kind]}`
              : text.movements[row.kind],
            [row],
          ),
    ),
    ...(cashOut ?? []).map(movement =>
      amount(
        `${movement.amountMinor > 0 ? text.reversal : text.movements['petty-cash']}: ${movement.reason}`,
        movement.amountMinor,
      ),
    ),
  ]
  if (expectedMinor === undefined) return section(text.cash, lines)
  lines.push(total(text.expected, expectedMinor))
  const count = shift.counts.at(-1)
  if (!count) return section(text.cash, lines)
  const countedMinor = count.cash[currency] ?? 0
  const offMinor = differenceMinor(shift, figures)
  lines.push(amount(text.counted, countedMinor), total(text.difference(offMinor), offMinor))
  if (rest && shift.drawer !== safe) {
    const restMinor = rest[currency] ?? 0
    lines.push(amount(text.stays, restMinor), amount(text.toSafe, countedMinor - restMinor))
  }
  return [...section(text.cash, lines), ...section(text.pieces, pieceLines(count, currency, writer))]
}

/** For each of the venue's own methods, the cheques or vouchers that the drawer should hold, and their count. */
export function ownMethodSections(
  shift: Shift,
  figures: ShiftReportSection,
  { text, methodLabel, amount, tally, total }: DrawerDocumentWriter,
): DocumentSection[] {
  return ownMethodCounts(shift, figures).flatMap(({ items, countedMinor, offMinor, ...own }) =>
    section(methodLabel(own), [
      ...items.flatMap(item => tally(item.reference ?? text.noReference, [item])),
      total(text.expected, amountOf(items)),
      ...(countedMinor === undefined
        ? []
        : [amount(text.counted, countedMinor), total(text.difference(offMinor), offMinor)]),
    ]),
  )
}

/** Whether cash moved in the opposite direction to its movement kind. Promoter movements can go either way. */
function isReversal(
  { drawer }: Shift,
  { kind, amountMinor }: ShiftReportSection['movements'][number],
): boolean {
  if (kind === 'promoter' || !(kind in movementWays)) return false
  const { from, to } = movementWays[kind as MadeKind]
  const comesIn = drawer === safe ? to !== 'outside' && from !== 'safe' : to === 'drawer'
  return comesIn !== amountMinor > 0
}

/** The counted notes and coins, largest first. */
export const pieceLines = (
  { pieces = [] }: CountedCash,
  currency: string,
  { money, tally }: DrawerDocumentWriter,
): DocumentLine[] =>
  pieces
    .filter(piece => piece.currency === currency && piece.count > 0)
    .sort((one, other) => other.valueMinor - one.valueMinor)
    .flatMap(({ valueMinor, count }) =>
      tally(money(valueMinor), [{ count, amountMinor: count * valueMinor }]),
    )

/** Every count of a shift, including those superseded by a recount. */
export function countSections(
  { counts, spotCounts = [], currency }: Shift,
  words: DocumentTexts,
): DocumentSection[] {
  const { text, time, person, amount } = writerOf(words, currency)
  const besideCash = ({ cardMachines = [], vouchers }: Omit<CountedCash, 'cash'>) => [
    ...cardMachines.map(cardMachine =>
      amount(text.cardMachine(cardMachine.terminalId), cardMachine.amountMinor),
    ),
    ...fact(text.vouchers, vouchers?.toString()),
  ]
  const lines = counts.flatMap(({ cash, at, by, wasProvisional, ...others }, n): DocumentLine[] => [
    ...Object.entries(cash).map(([own, minor]) =>
      writerOf(words, own).amount(text.countNumbered(n + 1), minor),
    ),
    ...(counts.length > 1 ? besideCash(others) : []),
    {
      label: [time(at), person(by), ...(wasProvisional ? [text.wasProvisional] : [])].join(' · '),
      look: 'text',
    },
  ])
  const spots = spotCounts.flatMap((spotCount): DocumentLine[] => [
    amount(text.spotCount, spotCount.cashMinor),
    amount(text.difference(spotCount.differenceMinor), spotCount.differenceMinor),
    { label: `${time(spotCount.at)} · ${person(spotCount.by)}`, look: 'text' },
  ])
  return section(text.counts, [...spots, ...lines])
}

/**
 * Counted items other than cash: paper vouchers and card machines.
 * @param redeemed the number of vouchers redeemed in sales, if known
 */
export function otherCountSections(
  count: (CountedCash & Pick<Count, 'cardsExpected' | 'cardsOfShift'>) | undefined,
  redeemed: number | undefined,
  { text, format, amount, total }: DrawerDocumentWriter,
): DocumentSection[] {
  const { vouchers, cardMachines = [], cardsExpected, cardsOfShift } = count ?? {}
  const isCompared = redeemed !== undefined && (redeemed > 0 || vouchers !== undefined)
  return [
    ...section(text.voucherTitle, [
      ...(isCompared ? [{ label: text.redeemed, value: format.count(redeemed) }] : []),
      ...(vouchers === undefined ? [] : [{ label: text.vouchers, value: format.count(vouchers) }]),
    ]),
    ...cardMachines.flatMap(({ terminalId, amountMinor }) => {
      const counted = amount(text.counted, amountMinor)
      const expectedMinor = cardsExpected?.[terminalId]
      if (expectedMinor === undefined) return section(text.cardMachine(terminalId), [counted])
      const offMinor = amountMinor - expectedMinor
      const ownMinor = cardsOfShift?.[terminalId] ?? expectedMinor
      const parts = [
        amount(text.cards.ofShift, ownMinor),
        amount(text.cards.outside, expectedMinor - ownMinor),
      ]
      const lines = [
        ...(ownMinor === expectedMinor ? [] : parts),
        amount(text.cards.expected, expectedMinor),
        counted,
        total(text.difference(offMinor), offMinor),
      ]
      return section(text.cardMachine(terminalId), lines)
    }),
  ]
}
