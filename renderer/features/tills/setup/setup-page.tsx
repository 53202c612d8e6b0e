import { use, useEffect, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { settingsPath } from '../../../declared/feature'
import { useUser } from '../../../stores/session'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { setupText } from '../../../ui/text/later'
import { hallsPath } from '../../halls/paths'
import { Tax, VenueSection } from '../../settings/cards'
import { SavedTogether, useCardsPage } from '../../settings/parts/saved-together'
import { ReadSettings, useSettings } from '../../settings/parts/use-settings'
import { ComputerStep } from './computer-step'
import { PrinterStep } from './printer-step'
import { ScannerStep } from './scanner-step'

const steps = [
  ['house', VenueStep],
  ['tax', Tax],
  ['printer', PrinterStep],
  ['scanner', ScannerStep],
  ['computer', ComputerStep],
] as const

/** All setup steps for a new till, on a single page. The first admin lands here. */
export function SetupPage() {
  const read = useSettings()
  return (
    <SavedTogether>
      <Page title={setupText.title} intro={setupText.intro}>
        <div className="-mx-4 -mb-4 relative min-h-0 grow overflow-y-auto px-4 pb-4">
          <ol className="grid max-w-190 gap-5">
            {steps.map(([name, Step], at) => (
              <li key={name} aria-label={setupText.steps[name]} className="flex items-start gap-3">
                <span className="mt-1.5 grid size-7 shrink-0 place-items-center rounded-full bg-accent-fill text-label text-on-accent">
                  {at + 1}
                </span>
                <div className="grid min-w-0 grow gap-2">
                  <ReadSettings value={read}>
                    <Step />
                  </ReadSettings>
                </div>
              </li>
            ))}
          </ol>
          <p className="mt-5 ml-10 text-ink-soft">{setupText.safe}</p>
          <NextSteps />
        </div>
      </Page>
    </SavedTogether>
  )
}

/** Each button saves the page first, and navigates away only once everything is saved. */
function NextSteps() {
  const [, navigate] = useLocation()
  const isAdmin = useUser()?.role === 'admin'
  const { saveAll, isSaved } = useCardsPage()
  const [goal, setGoal] = useState<string>()
  useEffect(() => {
    if (goal && isSaved) navigate(goal)
  }, [goal, isSaved, navigate])
  const leaveFor = (path: string) => () => {
    saveAll()
    setGoal(path)
  }
  return (
    <div className="mt-3 ml-10 flex flex-wrap gap-2">
      <Button kind="primary" size="touch" onClick={leaveFor(hallsPath)}>
        {setupText.firstHall}
      </Button>
      <Button size="touch" onClick={leaveFor('/manage/events/new')}>
        {setupText.firstEvent}
      </Button>
      {isAdmin && (
        <Button size="touch" onClick={leaveFor('/cluster/tills')}>
          {setupText.secondTill}
        </Button>
      )}
    </div>
  )
}

function VenueStep() {
  const read = use(ReadSettings)
  if (!read?.settings) return read && <FailureCallout state={read.state} />
  return <VenueOnce name={read.settings.venue?.name} />
}

/** Asks for the venue's details only if it had no name when the page opened. After that, they are edited in the settings. */
function VenueOnce({ name }: { name: string | undefined }) {
  const [isNew] = useState(name === undefined)
  if (isNew) return <VenueSection />
  return (
    <Card>
      <p className="flex justify-between gap-3 px-4 py-2.5">
        <span className="truncate text-panel">{name}</span>
        <Link href={settingsPath('house')} className="shrink-0 text-accent underline">
          {setupText.changeVenue}
        </Link>
      </p>
    </Card>
  )
}
