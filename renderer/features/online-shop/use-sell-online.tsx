import { useOnlineShop } from '../../stores/shown-states'
import { terminal } from '../../transport'
import { CheckBox } from '../../ui/check-box'
import { onlineShopText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { withMember } from './ticks'

/** The *Sell online* checkbox of each price type in a list. Each change is saved immediately. */
export function useSellOnline() {
  const seen = useOnlineShop()?.settings
  const { state, run } = useAction(async (priceType: string, isSold: boolean) => {
    if (!seen) return
    await terminal.onlineShop.set({
      seen,
      wanted: { ...seen, notOnline: withMember(seen.notOnline, priceType, !isSold) },
    })
  })
  const boxOf = (priceType: string) =>
    seen &&
    (seen.companionPrice === priceType ? (
      <span className="text-ink-soft">{text.sales.companion}</span>
    ) : (
      <CheckBox
        label={text.sellOnline}
        checked={!seen.notOnline.includes(priceType)}
        onChecked={is => void run(priceType, is)}
      />
    ))
  return { state, boxOf }
}
