import { FileText, Mail, Printer, PrinterCheck } from 'lucide-react'
import type { PrintJobStatus } from '#shared/paper/contract'
import { useTill } from '../../../sale/page-till'
import type { LastSale } from '../../../sale/payment/sale'
import { usePaper } from '../../../stores/paper'
import { trainingId } from '../../../transport/training-memory'
import { Button } from '../../../ui/button'
import { loadedBeside } from '../../../ui/loaded-later'
import { printingText } from '../../../ui/text'
import { needsHelp, shownJob } from '../../paper/shown-job'
import { keyOf } from '../keys/keys'
import { documentOf, openDocument, useMaking } from './documents'
import { mailLastPapers } from './mailing'

/** A sale, or an order whose tickets were exchanged. */
type PrintableSale = Pick<LastSale, 'orderId' | 'as' | 'hasOnlyReceipt' | 'isForCollection'>

const Trouble = loadedBeside('Trouble', () => import('./trouble'))

/**
 * Shows the last sale's print status and a button for its document, or else an earlier print job that needs attention.
 * @param isBrief whether the space is needed for the next customer's tickets. If so, a short window shows a problem in
 * two lines.
 */
export function PaperLine({ sale, isBrief = false }: { sale: PrintableSale | undefined; isBrief?: boolean }) {
  const paper = usePaper()
  const job = paper.known ? shownJob(paper.jobs, sale?.orderId) : undefined
  if (job && needsHelp(job))
    return <Trouble key={job.jobId} job={job} jobs={paper.known ? paper.jobs : []} isBrief={isBrief} />
  if (!sale) return null
  return <Quiet job={job} sale={sale} hasPrinter={paper.known && paper.printer.state !== 'none'} />
}

function Quiet({
  job,
  sale,
  hasPrinter,
}: {
  job: PrintJobStatus | undefined
  sale: PrintableSale
  hasPrinter: boolean
}) {
  const { making } = useMaking()
  // During a payment, the shortcut's letter has another meaning.
  const isOpen = useTill(state => state.sale.step === 'open')
  const what = documentOf(sale)
  const Icon = job?.state === 'printed' ? PrinterCheck : job ? Printer : FileText
  const name = sale.as === 'reserved' ? 'reservation' : what
  return (
    <section
      role="status"
      aria-label={printingText.label}
      className="flex h-10 shrink-0 items-center gap-2 border-line border-b bg-surface pr-2 pl-4 text-ink-soft text-meta"
    >
      <Icon aria-hidden className="size-4 shrink-0 text-ink-faint" />
      <p className="min-w-0 grow truncate">
        {sale.isForCollection
          ? printingText.left
          : job
            ? printingText.title(job)
            : printingText.noJob(name, hasPrinter)}
      </p>
      <Button
        kind="quiet"
        size="tight"
        keys={isOpen ? keyOf('document') : undefined}
        keyTip="below"
        busy={making}
        aria-label={printingText.asDocument(name)}
        title={printingText.asDocument(name)}
        onClick={() => void openDocument(sale.orderId, what)}
      >
        {printingText.document}
      </Button>
      {!trainingId && (
        <Button
          kind="quiet"
          size="tight"
          keys={isOpen ? keyOf('mail') : undefined}
          keyTip="below"
          aria-label={printingText.mail}
          title={printingText.mail}
          onClick={mailLastPapers}
        >
          <Mail aria-hidden className="size-4" />
        </Button>
      )}
    </section>
  )
}
