import type { SecondCluster } from '#shared/computers/second-cluster'
import { setChoosingCluster, useSecondCluster } from '../../../stores/second-cluster'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { secondClusterText as text } from '../../../ui/text/later'
import { computersOf, hasGivenWay } from './sides'

function adviceFor(second: SecondCluster): string {
  if (second.isStopped) return hasGivenWay(second) ? text.rejoining.title : text.advice.held
  if (second.choice?.state === 'agreed') return text.advice.kept
  return second.isSelling ? text.advice.bothSell : text.advice.otherWaits
}

/**
 * Warns on every staff screen that another cluster of this venue is running.
 * @param isAtStation omits the button, because a station's keyboard belongs to its scanner
 */
export function SecondClusterWarning({ isAtStation = false }: { isAtStation?: boolean }) {
  const second = useSecondCluster()
  if (!second) return null
  return (
    <Banner
      tone={second.isSelling ? 'danger' : 'warn'}
      title={text.runningOn(computersOf(second))}
      actions={!isAtStation && <Button onClick={() => setChoosingCluster(true)}>{text.open}</Button>}
    >
      {adviceFor(second)}
    </Banner>
  )
}
