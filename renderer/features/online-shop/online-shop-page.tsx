import { useOnlineShop } from '../../stores/shown-states'
import { useIsEnabled } from '../../stores/terminal'
import { terminal } from '../../transport'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { named } from '../../ui/text'
import { onlineShopText as text } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'
import { useNow } from '../../ui/use-now'
import { FormatVersionCallout } from '../settings/parts/format-version-callout'
import { SavedTogether } from '../settings/parts/saved-together'
import { AddressCard } from './address-card'
import { CodesCard } from './codes-card'
import { SalesCard } from './sales-card'
import { StatusCard } from './status-card'

/** Poll, because the shop's till may start or stop at any time. */
const readEveryMs = 3_000

/** Everything that a manager sets for the online shop. */
export function OnlineShopPage() {
  const shop = useOnlineShop()
  const isEnabled = useIsEnabled()
  const version = `${useNow(readEveryMs)} ${shop?.settings.terminalId} ${shop?.settings.address}`
  const { answer: setup, state, run } = useRead(() => terminal.onlineShop.setup(), version)
  const { answer: lists } = useRead(() => terminal.events.lists())
  const priceTypes = (lists?.priceTypes ?? []).flatMap(({ priceType, name }) =>
    priceType ? { value: priceType, label: named(name) } : [],
  )
  return (
    <SavedTogether>
      <Page title={text.title} intro={text.intro}>
        <div className="-mx-4 -mb-4 relative min-h-0 grow overflow-y-auto px-4 pb-4">
          <div className="grid max-w-180 grid-cols-1 gap-3">
            {!isEnabled && <FormatVersionCallout why={text.needsFormat} />}
            {!setup && <FailureCallout state={state} />}
            {shop && setup && (
              <>
                <StatusCard shop={shop} setup={setup} />
                <AddressCard shop={shop} />
                <SalesCard settings={shop.settings} priceTypes={priceTypes} />
                <CodesCard codes={setup.accessCodes} priceTypes={priceTypes} reload={run} />
              </>
            )}
          </div>
        </div>
      </Page>
    </SavedTogether>
  )
}
