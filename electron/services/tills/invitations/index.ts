import { bulkhead } from 'cockatiel'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { openGateway } from '../../../cluster/gateway'
import type { InvitedRecord } from '../../../cluster/gateway/invited-record'
import { releaseLevel } from '../../../keyspace'
import { houseLevel, type Told, toldState } from '../../../replica'
import { olderTills } from '../../../terminal/house-level'
import type { Kept } from '../../../terminal/kept'
import type { Uses } from '../../../terminal/uses'
import { anotherTill } from './another-till'
import { answerTills } from './answer-tills'
import { keepInvited } from './invited'
import { createInviting } from './inviting'
import { createListening } from './listening'
import { noteIn } from './note'
import { isOwnAddress, ownAddresses } from './own-addresses'
import { sellingTills } from './selling-tills'
import { vouching } from './vouching'

export interface Invitations
  extends Told<InvitationsState>,
    Service<'invitations', 'invite' | 'withdraw' | 'renew' | 'revoke'> {
  close(): Promise<void>
}

/** A till that is cut off asks why. Keep listening this long to answer it. */
const farewellMs = 2_000

interface InvitationsOptions extends Uses<'terminalId' | 'replica' | 'book' | 'clock' | 'log'> {
  /** The nodes' endpoints, where this application runs them. */
  nodes: (() => readonly string[]) | undefined
  /** This terminal's data folder. */
  dataDir: string
  store: Kept<InvitedRecord>
  namespace: string
}

/** Lets tills on other computers use this computer's nodes. Listens only where a till was invited. */
export function createInvitations(options: InvitationsOptions): Invitations {
  const { nodes, dataDir, store, namespace, terminalId, replica, clock, log } = options
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => queue.execute(work)
  const vouch = vouching(clock)
  const note = noteIn(options)
  const invited = keepInvited(store, () => tell())
  const inviting = createInviting({
    invited,
    namespace,
    inTurn,
    onChange: () => listening.listen(),
    portsAt: address => listening.portsAt(address),
    note,
    vouch,
    clock,
  })
  let closed = false

  const look = (): InvitationsState => ({
    tills: sellingTills(replica.state, {
      invited: invited.record()?.tills ?? [],
      terminalId,
      isOwn: isOwnAddress,
    }),
    level: {
      house: houseLevel(replica.state),
      release: releaseLevel,
      olderTills: olderTills(replica.state.presences),
    },
    ...(nodes && {
      addresses: ownAddresses(),
      anotherTill: anotherTill(dataDir, { endpoints: nodes(), namespace }),
    }),
    ...inviting.state(),
  })
  const { set, ...told } = toldState(look())
  const tell = () => {
    const next = look()
    if (JSON.stringify(next) !== JSON.stringify(told.state())) set(next)
  }

  const answers = answerTills({
    invited,
    vouch,
    inTurn,
    changed: signal => told.changed(told.state(), signal),
    portsAt: address => listening.portsAt(address),
    onRetired: () => listening.cutOffUninvited(),
    clock,
    log,
  })
  const listening = createListening({
    async open(address) {
      const record = invited.record()
      if (!nodes || !record) throw new Error('nobody was invited')
      return openGateway({
        address,
        ports: record.ports.slice(1),
        certificate: await vouch.forComputer(record, address),
        nodes,
        authority: record.authority.certificate,
        mayEnter: shown => invited.tillWith(shown) !== undefined,
        onEnter: answers.retireBefore,
        inviterAnswer: (shown, question) => answers.status(address, shown, question),
      })
    },
    invitedTo() {
      const { invitation } = inviting.state()
      const all = [...(invited.record()?.tills ?? []), ...(invitation ? [invitation] : [])]
      return closed ? [] : all.map(({ address }) => address)
    },
    inTurn,
    onLook: tell,
    clock,
    log,
  })

  const started = inTurn(async () => {
    if (nodes) await invited.read()
    await listening.listen()
  })
  started.catch((error: unknown) => {
    log.error(
      { 'event.action': 'invited-unreadable', err: error },
      'could not read the list of invited tills; none is let in',
    )
  })
  const stopListening = replica.onChange(({ presences, welcome, anew }) => {
    if (presences.size > 0 || welcome || anew) tell()
  })

  return {
    ...told,
    invite: ({ username }, { address }) =>
      inTurn(async () => {
        if (!nodes) throw new Refusal('NOT_FOUND', { what: 'node of this application', id: 'node-1' })
        await started
        await inviting.invite(username, address)
      }),

    withdraw: () => inTurn(() => inviting.end()),

    renew: ({ username }, { id }) =>
      inTurn(async () => {
        const { folder } = await invited.change(id, { isToRenew: true })
        note(username, { action: 'till-renewal-asked', detail: { folder } })
      }),

    revoke: ({ username }, { id }) =>
      inTurn(async () => {
        const { folder } = await invited.remove(id)
        note(username, { action: 'till-revoked', detail: { folder } })
        listening.cutOffUninvited()
        listening.listenIn(farewellMs)
      }),

    async close() {
      stopListening()
      closed = true
      await inTurn(async () => {
        await inviting.end()
        await listening.listen()
      })
    },
  }
}
