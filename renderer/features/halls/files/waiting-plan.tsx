import { create } from 'zustand'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { importsText } from '../../../ui/text/later'

/** A plan file that was dropped on the import page. It is previewed in the next layout that is opened. */
export const useWaitingPlan = create<{ file?: File | undefined }>(() => ({}))

export function takeWaitingPlan(): File | undefined {
  const { file } = useWaitingPlan.getState()
  useWaitingPlan.setState({ file: undefined })
  return file
}

export function WaitingPlan() {
  const { file } = useWaitingPlan()
  return (
    file && (
      <Callout tone="ok" title={importsText.plan.waits(file.name)}>
        <Button size="small" onClick={takeWaitingPlan}>
          {importsText.cancel}
        </Button>
      </Callout>
    )
  )
}
