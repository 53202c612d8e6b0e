import { useRef } from 'react'
import { readCollectCode } from '#shared/audience/collect-code'
import type { ScannerBurst } from '../../../ui/scanner/bursts'
import { readingsOf } from '../../../ui/scanner/strokes'
import { useScans } from '../../../ui/scanner/use-scans'
import { collect } from '../state/service'
import { leave, useVisit } from '../state/visit'

/** A scanner keeps reading a code for as long as the customer holds it there. */
const sameScanMs = 5_000

const codesIn = ({ codes }: ScannerBurst) => readingsOf(codes[0] ?? []).map(({ text }) => text.slice(0, 400))

const isCollectCode = (_field: unknown, scan: ScannerBurst) => codesIn(scan).some(readCollectCode)

/** On any kiosk screen, scanning a code collects its order without a touch. The code is not left in any field. */
export function useScanner(): void {
  const last = useRef({ code: '', at: 0 })
  useScans(isCollectCode, scan => {
    const codes = codesIn(scan)
    const isAgain = codes[0] === last.current.code && performance.now() - last.current.at < sameScanMs
    last.current = { code: codes[0] ?? '', at: performance.now() }
    const { service } = useVisit.getState()
    if (isAgain || service?.is === 'working') return
    if (service) leave()
    void collect(codes)
  })
}
