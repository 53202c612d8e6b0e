import { setTimeout as delay } from 'node:timers/promises'
import type { Page } from '@playwright/test'
import { keysOf, type Scanner, type ScannerKey } from '#shared/testing/scanner'

/** The gap between a barcode scanner's keystrokes. */
const gapMs = 3
/** The shortest time in which a person can press a key after the beep. */
const beepMs = 60

/**
 * Types a code as a barcode scanner does, followed by Enter by default. All keys are sent together, each with its own
 * timestamp, because awaiting each key on a busy machine would be slow enough to look like human typing. `lateMs` delays
 * every key after the first, as a busy computer does.
 */
export async function scan(
  page: Page,
  code: string,
  scanner: Scanner & { end?: string; lateMs?: number } = {},
): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const keys = keysOf(code + (scanner.end ?? '\r'), scanner)
  const begun = Date.now()
  const send = (key: ScannerKey, place: number) => {
    const { text, ...event } = { ...eventOf(key), timestamp: (begun + place * gapMs) / 1_000 }
    return Promise.all([
      session.send('Input.dispatchKeyEvent', { type: 'keyDown', ...event, text }),
      session.send('Input.dispatchKeyEvent', { type: 'keyUp', ...event }),
    ])
  }
  const first = keys.findIndex(({ key }) => key.length === 1)
  const late = scanner.lateMs === undefined ? undefined : delay(scanner.lateMs)
  await Promise.all(
    keys.map((key, place) => (late && place > first ? late.then(() => send(key, place)) : send(key, place))),
  )
  await session.detach()
  await delay(Math.max(0, begun + keys.length * gapMs + beepMs - Date.now()))
}

/** Chromium relies on these key codes to submit a form and move the focus. */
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
