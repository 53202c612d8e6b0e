import { useIsLocked } from '../../stores/missing'
import { missingText } from '../../ui/text/later'

/** A tag shown under a code that was locked by a restore. */
export function LockedTag({ kind, code }: { kind: 'gift' | 'voucher'; code: string }) {
  if (!useIsLocked(kind, code)) return null
  return (
    <span className="block w-full whitespace-normal font-sans text-meta text-warn">{missingText.locked}</span>
  )
}
