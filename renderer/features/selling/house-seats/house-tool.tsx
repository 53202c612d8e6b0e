import { newId } from '#shared/base/ids'
import { usualHoldRules } from '#shared/house-seats/rules'
import { type BlockTerms, rangesOf, slotCount } from '#shared/selling/block'
import { basketActs, notify } from '../../../sale/page-till'
import { useInventory } from '../../../stores/inventory'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { useHelpTopic } from '../../../ui/help-topic'
import { basketText } from '../../../ui/text'
import { laterText } from '../../../ui/text/later'
import { useFormAction } from '../../../ui/use-form-action'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { closeTool } from '../basket/basket-tool'
import { HoldForm } from './hold-form'
import { toldOfRun } from './in-run'

const text = laterText.houseSeatsText

/** Turns the basket's places into house seats. */
export function HouseTool() {
  useHelpTopic('counter/house-seats')
  const rules = useInventory(now => (now.status === 'shown' && now.inventory.holdRules) || usualHoldRules)
  const event = useInventory(now => (now.status === 'shown' ? now.inventory.event : undefined))
  const root = useOwnKeys<HTMLFormElement>({ Escape: closeTool, Enter: () => root.current?.requestSubmit() })
  const { state, busy, run } = useFormAction(async (terms: BlockTerms, isInRun: boolean) => {
    const lines = await basketActs.giveToHouse(ids => terminal.blocks.blockBasket({ ...ids, ...terms }))
    if (!lines) return
    closeTool()
    if (!isInRun) return
    const said: string[] = []
    for (const eventId of new Set(lines.map(line => line.eventId))) {
      const ranges = rangesOf(lines.filter(line => line.eventId === eventId))
      const step = terminal.holds.blockInRun({ operationId: newId(), eventId, ranges, ...terms })
      said.push((await toldOfRun(step, slotCount(ranges), 'taken')).next)
    }
    notify({ tone: 'warn', what: text.held(lines.length), next: said.join(' ') })
  })
  return (
    <div className="grid grid-cols-1 gap-1 border-line border-t bg-sunken px-3 pt-1 pb-2">
      <p className="flex items-center justify-between text-label">
        {text.form.title}
        <Button kind="quiet" size="tight" keys="Escape" onClick={closeTool}>
          {basketText.cancel}
        </Button>
      </p>
      {event && <HoldForm ref={root} rules={rules} event={event} busy={busy} hasFocus onHold={run} />}
      <FailureCallout state={state} />
    </div>
  )
}
