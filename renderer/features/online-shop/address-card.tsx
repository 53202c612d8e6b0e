import { useState } from 'react'
import { readShopAddress } from '#shared/shop/address'
import { shopSettings } from '#shared/shop/settings'
import type { AddressFinding, OnlineShopState } from '#shared/shop/staff-contract'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { CheckBox } from '../../ui/check-box'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { NumberField, typedCount } from '../../ui/number-field'
import { onlineShopText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { SettingsCard } from '../settings/parts/settings-card'
import { useShopDraft } from './use-shop-draft'

const text = onlineShopText.address

function addressProblem(typed: string) {
  const read = readShopAddress(typed)
  return typed.trim() !== '' && 'problem' in read && text.problems[read.problem]
}

/** Where customers find the shop, and a test of that route. */
export function AddressCard({ shop: { settings, localAddress, hasOneAddress } }: { shop: OnlineShopState }) {
  const { address = '', port, isBehindCloudflare } = settings
  const { draft, set, field, card } = useShopDraft(
    'shop-address',
    settings,
    { address, port: String(port), isBehindCloudflare },
    typed => ({ ...typed, address: typed.address.trim() || undefined, port: typedCount(typed.port) ?? port }),
    typed => ({
      address: addressProblem(typed.address),
      port: !shopSettings.shape.port.safeParse(typedCount(typed.port)).success && text.problems.port,
    }),
  )
  // A result is shown only for the settings that were tested.
  const route = JSON.stringify([settings.terminalId, address, port, isBehindCloudflare])
  const [tested, setTested] = useState<{
    route: string
    finding: AddressFinding
    detail?: string | undefined
  }>()
  const test = useAction(async () => {
    setTested(undefined)
    setTested({ route, ...(await terminal.onlineShop.test()) })
  })
  return (
    <SettingsCard
      {...card}
      title={text.title}
      aside={
        <Button
          size="small"
          busy={test.busy}
          disabled={card.isDirty || !address}
          onClick={() => void test.run()}
        >
          {card.isDirty ? text.saveFirst : text.test}
        </Button>
      }
    >
      {problems => (
        <>
          <TextField
            {...field('address', problems)}
            label={text.address}
            hint={text.addressHint}
            inputMode="url"
          />
          <NumberField
            {...field('port', problems)}
            label={text.port}
            hint={localAddress ? text.pointAt(localAddress) : text.portHint}
          />
          <div className="col-span-2 grid gap-3">
            <CheckBox
              label={text.cloudflare}
              checked={draft.isBehindCloudflare}
              onChecked={is => set({ isBehindCloudflare: is })}
            />
            {hasOneAddress && <Callout tone="warn" title={text.oneAddress} />}
            <FailureCallout state={test.state} />
            {tested?.route === route && (
              <Callout tone={tested.finding === 'fine' ? 'ok' : 'warn'} title={text.findings[tested.finding]}>
                {tested.detail}
              </Callout>
            )}
          </div>
        </>
      )}
    </SettingsCard>
  )
}
