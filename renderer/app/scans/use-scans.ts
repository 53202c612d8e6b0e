import { useEffect, useRef } from 'react'
import { hearKeys, pressAgain, withdraw } from '../../ui/heard-keys'
import { createBursts, longestStallMs, type Scan, type Verdict } from '../../ui/scanner/bursts'
import { roleOf } from '../../ui/scanner/strokes'
import { type Field, focusedField, remember, takesScans } from './fields'
import { guess } from './recognise'

type OnScan = (scan: Scan) => void

/**
 * Listens for a barcode scanner on every screen, ahead of all other key listeners. Keys that turn out to be a person's
 * are passed on a moment later, in order. In a field, characters appear at once and are removed if they were a scan.
 */
export function useScans(onScan: OnScan): void {
  const latest = useRef(onScan)
  latest.current = onScan
  useEffect(() => listen(scan => latest.current(scan)), [])
}

/** Keys that wait for their verdict. In a field they have gone on already, and `restore` takes them out again. */
interface Waiting {
  keys: KeyboardEvent[]
  field: Field | undefined
  restore: (() => void) | undefined
}

function listen(onScan: OnScan): () => void {
  const bursts = createBursts()
  let waiting: Waiting | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  function settle(verdict: Verdict | undefined) {
    if (!verdict || !waiting) return
    const { keys, field, restore } = waiting
    waiting = undefined
    if (verdict === 'typed') {
      if (!field) for (const key of keys) pressAgain(key, 'scanner')
    } else if (!field || !isMeantFor(field, verdict)) {
      withdraw(keys)
      restore?.()
      onScan(verdict)
    }
  }

  const stopHearing = hearKeys('scanner', event => {
    const { verdict, waits } = bursts.press(event)
    settle(verdict)
    if (!waits) return false
    waiting ??= begin(focusedField())
    waiting.keys.push(event)
    const goesOn = waiting.field !== undefined && roleOf(event) === 'character'
    // A busy computer delivers keys late. Nobody waits for one that has gone on, so the next one's timestamp may decide.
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

const begin = (field: Field | undefined): Waiting => ({ keys: [], field, restore: field && remember(field) })

/** Password managers type as fast as scanners. Without Enter or Tab, text stays unless it looks like a barcode. */
const isMeantFor = (field: Field, scan: Scan) =>
  !scan.isEnded && !takesScans(field) && ['code', 'text', 'other'].includes(guess(scan).is)
