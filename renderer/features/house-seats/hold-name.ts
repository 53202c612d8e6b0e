import { ruledKindOf } from '#shared/house-seats/rules'
import type { BlockWhy } from '#shared/selling/block'
import { laterText } from '../../ui/text/later'

const text = laterText.houseSeatsText

/** `Press · Evening Post · First night` */
export function holdName(why: BlockWhy): string {
  const kind = ruledKindOf(why)
  return [kind && text.kinds[kind], why.holder ?? text.noOwner, why.reason].filter(Boolean).join(' · ')
}
