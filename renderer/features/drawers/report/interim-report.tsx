import type { DrawersState, Interim } from '#shared/drawers/contract'
import { drawerPaper } from '#shared/drawers/paper/index'
import { markOf } from '#shared/drawers/shift'
import { Button } from '../../../ui/button'
import { drawerText } from '../../../ui/text/later'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { paperWords } from '../words'
import { PaperButtons } from './paper-buttons'
import { PaperView } from './paper-view'

/** An X report. */
export function InterimReport({
  venue,
  interim,
  onLeave,
}: {
  venue: DrawersState
  interim: Interim
  onLeave(): void
}) {
  useOwnKeys({ Escape: onLeave })
  return (
    <>
      <PaperButtons paper={{ is: 'x', shift: markOf(interim.shift) }}>
        <Button size="touch" keys="Escape" onClick={onLeave}>
          {drawerText.movement.back}
        </Button>
      </PaperButtons>
      <PaperView paper={drawerPaper({ is: 'x', interim }, paperWords(venue))} />
    </>
  )
}
