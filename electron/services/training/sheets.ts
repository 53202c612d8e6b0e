import type { Exercise } from '#shared/training/exercises'
import { afterOrder, emptySheet, type TrainingSheet, ticked } from '#shared/training/sheet'
import { type ObservableState, toldState } from '../../data/replica'
import type { DrawerDone } from '../drawers'
import type { DoneStep } from '../selling'

interface StepEmitter<Step> {
  onDone(listener: (done: Step) => void): unknown
}

/** Assesses everything done at the training counter. @returns each trainee's sheet, by username */
export function keepSheets(
  offered: readonly Exercise[],
  { selling, drawers }: { selling: StepEmitter<DoneStep>; drawers: StepEmitter<DrawerDone> },
): (username: string) => ObservableState<TrainingSheet> {
  const sheets = new Map<string, ReturnType<typeof toldState<TrainingSheet>>>()
  const sheetOf = (username: string) => {
    const sheet = sheets.get(username) ?? toldState(emptySheet(offered))
    sheets.set(username, sheet)
    return sheet
  }
  selling.onDone(({ order, isUnattended }) => {
    if (isUnattended) return
    const sheet = sheetOf(order.steps?.at(-1)?.by ?? order.seller)
    sheet.set(afterOrder(sheet.state(), order))
  })
  drawers.onDone(done => {
    if (done.is !== 'closed') return
    const sheet = sheetOf(done.closing.by)
    sheet.set(ticked(sheet.state(), ['shift']))
  })
  return sheetOf
}
