import type { Page } from '@playwright/test'

/** A field that takes text, as its label names it. */
export interface Field {
  label: string
  value: string
}

/** What a person sees at the counter at one moment. */
export interface Glance {
  /** Where the keys of a sale mean what they say: at the counter, without an exchange or a question for a PIN. */
  isSelling: boolean
  event: string
  /** What is typed and belongs to no form: a number of tickets, or cash. */
  typed: string
  /** How many tickets stand in the basket, by their price key. */
  byKey: Record<string, number>
  /** What each price key promises: its name and price. A key that cannot be pressed is not among them. */
  promises: Record<string, string>
  tickets: number
  /** Every one of them is a numbered seat. */
  areSeats: boolean
  total: string
  /** Every other field on the screen. */
  fields: Field[]
  /** The label of the field that has the keyboard. */
  focus: string
  lastSale: string
  /** Notices and alerts: why something is not done, or what went wrong. */
  alerts: string[]
  /** A discount, a fee or a tax stands between the tickets' prices and the sum. */
  hasExtras: boolean
  /** The places left, as the open event's head tells them. */
  left: number | undefined
  /** The free seats of the map, as its zones count them; undefined without a map, or where a zone tells no number. */
  leftOnMap: number | undefined
  /** Everything that can be read, without the time that is left to pay, which never stands still. */
  text: string
  isBusy: boolean
}

/** Looks at the page once, without touching it. */
export async function glanceAt(page: Page): Promise<Glance> {
  // What runs TypeScript here names functions with a helper that the page does not have.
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
    // What stands on a key: its name and price, how many are in the basket, how many the next press adds.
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
    // What is typed next takes the place of a text that is selected.
    const isReplaced = (field: HTMLInputElement) =>
      field === focused && field.selectionStart === 0 && field.selectionEnd === field.value.length
    const head = textOf(document.querySelector('h1')?.closest('header'))
    const count = all('p[role=status]').map(line => /^([\d.]+) × F1/.exec(textOf(line))?.[1])
    const left = /([\d,]+) left/.exec(head)?.[1]?.replace(',', '')
    const zones = all('[aria-label="Price zones"] [aria-pressed]').map(zone =>
      Number(/([\d,]+) left$/.exec(textOf(zone))?.[1]?.replace(',', '')),
    )
    return {
      isSelling:
        basket !== null && all('section[aria-label="Exchange"], form[aria-label*=approve]').length === 0,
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
      fields: fields
        .filter(field => !isCash(field))
        .map(field => ({ label: labelOf(field), value: isReplaced(field) ? '' : field.value })),
      focus: focused?.matches('input, textarea') ? labelOf(focused) : '',
      lastSale: textOf(all('[role=status][aria-label="Last sale"]')[0]),
      alerts: [...all('[role=alert]'), ...all('form[aria-label*=approve]')].map(textOf).filter(Boolean),
      hasExtras: all('section[aria-label="Tender"] dl').length > 0,
      left: left === undefined ? undefined : Number(left),
      leftOnMap: zones.reduce((sum, count) => sum + count, 0) || undefined,
      text: textOf(document.body).replace(/\b\d+:\d\d\b/g, ''),
      isBusy: all('[aria-busy=true]').length > 0,
    }
  })
}
