import { Mailbox, X } from 'lucide-react'
import { useTill } from '../../../sale/page-till'
import { IconButton } from '../../../ui/button'
import { tenderText } from '../../../ui/text'

const text = tenderText.reserve

/** Shows that this sale's tickets will not be printed now, and who will collect them. */
export function CollectorLine() {
  const name = useTill(({ collector, buyer }) => collector && (collector.customerName ?? buyer?.name ?? ''))
  if (name === undefined) return null
  return (
    <p
      role="status"
      className="flex shrink-0 items-center gap-2 border-accent-line border-t bg-accent-soft pr-2 pl-4 text-accent text-label"
    >
      <Mailbox size={16} aria-hidden className="shrink-0" />
      <span className="min-w-0 grow truncate">{text.leftFor(name)}</span>
      <IconButton
        label={text.notLeft}
        size="small"
        onClick={() => useTill.setState({ collector: undefined })}
      >
        <X size={16} aria-hidden />
      </IconButton>
    </p>
  )
}
