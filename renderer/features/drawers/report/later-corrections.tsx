import type { Closing } from '#shared/drawers/report'
import { sinceClosing, takenIn } from '#shared/drawers/since-closing'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { FailureCallout } from '../../../ui/failure-callout'
import { formatMoney } from '../../../ui/text'
import { drawerText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'

const text = drawerText.since

/** What has been corrected since a Z report was sealed, so that no manager corrects the same difference again. */
export function LaterCorrections({ closing, today }: { closing: Closing; today: string }) {
  const { day, currency } = closing.shift
  const { answer, state } = useRead(async () => {
    const [[page], { movements }] = await Promise.all([
      terminal.reports.read([{ names: ['by-shift'], filter: { from: day, until: day, currency } }]),
      terminal.drawers.days({ from: day, until: today }),
    ])
    return sinceClosing(closing, { currency, movements, taken: takenIn(page?.reports[0]?.rows ?? []) })
  })
  if (!answer) return <FailureCallout state={state} />
  const { rebookedMinor, correctedMinor, leftMinor } = answer
  if (rebookedMinor === 0 && correctedMinor === 0) return null
  const sum = (minor: number) => formatMoney(Math.abs(minor), currency)
  return (
    <Callout
      tone={leftMinor === 0 ? 'ok' : 'warn'}
      title={leftMinor === 0 ? text.settled : text.left(sum(leftMinor), leftMinor < 0)}
    >
      {rebookedMinor !== 0 && <p>{text.rebooked(sum(rebookedMinor), rebookedMinor > 0)}</p>}
      {correctedMinor !== 0 && <p>{text.corrected(sum(correctedMinor), correctedMinor > 0)}</p>}
      <p>{text.atClosing}</p>
    </Callout>
  )
}
