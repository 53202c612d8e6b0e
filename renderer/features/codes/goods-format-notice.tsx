import { useTerminal } from '../../stores/terminal'
import { codesText } from '../../ui/text/later'
import { FormatVersionCallout } from '../settings/parts/format-version-callout'

/** Explains that the counter cannot sell goods until the venue's data format is upgraded. */
export function GoodsFormatNotice() {
  const isRaised = useTerminal(state => state.welcome?.goods?.isRaised)
  return isRaised === false && <FormatVersionCallout why={codesText.needsFormatVersion} />
}
