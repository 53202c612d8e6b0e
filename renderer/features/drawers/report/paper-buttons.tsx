import type { ReactNode } from 'react'
import { newId } from '#shared/base/ids'
import type { DrawerDocumentName } from '#shared/paper/contract'
import { hasReceiptPrinter } from '#shared/paper/till-printers'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { showDocument } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import { printingText } from '../../../ui/text'
import { drawerText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { needsHelp } from '../../paper/shown-job'

const numberOf = (paper: DrawerDocumentName) => (paper.is === 'slip' ? paper.number : paper.shift.number)

/** Prints a drawer document or opens it as a PDF, and shows the result of the last print. */
export function PaperButtons({ paper, children }: { paper: DrawerDocumentName; children?: ReactNode }) {
  const desk = usePaper()
  const hasPrinter =
    desk.known &&
    hasReceiptPrinter({ printer: desk.printer.settings, systemPrinter: desk.printer.systemPrinter })
  const job = (desk.known ? desk.jobs : []).find(
    ({ drawerPaper: own }) => own?.is === paper.is && numberOf(own) === numberOf(paper),
  )
  const { state, run } = useAction(async (as: 'roll' | 'pdf') => {
    const step = { operationId: newId(), paper }
    if (as === 'roll') await terminal.paper.printDrawerPaper(step)
    else showDocument(await terminal.paper.drawerPdf(step))
  })
  useOwnKeys({ 'Alt+P': () => void run(hasPrinter ? 'roll' : 'pdf'), 'Alt+V': () => void run('pdf') })
  return (
    <>
      <div className="flex flex-wrap items-center gap-1.5 print:hidden">
        {children}
        {hasPrinter && (
          <Button size="touch" keys="Alt+P" onClick={() => void run('roll')}>
            {text.print}
          </Button>
        )}
        <Button size="touch" keys="Alt+V" onClick={() => void run('pdf')}>
          {printingText.document}
        </Button>
        <p role="status" className={job && needsHelp(job) ? 'pl-2 text-warn' : 'pl-2 text-ink-soft'}>
          {job && [printingText.title(job), printingText.detail(job)].filter(Boolean).join('. ')}
        </p>
      </div>
      <FailureCallout state={state} />
    </>
  )
}
