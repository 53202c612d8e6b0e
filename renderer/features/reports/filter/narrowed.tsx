import { X } from 'lucide-react'
import { reportsText } from '../../../ui/text/later'
import type { ReportSelection } from '../rules/asked'
import { narrowedTo } from '../rules/narrowed'

const text = reportsText.filter.narrowed

/** Shows the filters that were set by clicking a row in another report, and lets the user clear them. */
export function Narrowed({ asked, onAsk }: { asked: ReportSelection; onAsk(asked: ReportSelection): void }) {
  const { seller: _seller, terminalId: _till, method: _method, priceKey: _price, ...others } = asked
  const { weekday: _weekday, hour: _hour, extra: _extra, ...ofRun } = others
  const { zone: _zone, priceName: _name, playsOn: _day, seat: _seat, ...wider } = ofRun
  const chips = narrowedTo(asked)
  if (chips.length === 0) return null
  return (
    <button
      type="button"
      title={text.clear}
      onClick={() => onAsk(wider)}
      className="inline-flex h-8 items-center gap-1.5 rounded-control bg-accent-soft px-3 text-accent text-label hover:bg-hover"
    >
      <span className="sr-only">{text.clear}: </span>
      {chips.join(', ')}
      <X size={14} aria-hidden />
    </button>
  )
}
