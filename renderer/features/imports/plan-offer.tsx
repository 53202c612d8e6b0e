import { useLocation } from 'wouter'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { importsText } from '../../ui/text/later'
import { useWaitingPlan } from '../halls/files/waiting-plan'
import { hallsPath } from '../halls/paths'

/** Offers to preview a plan file in its hall, where the plan can be drawn. */
export function PlanOffer({ file }: { file: File }) {
  const [, navigate] = useLocation()
  function chooseHall() {
    useWaitingPlan.setState({ file })
    navigate(hallsPath)
  }
  return (
    <Callout tone="ok" title={importsText.plan.is}>
      <Button kind="primary" onClick={chooseHall}>
        {importsText.plan.chooseHall}
      </Button>
    </Callout>
  )
}
