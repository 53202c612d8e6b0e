import { useUnreadable } from '../../../stores/unreadable'
import { Tag } from '../../../ui/chip'
import { count } from '../../../ui/text'

/** How many values cannot be read, if any. */
export function UnreadableMark() {
  const unreadable = useUnreadable(state => state.values.length)
  return unreadable > 0 && <Tag tone="warn">{count(unreadable)}</Tag>
}
