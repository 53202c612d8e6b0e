import { setTimeout as delay } from 'node:timers/promises'
import type { Page } from '@playwright/test'
import { keysOf, type Scanner, type ScannerKey } from '#shared/testing/scanner'

/** Between two keys of a barcode scanner. */
const gapMs = 3
/** No hand presses a key sooner after the beep. */
const beepMs = 60

/**
 * Types a code as a barcode scanner does; unless told otherwise, with Enter after it. Sends all keys at once, each with
 * its own timestamp: on a busy machine, awaiting each key would be so slow that the page would take it for a person's.
 */
export async function scan(
  page: Page,
  code: string,
  scanner: Scanner & { end?: string } = {},
): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const keys = keysOf(code + (scanner.end ?? '\r'), scanner)
  const begun = Date.now()
  await Promise.all(
    keys.flatMap((key, place) => {
      const { text, ...event } = { ...eventOf(key), timestamp: (begun + place * gapMs) / 1_000 }
      return [
        session.send('Input.dispatchKeyEvent', { type: 'keyDown', ...event, text }),
        session.send('Input.dispatchKeyEvent', { type: 'keyUp', ...event }),
      ]
    }),
  )
  await session.detach()
  await delay(Math.max(0, begun + keys.length * gapMs + beepMs - Date.now()))
}

/** Chromium submits a form and moves the focus by these numbers. */
const keyCodes: Record<string, number> = { Enter: 13, Tab: 9 }

function eventOf({ key, code, shiftKey, ctrlKey, altKey }: ScannerKey) {
  const isTyped = key.length === 1 && ctrlKey === altKey
  return {
    key,
    code,
    text: key === 'Enter' ? '\r' : isTyped ? key : '',
    windowsVirtualKeyCode: keyCodes[key] ?? 0,
    modifiers: Number(altKey) + 2 * Number(ctrlKey) + 8 * Number(shiftKey),
  }
}
