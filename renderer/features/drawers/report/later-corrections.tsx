import type { Closing } from '#shared/drawers/report'
import type { sinceClosing } from '#shared/drawers/since-closing'
import { useReportingCopy } from '../../../stores/reporting-copy'
import { Callout } from '../../../ui/banner'
import { FailureCallout } from '../../../ui/failure-callout'
import { formatMoney } from '../../../ui/text'
import { drawerText } from '../../../ui/text/later'
import { FromBackupNote } from '../from-backup-note'
import { useSinceClosing } from './use-since-closing'

const text = drawerText.since

/** Lists the corrections made since a Z report was sealed, so that the same difference is not corrected twice. */
export function LaterCorrections({ closing, today }: { closing: Closing; today: string }) {
  const { answer, state } = useSinceClosing(closing, today)
  const isOpening = useReportingCopy(({ phase }) => phase === 'opening' || phase === 'rebuilding')
  return (
    <>
      {!answer?.recoveredMinor && <FromBackupNote shift={closing.shift} />}
      {answer ? (
        <Changes answer={answer} currency={closing.shift.currency} />
      ) : isOpening && state.status === 'failed' ? (
        <Callout tone="info" title={text.checking} />
      ) : (
        <FailureCallout state={state} />
      )}
    </>
  )
}

function Changes({ answer, currency }: { answer: ReturnType<typeof sinceClosing>; currency: string }) {
  const { recoveredMinor, rebookedMinor, correctedMinor, leftMinor } = answer
  if (recoveredMinor === 0 && rebookedMinor === 0 && correctedMinor === 0) return null
  const sum = (minor: number) => formatMoney(Math.abs(minor), currency)
  return (
    <Callout
      tone={leftMinor === 0 ? 'ok' : 'warn'}
      title={leftMinor === 0 ? text.settled : text.left(sum(leftMinor), leftMinor < 0)}
    >
      {recoveredMinor !== 0 && <p>{text.recovered(sum(recoveredMinor), recoveredMinor < 0)}</p>}
      {rebookedMinor !== 0 && <p>{text.rebooked(sum(rebookedMinor), rebookedMinor > 0)}</p>}
      {correctedMinor !== 0 && <p>{text.corrected(sum(correctedMinor), correctedMinor > 0)}</p>}
      <p>{text.atClosing}</p>
    </Callout>
  )
}
