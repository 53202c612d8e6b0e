import { HandHeart } from 'lucide-react'
import type { Bill } from '../../../sale/rules/bill'
import { Button } from '../../../ui/button'
import { basketText } from '../../../ui/text'
import { useDesk } from '../desk'
import { keyOf } from '../keys/keys'
import { changeToKeep, keepChange } from './acts'

/** Offers to donate the change when the typed cash exceeds the total. */
export function KeepChangeButton({ bill }: { bill: Bill }) {
  if (useDesk(({ typed }) => changeToKeep(typed, bill)) === 0) return null
  return (
    <Button
      kind="quiet"
      size="tight"
      className="mx-2.5 my-1"
      icon={<HandHeart size={16} aria-hidden />}
      keys={keyOf('donation')}
      onClick={keepChange}
    >
      {basketText.goods.keepChange}
    </Button>
  )
}
