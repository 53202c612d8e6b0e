import { useState } from 'react'
import { useVenueServer } from '../../stores/shown-states'
import { terminal } from '../../transport'
import { Page } from '../../ui/page'
import { programsText as text } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'
import { useNow } from '../../ui/use-now'
import { KeysCard } from './keys-card'
import { type MadeKey, NewKeyForm } from './new-key-form'
import { ServerCard } from './server-card'

/** Poll, because another till or a command may create a key, and shops make reservations all the time. */
const readEveryMs = 3_000

/** This till's server, and the venue's API keys. */
export function ProgramsPage() {
  const server = useVenueServer()
  const [changes, setChanges] = useState(0)
  const now = useNow(readEveryMs)
  const { answer, state } = useRead(() => terminal.apiKeys.list(), `${changes} ${now}`)
  // The new key's secret is shown until the key is revoked, another key is created, or the user leaves the page.
  const [made, setMade] = useState<MadeKey>()
  const readAgain = () => setChanges(before => before + 1)
  const onMade = (key: MadeKey) => {
    setMade(key)
    readAgain()
  }
  const onRevoked = (keyId: string) => {
    setMade(shown => (shown?.key.keyId === keyId ? undefined : shown))
    readAgain()
  }
  return (
    <Page title={text.title} intro={text.intro}>
      <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(72)] items-start gap-3 overflow-y-auto">
        <div className="grid grid-cols-[minmax(0,1fr)] gap-3">
          {server && <ServerCard server={server} />}
          <KeysCard
            keys={answer?.keys}
            unpaid={answer?.unpaid ?? []}
            reading={state}
            onChanged={readAgain}
            onRevoked={onRevoked}
          />
        </div>
        <NewKeyForm keys={answer?.keys ?? []} made={made} onMade={onMade} />
      </div>
    </Page>
  )
}
