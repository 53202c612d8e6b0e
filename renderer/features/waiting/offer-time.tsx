import { mayCall } from '#shared/users/roles'
import { useUser } from '../../stores/session'
import { terminal } from '../../transport'
import { FailureCallout } from '../../ui/failure-callout'
import { Select } from '../../ui/select'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = laterText.waitingText
const choices = [15, 30, 60, 120, 240, 720, 1_440, 2_880]
const inWords = (minutes: number) =>
  minutes % 60 === 0 ? text.lastsHours(minutes / 60) : text.lastsMinutes(minutes)

/** How long the venue's offers last. A manager can change it. */
export function OfferTime({ minutes }: { minutes: number }) {
  const { state, run } = useAction(async (wanted: string) => {
    await terminal.waiting.setOfferTime({ minutes: Number(wanted) })
  })
  if (!mayCall('manager', useUser()?.role)) return <p className="shrink-0">{inWords(minutes)}</p>
  return (
    <div className="grid max-w-2/3 shrink-0 gap-1">
      <FailureCallout state={state} />
      <Select
        label={text.offerTime}
        labelShown={false}
        size="small"
        value={String(minutes)}
        options={[...new Set([...choices, minutes])].map(choice => ({
          value: String(choice),
          label: inWords(choice),
        }))}
        onValue={run}
      />
    </div>
  )
}
