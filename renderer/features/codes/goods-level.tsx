import { useTerminal } from '../../stores/terminal'
import { codesText } from '../../ui/text/later'
import { LevelCallout } from '../settings/parts/level-callout'

/** Says that the counter sells no goods until the house's level is raised. */
export function GoodsLevel() {
  const isRaised = useTerminal(state => state.welcome?.goods?.isRaised)
  return isRaised === false && <LevelCallout why={codesText.needsLevel} />
}
