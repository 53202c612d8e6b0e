import { bulkhead } from 'cockatiel'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { type BackgroundJob, backgroundJob } from '../../../cluster/background-job'
import { openGateway } from '../../../cluster/etcd/gateway'
import type { InvitedRecord } from '../../../cluster/etcd/gateway/invited-record'
import { releaseFormatVersion } from '../../../data/keyspace'
import { type ObservableState, toldState, venueFormatVersion } from '../../../data/replica'
import { retireTill } from '../../../terminal/absent-tills'
import type { Computer } from '../../../terminal/computer'
import { olderTills } from '../../../terminal/format-version'
import type { Home } from '../../../terminal/home'
import type { PersistedValue } from '../../../terminal/kept'
import type { RecordsLater } from '../../../terminal/record-later'
import type { Uses } from '../../../terminal/uses'
import type { VenueClock } from '../../../terminal/venue-clock'
import { anotherTill } from './another-till'
import { answerTills } from './answer-tills'
import { keepInvited } from './invited'
import { createInviting } from './inviting'
import { createListening } from './listening'
import { noteIn } from './note'
import { isOwnAddress, ownAddresses } from './own-addresses'
import { sellingTills } from './selling-tills'
import { vouching } from './vouching'

export interface InvitationService
  extends ObservableState<InvitationsState>,
    Service<'invitations', 'invite' | 'withdraw' | 'renew' | 'revoke'> {
  /** Creates an invitation programmatically. @returns the code */
  codeFor(by: string, wanted: InvitationRequest): Promise<string>
  /** The job that tracks the node agent, once the computer has one. */
  readonly following: BackgroundJob
  close(): Promise<void>
}

interface InvitationRequest {
  address: string
  keepsData?: boolean | undefined
}

/** A till that has been disconnected asks why. Keep listening for this long, so that it gets an answer. */
const farewellMs = 2_000

interface InvitationsOptions
  extends Uses<'connection' | 'terminalId' | 'replica' | 'auditLog' | 'log'>,
    RecordsLater,
    Pick<Computer, 'share' | 'stepDown'> {
  home: Omit<Home, 'nodes'> & { readonly nodes?: { endpoints: readonly string[] } | undefined }
  clock: VenueClock
  /** This terminal's data folder. */
  dataDir: string
  store: PersistedValue<InvitedRecord>
  namespace: string
}

/**
 * Lets tills on other computers use this computer's nodes. Listens only on the addresses used in invitations. Once the
 * venue's computers form the cluster, the node agent handles invitations, and this service is used only by tills on
 * release 0.10.0.
 */
export function createInvitations(options: InvitationsOptions): InvitationService {
  const { home, dataDir, store, namespace, terminalId, replica, clock, log } = options
  const nodes = () => home.nodes?.endpoints ?? home.nodeAgent?.state().endpoints.toSorted() ?? []
  const canInvite = () => (home.nodes ?? home.nodeAgent) !== undefined
  const inRoster = () => home.nodeAgent?.state().house.computers.map(({ till }) => till) ?? []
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

  /** The node agent times an invitation by the computer's own clock. */
  const inVenueTime = ({ invitation, ...rest }: ReturnType<typeof inviting.state>) => {
    if (!invitation) return rest
    const until = new Date(Date.parse(invitation.until) + clock.offsetMs()).toISOString()
    return { ...rest, invitation: { ...invitation, until } }
  }

  const look = (): InvitationsState => ({
    tills: sellingTills(replica.state, {
      invited: invited.record()?.tills ?? [],
      inRoster: canInvite() ? inRoster() : undefined,
      terminalId,
      isOwn: isOwnAddress,
    }),
    level: {
      house: venueFormatVersion(replica.state),
      release: releaseFormatVersion,
      olderTills: olderTills(replica.state.presences),
    },
    ...(canInvite() && { addresses: ownAddresses() }),
    ...(home.nodes && { anotherTill: anotherTill(dataDir, { endpoints: nodes(), namespace }) }),
    ...(home.nodeAgent ? inVenueTime(home.nodeAgent.state().inviting) : inviting.state()),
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
      if (!record) throw new Error('nobody was invited')
      return openGateway({
        address,
        ports: record.ports.slice(1),
        certificate: await vouch.forComputer(record, address),
        nodes,
        authority: record.authority.certificate,
        mayEnter: shown => invited.tillWith(shown) !== undefined,
        onEnter: answers.retireBefore,
        async inviterAnswer(shown, question) {
          const answer = await answers.status(address, shown, question)
          if (!answer) return undefined
          const { nodeAgent } = home
          if (question.goesOnWith && !nodeAgent) await options.stepDown(question.goesOnWith)
          const code = question.wantsCode
            ? await nodeAgent?.ask('invite', { address, keepsData: false, isShown: false })
            : undefined
          return { ...answer, isShared: nodeAgent !== undefined, code }
        },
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
    if (canInvite()) await invited.read()
    await listening.listen()
  })
  started.catch((error: unknown) => {
    log.error(
      { 'event.action': 'invited-unreadable', err: error },
      'could not read the list of invited tills; none will be admitted',
    )
  })
  const stopListening = replica.onChange(({ presences, welcome, anew }) => {
    if (presences.size > 0 || welcome || anew) tell()
  })

  const invite = (by: string, { address, keepsData = false }: InvitationRequest, isShown: boolean) =>
    inTurn(async () => {
      if (!canInvite()) throw new Refusal('NOT_OWN_CLUSTER', { runBy: home.runBy })
      if (!isOwnAddress(address)) throw new Refusal('ADDRESS_UNUSABLE', { address })
      await started
      if (!keepsData && !home.nodeAgent) return inviting.invite(by, address)
      if (isShown) await inviting.end()
      const code = await (home.nodeAgent ?? (await options.share(by))).ask('invite', {
        address,
        keepsData,
        isShown,
      })
      note(by, { action: 'till-invited', detail: { address } })
      tell()
      return code
    })

  /** A till that has become one of the venue's computers must not get in with its old certificate. */
  async function forgetMoved(): Promise<void> {
    const moved = inRoster()
    for (const till of told.state().tills) {
      if (!till.invited || !till.terminalId || !moved.includes(till.terminalId)) continue
      await invited.remove(till.invited.id)
      listening.listenIn(farewellMs)
    }
  }

  return {
    ...told,
    following: backgroundJob(options, {
      name: 'invitations',
      does: 'follow the node agent’s invitations',
      everyMs: 1_000,
      async work() {
        if (!home.nodeAgent) return
        tell()
        await inTurn(forgetMoved)
      },
    }),
    invite: async ({ username }, wanted) => void (await invite(username, wanted, true)),
    codeFor: (by, wanted) => invite(by, wanted, false),

    withdraw: () =>
      inTurn(async () => {
        await inviting.end()
        await home.nodeAgent?.ask('withdraw')
      }),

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
        const till = [...replica.state.terminals.values()].find(({ folderId }) => folderId === id)
        await retireTill(options, { username }, till?.terminalId)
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
