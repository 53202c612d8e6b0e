import { FileText } from 'lucide-react'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { showDocument } from '../../ui/documents'
import { FailureCallout } from '../../ui/failure-callout'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useAnswer } from '../customers/use-answer'

const text = laterText.packsText
const ask = () => terminal.standstill.packs()

export const openPack = (eventId: string): Promise<void> =>
  terminal.standstill.pack({ eventId }).then(showDocument)

/** A line in the banner that points the user to this till's offline packs, if there are any. */
export function PackHint() {
  const packs = useAnswer(ask).answer?.packs ?? []
  return packs.length > 0 && <p className="text-ink text-label">{text.meanwhile}</p>
}

/** Offers the offline packs on this till's disk while the system is down, whether or not a user is signed in. */
export function SavedPacks() {
  const packs = useAnswer(ask).answer?.packs ?? []
  const { state, busy, run } = useAction(openPack)
  if (packs.length === 0) return null
  return (
    <aside
      aria-label={text.title}
      className="fixed bottom-40 left-2 grid max-h-60 w-50 grid-cols-1 gap-1.5 overflow-y-auto rounded-card border border-line-strong bg-surface p-3 shadow-raised print:hidden"
    >
      <p className="text-panel">{text.title}</p>
      {packs.map(({ eventId, title }) => (
        <Button
          key={eventId}
          size="touch-tight"
          busy={busy}
          icon={<FileText size={16} aria-hidden className="shrink-0" />}
          onClick={() => void run(eventId)}
        >
          <span className="line-clamp-2 grow whitespace-normal text-left text-meta">{title}</span>
        </Button>
      ))}
      <FailureCallout state={state} />
    </aside>
  )
}
