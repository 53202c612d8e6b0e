import { Check, Copy, TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { IconButton } from './button'
import { commonText } from './text'

const shownMs = 1_500

/** A button that copies `text`. Success is shown briefly; a failure is shown until the next attempt. */
export function CopyButton({ text, label, done }: { text: string; label: string; done: string }) {
  const [outcome, setOutcome] = useState<'copied' | 'refused'>()
  useEffect(() => {
    if (outcome !== 'copied') return
    const timer = setTimeout(() => setOutcome(undefined), shownMs)
    return () => clearTimeout(timer)
  }, [outcome])
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => setOutcome('copied'),
      () => setOutcome('refused'),
    )
  const says = outcome === 'refused' ? commonText.notCopied : outcome ? done : label
  return (
    <IconButton label={says} size="small" onClick={() => void copy()}>
      {outcome === undefined && <Copy size={14} aria-hidden />}
      {outcome === 'copied' && <Check size={14} aria-hidden className="text-ok" />}
      {outcome === 'refused' && <TriangleAlert size={14} aria-hidden className="text-warn" />}
    </IconButton>
  )
}
