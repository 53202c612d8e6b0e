import { typedPrice } from '#shared/base/money'
import { type ShopSettings, shopSettings } from '#shared/shop/settings'
import { MoneyField } from '../../ui/money-field'
import { NumberField, typedCount } from '../../ui/number-field'
import { Select } from '../../ui/select'
import { amountText } from '../../ui/text'
import { eventsText, onlineShopText } from '../../ui/text/later'
import { SettingsCard } from '../settings/parts/settings-card'
import { useVenueCurrency } from '../settings/parts/use-venue-currency'
import { type Options, Ticks, withMember } from './ticks'
import { useShopDraft } from './use-shop-draft'

const text = onlineShopText.sales
const { shape } = shopSettings

/** What the shop sells, and until when. */
export function SalesCard({ settings, priceTypes }: { settings: ShopSettings; priceTypes: Options }) {
  const currency = useVenueCurrency()
  const { sharePercent, closesBeforeMinutes, notOnline, companionPrice = '', donationsMinor } = settings
  const donations = [0, 1, 2, 3].map(n => (donationsMinor[n] ? amountText(donationsMinor[n], currency) : ''))
  const minorOf = (typed: string) => typedPrice(typed.trim(), currency)
  const { draft, set, field, card } = useShopDraft(
    'shop-sales',
    settings,
    {
      share: String(sharePercent),
      closes: String(closesBeforeMinutes),
      notOnline,
      companionPrice,
      donations,
    },
    typed => ({
      sharePercent: typedCount(typed.share) ?? sharePercent,
      closesBeforeMinutes: typedCount(typed.closes) ?? closesBeforeMinutes,
      notOnline: typed.notOnline,
      companionPrice: typed.companionPrice || undefined,
      donationsMinor: [...new Set(typed.donations.flatMap(one => minorOf(one) || []))],
    }),
    typed => ({
      share: !shape.sharePercent.safeParse(typedCount(typed.share)).success && text.problems.share,
      closes: !shape.closesBeforeMinutes.safeParse(typedCount(typed.closes)).success && text.problems.closes,
      ...Object.fromEntries(
        typed.donations.map((one, n) => [
          `donation${n}`,
          one.trim() !== '' && !minorOf(one) && text.problems.donation,
        ]),
      ),
    }),
  )
  return (
    <SettingsCard {...card} title={text.title}>
      {problems => (
        <>
          <Ticks
            label={onlineShopText.sellOnline}
            hint={text.sellOnlineHint}
            options={priceTypes.filter(({ value }) => value !== draft.companionPrice)}
            ticked={priceTypes.map(({ value }) => value).filter(value => !draft.notOnline.includes(value))}
            onTick={(value, isSold) => set({ notOnline: withMember(draft.notOnline, value, !isSold) })}
          />
          <div className="grid content-start gap-1">
            <Select
              {...field('companionPrice', problems)}
              label={text.companion}
              options={[{ value: '', label: text.noCompanion }, ...priceTypes]}
            />
            <p className="text-ink-faint text-meta">{text.companionHint}</p>
          </div>
          <NumberField
            {...field('closes', problems)}
            label={eventsText.details.onlineUntil}
            unit={eventsText.details.minutesBefore}
            hint={text.closesHint}
          />
          <div className="col-span-2 grid grid-cols-4 items-start gap-x-3 gap-y-1">
            {draft.donations.map((value, n) => (
              <MoneyField
                // biome-ignore lint/suspicious/noArrayIndexKey: there are always four fields
                key={n}
                {...{ value, currency }}
                name={`donation${n}`}
                label={text.donation(n + 1)}
                error={problems[`donation${n}`]}
                onValue={typed => set({ donations: draft.donations.with(n, typed) })}
              />
            ))}
            <p className="col-span-full text-ink-faint text-meta">{text.donationHint}</p>
          </div>
          <NumberField {...field('share', problems)} label={text.share} unit="%" />
          <p className="self-end text-ink-faint text-meta">{text.shareHint}</p>
        </>
      )}
    </SettingsCard>
  )
}
