import type { Page } from '@playwright/test'

/** A text field, identified by its label. */
export interface VisibleField {
  label: string
  value: string
}

/** What a person sees at the counter at one moment. */
export interface Glance {
  /** Whether the selling keys apply: the counter is open, with no exchange and no PIN prompt. */
  isSelling: boolean
  event: string
  /** Digits typed outside any form: a ticket quantity or a cash amount. */
  typed: string
  /** The number of tickets in the basket for each price key. */
  byKey: Record<string, number>
  /** The name and price on each enabled price key. */
  promises: Record<string, string>
  tickets: number
  /** Whether all tickets in the basket are numbered seats. */
  areSeats: boolean
  total: string
  /** How many parts of a split payment have been entered. */
  parts: number
  /** The label of each enabled button that shows a shortcut key. */
  labels: Record<string, string>
  /** Every other field on the screen. */
  fields: VisibleField[]
  /** The label of the focused field. */
  focus: string
  lastSale: string
  /** Whether the arrow keys are moving over the seats, or the card that says who has a seat is open. */
  isAtSeat: boolean
  /** Notices and alerts that explain why an action was refused or what went wrong. */
  alerts: string[]
  /** Whether the total includes a discount, a fee or a tax on top of the tickets' prices. */
  hasExtras: boolean
  /** The places left, including access seats, as the open event's header shows them. */
  left: number | undefined
  /** The sum of the available seats in the map's zones. Undefined if there is no map or if a zone shows no number. */
  leftOnMap: number | undefined
  /** All visible text except the time left to pay, which changes constantly. */
  text: string
  isBusy: boolean
}

/** Takes a snapshot of the page without interacting with it. */
export async function glanceAt(page: Page): Promise<Glance> {
  // The TypeScript runner wraps named functions in a `__name` helper, which the page does not have.
  await page.evaluate('globalThis.__name ??= named => named')
  return page.evaluate(() => {
    const isSeen = (element: Element) => element.checkVisibility({ visibilityProperty: true })
    const all = <E extends Element = HTMLElement>(selector: string, root: ParentNode = document) =>
      [...root.querySelectorAll<E>(selector)].filter(isSeen)
    const textOf = (element: Element | null | undefined) =>
      (element instanceof HTMLElement ? element.innerText : '').replace(/\s+/g, ' ').trim()
    const labelOf = (field: Element) =>
      field.getAttribute('aria-label') ??
      (field as HTMLInputElement).labels?.[0]?.innerText.split('\n')[0]?.trim() ??
      ''

    const basket = document.querySelector('aside[aria-label="Basket"]')
    const keys = all<HTMLButtonElement>('[role=toolbar][aria-label="Price types"] button[aria-keyshortcuts]')
    const keyOf = (button: Element) => button.getAttribute('aria-keyshortcuts') ?? ''
    // A price key shows its name, its price, the quantity in the basket and the quantity that the next press will add.
    const wordsOf = (button: Element) => textOf(button).replace(/ ?[\d,]+ ×$/, '')
    const counted = keys.flatMap(button => {
      const count = /×(\d+)$/.exec(wordsOf(button))
      return count ? [[keyOf(button), Number(count[1])] as const] : []
    })
    const heading = textOf(basket?.querySelector('h2'))
    const fields = all<HTMLInputElement>('input, textarea').filter(
      field => !['radio', 'checkbox', 'button'].includes(field.type),
    )
    const isCash = (field: Element) => labelOf(field).startsWith('Cash received')
    const focused = document.activeElement
    // Typing replaces selected text.
    const isReplaced = (field: HTMLInputElement) =>
      field === focused && field.selectionStart === 0 && field.selectionEnd === field.value.length
    const head = textOf(document.querySelector('h1')?.closest('header'))
    // A notice can replace the line that shows the typed quantity, but the price keys show it too.
    const count = [
      ...all('p[role=status]').map(line => /^([\d.]+) × F1/.exec(textOf(line))?.[1]),
      ...keys.map(button => /(\d+) ×$/.exec(textOf(button))?.[1]),
    ]
    // The cluster's count includes access seats, so add them.
    const unclaimedIn = (text: string) => {
      const [, left, access = 0] = /(\d+) left(?: \+ (\d+) access)?/.exec(text.replaceAll(',', '')) ?? []
      return Number(left) + Number(access)
    }
    const left = unclaimedIn(head)
    const zones = all('[aria-label="Price zones"] [aria-pressed]').map(zone => unclaimedIn(textOf(zone)))
    return {
      isSelling:
        basket !== null && all('section[aria-label="Exchange"], form[aria-label*=approval]').length === 0,
      event: textOf(document.querySelector('h1')),
      typed: [...document.querySelectorAll('input')].find(isCash)?.value || count.find(Boolean) || '',
      byKey: Object.fromEntries(counted.sort()),
      promises: Object.fromEntries(
        keys
          .filter(button => !button.disabled)
          .map(button => [keyOf(button), wordsOf(button).replace(/ ×\d+$/, '')]),
      ),
      tickets: Number(/^\d[\d,]*/.exec(heading)?.[0].replace(',', '') ?? 0),
      areSeats: /seats?$/.test(heading),
      total: textOf(basket?.querySelector('output[aria-label="Total"]')),
      parts: document.querySelectorAll('section[aria-label="Payment"] li button').length,
      labels: Object.fromEntries(
        all('button[aria-keyshortcuts]:enabled').map(button => [keyOf(button), textOf(button)]),
      ),
      fields: fields
        .filter(field => !isCash(field))
        .map(field => ({ label: labelOf(field), value: isReplaced(field) ? '' : field.value })),
      focus: focused?.matches('input, textarea') ? labelOf(focused) : '',
      lastSale: textOf(all('[role=status][aria-label="Last sale"]')[0]),
      isAtSeat:
        all('section[aria-label*="seat "]').length > 0 ||
        all('p[role=status]').some(line => textOf(line).includes('selects or releases the seat')),
      alerts: [...all('[role=alert]'), ...all('form[aria-label*=approval]')].map(textOf).filter(Boolean),
      hasExtras: all('section[aria-label="Payment"] dl').length > 0,
      left: Number.isNaN(left) ? undefined : left,
      leftOnMap: zones.reduce((sum, count) => sum + count, 0) || undefined,
      text: textOf(document.body).replace(/\b\d+:\d\d\b/g, ''),
      isBusy: all('[aria-busy=true]').length > 0,
    }
  })
}
