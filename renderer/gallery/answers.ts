import { usualAudienceRules } from '#shared/audience/audience'
import { usualRegion } from '#shared/base/region'
import { usualAccounts } from '#shared/reports/accounts'
import type { ReportQuestion } from '#shared/reports/contract'
import { usualShopSettings } from '#shared/shop/settings'
import { examplePicture } from '../features/branding/example-picture'
import { exampleBranding } from '../features/branding/examples'
import { exampleHistory } from '../features/cluster/example-history'
import { leader, topologyOf } from '../features/computers/example-topologies'
import { doorAnswers } from '../features/door/example-answers'
import { houseSeatsAnswers } from '../features/house-seats/examples'
import { packAnswers } from '../features/packs/examples'
import { noPayments } from '../features/payments/examples'
import { pickUpAnswers } from '../features/pick-ups/examples'
import { exampleFigures } from '../features/waiting/example-lists'
import recorded from './recorded.json?raw'
import { type Recording, recordedAt } from './recording'
import type { GalleryState } from './state'

export function recordingFor({ names = {}, hasBasket, country, change }: GalleryState): Recording {
  const renamed = Object.entries(names).reduce(
    (json, [name, other]) => json.replaceAll(name, other),
    recorded,
  )
  const recording: Recording = JSON.parse(renamed)
  if (hasBasket) recording.answers['selling.baskets'].value.baskets.push(recording.basket)
  if (country) recording.answers['system.welcome'].region = usualRegion(country)
  change?.(recording)
  return recording
}

/**
 * The response to each procedure in a gallery state. If the value is a function, it computes the response from the input.
 * A feed yields the response as its only item.
 */
export function answersIn(state: GalleryState): Record<string, unknown> {
  const { answers, seated, standing, basket, reports } = recordingFor(state)
  const user = answers['users.list'].find(({ role }) => role === (state.role ?? 'admin'))
  const views = [answers['orders.view'].value.order, answers['selling.sellAtOnce'].order]
  return {
    'reports.read': (questions: ReportQuestion[]) =>
      questions.map(({ names, filter }) => ({
        revision: answers['reports.state'].revision,
        at: recordedAt,
        currency: basket.currency,
        currencies: [basket.currency],
        reports: reports
          .filter(({ name }) => names.includes(name))
          .map(({ name, rows }) => ({
            name,
            rows: name === 'run-pace' ? rows.filter(([id]) => id === filter.productionId) : rows,
            ...(name === 'journal' && { whole: { count: rows.length, totals: rows } }),
          })),
      })),
    'payments.state': noPayments,
    'payments.check': {},
    'onlineShop.state': { settings: usualShopSettings },
    'audienceDesk.left': { orders: [] },
    'cardTerminal.unconfirmed': { refunds: [] },
    ...answers,
    'events.programme': answers['events.feed'],
    'reports.settlements': { settlements: [], letterhead: ['Hafenweg 12, Kiel'] },
    'reports.accounts': { numbers: usualAccounts, titles: {}, noTaxName: '' },
    'standstill.topology': topologyOf('one', [{ ...leader, name: 'T01' }]),
    ...houseSeatsAnswers(seated.value),
    'reports.targets': { months: { 'EUR 2026-02': 80_000_00, 'EUR 2026-03': 90_000_00 } },
    'cluster.history': exampleHistory(answers['cluster.health']),
    'donors.of': { totals: [], declarations: [] },
    'donors.wording': { text: '', signer: '' },
    'branding.read': exampleBranding,
    'branding.picture': examplePicture,
    'audience.picture': examplePicture,
    'backups.drives': { drives: [] },
    'mail.server': { server: null },
    'mail.outbox': { hasServer: true, messages: [], count: 0 },
    'mail.ofOrder': { hasServer: true, messages: [], count: 0 },
    'paymentTest.state': {},
    'stripe.setup': { isPractice: false, keyAt: [] },
    'venueServer.eventLink': { link: 'https://karten.example/?event=e7' },
    'audienceDesk.rules': usualAudienceRules,
    ...pickUpAnswers,
    ...packAnswers,
    ...doorAnswers,
    'waiting.figures': exampleFigures(seated.value.event.eventId),
    'notifications.inbox': { notifications: [] },
    'notifications.subscriptions': { subscriptions: [] },
    ...(user && { 'session.resume': { token: 'gallery', user }, 'session.standing': { is: 'open', user } }),
    'selling.quote': { ...basket, discounts: [] },
    'codes.giftsOwed': {
      owedMinor: { [basket.currency]: answers['codes.gifts'].gifts[0]?.balanceMinor ?? 0 },
    },
    'events.inventory': ({ eventId }: { eventId: string }) =>
      eventId === standing.value.event.eventId ? standing : seated,
    'orders.view': ({ orderId }: { orderId: string }) => {
      const view = answers['orders.view']
      return {
        ...view,
        value: { ...view.value, order: views.find(order => order.orderId === orderId) ?? views[0] },
      }
    },
    ...state.answers,
  }
}
