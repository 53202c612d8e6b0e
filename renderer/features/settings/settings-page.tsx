import { mayCall } from '#shared/users/roles'
import { useDrawers } from '../../stores/drawers'
import { useUser } from '../../stores/session'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { settingsText } from '../../ui/text/later'
import { CardDeviceCard } from '../cards/card-device-card'
import { ChargesCard } from './charges-card'
import { DrawersCard } from '../drawers/drawers-card'
import { FreeTicketsCard } from './free-tickets-card'
import { HouseCard } from './house-card'
import { LanguagesCard } from './languages-card'
import { MailServerCard } from '../mail/mail-server-card'
import { PrinterCard } from '../paper/printer-card'
import { SigningCard } from '../signing/signing-card'
import { SummariesCard } from '../reports/summaries-card'
import { TicketKeysCard } from '../paper/ticket-keys-card'
import { TimesCard } from './times-card'
import { useSettings } from './parts/use-settings'
import { WindowCard } from '../audience/rules-card'

const text = settingsText

/** The settings of the house, and those of this till. */
export function SettingsPage() {
  const { settings, setSettings, state, run } = useSettings()
  const drawers = useDrawers()
  const user = useUser()
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="-mx-4 -mb-4 min-h-0 grow overflow-y-auto px-4 pb-4">
        <div className="grid max-w-180 gap-3">
          {state.status === 'failed' && (
            <div className="grid justify-items-start gap-3">
              <FailureCallout state={state} />
              <Button onClick={() => void run()}>{text.again}</Button>
            </div>
          )}
          {settings && (
            <>
              <HouseCard now={settings.house} onSaved={house => setSettings({ ...settings, house })} />
              <ChargesCard
                now={settings.selling}
                currency={settings.house?.currency ?? 'EUR'}
                onSaved={selling => setSettings({ ...settings, selling })}
              />
              <TimesCard now={settings.selling} onSaved={selling => setSettings({ ...settings, selling })} />
              <FreeTicketsCard
                now={settings.selling}
                onSaved={selling => setSettings({ ...settings, selling })}
              />
              {drawers && <DrawersCard now={drawers.rules} currency={drawers.currency} />}
              <LanguagesCard />
              <WindowCard />
            </>
          )}
          <PrinterCard />
          <CardDeviceCard />
          <SigningCard />
          <SummariesCard />
          {mayCall('admin', user?.role) && <MailServerCard />}
          {mayCall('admin', user?.role) && <TicketKeysCard />}
        </div>
      </div>
    </Page>
  )
}
