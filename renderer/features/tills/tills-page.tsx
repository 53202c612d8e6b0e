import { useComputers } from '../../stores/computers'
import { useInvitations, useUpdates } from '../../stores/shown-states'
import { Card } from '../../ui/card'
import { Page } from '../../ui/page'
import { tillsText as text } from '../../ui/text/later'
import { VotesQuestion } from '../computers/votes-question'
import { AnotherTillCard } from './another-till-card'
import { FormatVersionCard } from './format-version-card'
import { InviteCard } from './invite-card'
import { TillRow } from './till-row'
import { UpdatesCard } from './updates-card'

/** Lists every till in the cluster. Admins invite tills and revoke their access here. */
export function TillsPage() {
  const now = useInvitations()
  const updates = useUpdates()
  const asksForVotes = useComputers(({ topology }) => topology?.asksForVotes && topology.canSell)
  return (
    <Page title={text.title} intro={text.intro}>
      {asksForVotes && <VotesQuestion />}
      {now && (
        <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(90)] items-start gap-2.5">
          <Card title={text.list} className="max-h-full min-h-0">
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
            <ul aria-label={text.list} tabIndex={0} className="min-h-0 overflow-auto">
              {now.tills.map(till => (
                <TillRow key={till.terminalId ?? till.invited?.id} till={till} addresses={now.addresses} />
              ))}
            </ul>
          </Card>
          <div className="grid max-h-full gap-2.5 overflow-auto">
            <InviteCard state={now} />
            {updates && <UpdatesCard state={updates} />}
            <FormatVersionCard state={now} />
            {now.anotherTill && <AnotherTillCard command={now.anotherTill} />}
          </div>
        </div>
      )}
    </Page>
  )
}
