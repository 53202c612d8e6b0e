import { TriangleAlert } from 'lucide-react'
import type { PrintJobStatus } from '#shared/paper/contract'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { FailureCallout } from '../../../ui/failure-callout'
import { printingText } from '../../../ui/text'
import { useAction } from '../../../ui/use-action'
import { adviceOn } from '../../paper/printer-trouble'
import { mayPrint, needsHelp, printedTogether, waitingBehind } from '../../paper/shown-job'
import { keyOf } from '../keys/keys'
import { openJobDocument, useMaking } from './documents'
import { printAgain } from './print-again'

const dismiss = async (jobs: readonly PrintJobStatus[]) => {
  for (const { jobId } of jobs) await terminal.paper.dismiss({ jobId })
}

/** Shows that the printer needs attention. The sale is complete, and the next one can go ahead. */
export function Trouble({
  job,
  jobs,
  isBrief,
}: {
  job: PrintJobStatus
  jobs: readonly PrintJobStatus[]
  isBrief: boolean
}) {
  const { making } = useMaking()
  const printing = useAction(printAgain)
  const together = printedTogether(job, jobs)
  const isSeveral = together.length > 1
  const others = jobs.filter(needsHelp).length - Math.max(1, together.length)
  const leaving = useAction(dismiss)
  const waiting = waitingBehind(job, jobs)
  // A till may have two printers.
  const name = usePaper(paper => paper.known && paper.printer.state === job.problem && paper.printer.name)
  const detail = printingText.detail(job, job.problem && adviceOn(job.problem, name || undefined))
  const ifRoom = isBrief && 'low:hidden'
  const documentName = job.drawerPaper ? undefined : printingText.ticketsOf(job.number)
  return (
    <section
      role="status"
      aria-label={printingText.label}
      className={classes(
        'flex shrink-0 flex-wrap items-start gap-x-2 border-warn-line border-b bg-warn-soft px-4 py-2 text-meta',
        isBrief && 'low:py-1',
      )}
    >
      <TriangleAlert aria-hidden className="mt-0.5 size-4 shrink-0 text-warn" />
      <div className="min-w-0 flex-1">
        <p className="truncate font-semibold">
          {isSeveral ? printingText.several(together.length) : printingText.title(job)}
        </p>
        {isSeveral && (
          <p className={classes('truncate text-ink-soft', ifRoom)}>
            {together.map(({ number }) => number).join(', ')}
          </p>
        )}
        {detail && (
          <p className={classes('whitespace-pre-line text-ink-soft', isBrief && 'low:line-clamp-1')}>
            {name && <span className={classes(ifRoom)}>{name}: </span>}
            {detail}
          </p>
        )}
        {waiting.length > 0 && (
          <p className={classes('truncate text-ink-soft', ifRoom)}>
            {printingText.alsoWaiting(waiting.join(', '))}
          </p>
        )}
        {others > 0 && <p className={classes('text-ink-soft', ifRoom)}>{printingText.others(others)}</p>}
      </div>
      <div className={classes('flex w-full flex-wrap gap-2 pt-2 pl-6', ifRoom)}>
        {mayPrint(job) && (
          <Button
            size="touch"
            keys={keyOf('printAgain')}
            busy={printing.busy}
            onClick={() => void printing.run()}
          >
            {isSeveral ? printingText.all(together.length) : printingText.again}
          </Button>
        )}
        {/* Opens the tickets of the newest job, whose customer is still here. */}
        <Button
          size="touch"
          className="px-3"
          busy={making}
          aria-label={documentName}
          title={documentName}
          onClick={() => void openJobDocument(job)}
        >
          {printingText.document}
        </Button>
        <Button
          kind="quiet"
          size="touch"
          className="px-2"
          busy={leaving.busy}
          onClick={() => void leaving.run(isSeveral ? together : [job])}
        >
          {isSeveral ? printingText.leaveAll : printingText.leave}
        </Button>
      </div>
      <FailureCallout state={printing.state} />
      <FailureCallout state={leaving.state} />
    </section>
  )
}
