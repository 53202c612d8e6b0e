import type { DrawersState, Interim } from '#shared/contract/drawers'
import { drawerPaper } from '#shared/drawer/paper/index'
import { markOf } from '#shared/drawer/shift'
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
