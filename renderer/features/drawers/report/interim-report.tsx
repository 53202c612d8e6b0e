import type { DrawersState, Interim } from '#shared/drawers/contract'
import { drawerPaper } from '#shared/drawers/paper/index'
import { markOf } from '#shared/drawers/shift'
import { paperWords } from '../words'
import { PaperButtons } from './paper-buttons'
import { PaperView } from './paper-view'

/** An X report. */
export function InterimReport({ house, interim }: { house: DrawersState; interim: Interim }) {
  return (
    <>
      <PaperButtons paper={{ is: 'x', shift: markOf(interim.shift) }} />
      <PaperView paper={drawerPaper({ is: 'x', interim }, paperWords(house))} />
    </>
  )
}
