import { useLayoutEffect, useRef } from 'react'
import { flushSync } from 'react-dom'
import { hearKeys, pressAgain, withdraw } from '../heard-keys'
import { type BurstVerdict, createBursts, longestStallMs, type ScannerBurst, stalledStart } from './bursts'
import { focusedField, remember, type ScanTargetField, setValue } from './field'
import { roleOf } from './strokes'

type OnScan = (scan: ScannerBurst) => void
type IsScanIn = (field: ScanTargetField, scan: ScannerBurst) => boolean

/**
 * Listens for a barcode scanner on every screen, ahead of all other key listeners. Keys that turn out to be typed by a
 * person are passed on a moment later, in order. In a field, characters appear immediately and are removed if they were a
 * scan.
 * @param isScanIn decides whether fast input in a field is a scan when no Enter or Tab follows, since password managers
 * type as fast as scanners. In a field with `data-keeps-fast-keys`, it is consulted for all fast input.
 * @param options.atOnce end a scan at its Enter or Tab, without waiting for another code
 */
export function useScans(isScanIn: IsScanIn, onScan: OnScan, { atOnce = false } = {}): void {
  const latest = useRef(onScan)
  latest.current = onScan
  // A busy page handles keys before running passive effects, so `useEffect` could miss the start of a code.
  useLayoutEffect(() => listen(isScanIn, scan => latest.current(scan), atOnce), [isScanIn, atOnce])
}

/** Keys awaiting a verdict. In a field they have already been typed, and `restore` removes them. */
interface PendingKeys {
  keys: KeyboardEvent[]
  field: ScanTargetField | undefined
  restore: (() => void) | undefined
}

function listen(isScanIn: IsScanIn, onScan: OnScan, atOnce: boolean): () => void {
  const bursts = createBursts()
  let waiting: PendingKeys | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let endedAt = Number.NEGATIVE_INFINITY

  function settle(verdict: BurstVerdict | undefined) {
    if (!verdict || !waiting) return
    const { keys, field, restore } = waiting
    waiting = undefined
    if (verdict === 'typed') {
      // The next key may already be queued, so render the effect of these keys synchronously.
      if (!field) for (const key of keys) flushSync(() => pressAgain(key, 'scanner'))
    } else if (
      !field ||
      (verdict.isEnded && field.dataset.keepsFastKeys === undefined) ||
      isScanIn(field, verdict)
    ) {
      withdraw(keys)
      restore?.()
      const start = stalledStart(verdict)
      if (start && field?.value.endsWith(start)) setValue(field, field.value.slice(0, -start.length))
      onScan(verdict)
    } else if (verdict.isEnded) {
      // Enter or Tab was held back, so replay all the keys in order.
      restore?.()
      for (const key of keys) pressAgain(key, 'scanner')
    }
  }

  const stopHearing = hearKeys('scanner', event => {
    const role = roleOf(event)
    // The line feed after a carriage return.
    if (!waiting && (role === 'end' || role === 'filler') && event.timeStamp - endedAt <= bursts.patienceMs())
      return true
    const { verdict, waits } = bursts.press(event)
    settle(verdict)
    if (!waits) return false
    waiting ??= begin(focusedField())
    waiting.keys.push(event)
    if (atOnce && role === 'end') {
      endedAt = event.timeStamp
      settle(bursts.quiet())
      return true
    }
    const goesOn = waiting.field !== undefined && role === 'character'
    // A busy computer delivers keys late. If this key was passed through, waiting costs nothing, so wait longer and
    // decide from the next key's timestamp.
    const waitMs = goesOn ? longestStallMs : bursts.patienceMs()
    clearTimeout(timer)
    timer = setTimeout(() => settle(bursts.quiet()), waitMs + 5)
    return !goesOn
  })
  return () => {
    clearTimeout(timer)
    stopHearing()
  }
}

const begin = (field: ScanTargetField | undefined): PendingKeys => ({
  keys: [],
  field,
  restore: field && remember(field),
})
