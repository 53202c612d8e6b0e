import { useTerminal } from '../../stores/terminal'
import { codesText } from '../../ui/text/later'
import { FormatVersionCallout } from '../settings/parts/format-version-callout'

/** Says that the counter sells no goods until the venue's level is raised. */
export function GoodsFormatNotice() {
  const isRaised = useTerminal(state => state.welcome?.goods?.isRaised)
  return isRaised === false && <FormatVersionCallout why={codesText.needsFormatVersion} />
}
