import type { State } from '../state'
import { longTitle, refused } from './troubles'

/** One report for each way of drawing, and those with words in their rows. */
const reports = {
  'by-event': '',
  'by-hour': '',
  'by-method': '',
  corrections: '',
  stock: '',
  seats: '?eventId=:seated',
  settlement: '?eventId=:seated',
}
const reportStates = Object.entries(reports).map(([name, filter]): [string, State] => [
  `reports/${name}`,
  { path: `/reports/${name}${filter}`, shows: ({ reportsText }) => reportsText.out.label },
])

const madeKey = { madeAt: '2026-03-02T09:00:00.000Z', madeBy: 'admin' }

export const officeStates: Record<string, State> = {
  'reports/overview': {
    path: '/reports/overview?period=28-days',
    shows: ({ reportsText }) => reportsText.cards.types,
  },
  ...Object.fromEntries(reportStates),
  'reports/statement': { path: '/reports/statement', shows: () => 'Night Freight' },
  'reports/empty': { path: '/reports/due-back', shows: ({ reportsText }) => reportsText.none.dueBack.title },
  'reports/failing': {
    path: '/reports/overview',
    answers: { 'reports.state': { phase: 'failed', problem: 'ENOSPC' } },
    shows: ({ reportsText }) => reportsText.copy.failed,
  },
  'reports/long-names': {
    path: '/reports/by-event',
    names: { 'Night Freight': longTitle },
    shows: () => longTitle,
  },
  'logs/failing': {
    path: '/admin/logs',
    answers: {
      'logs.read': {
        tills: [{ terminalId: 'T02', name: 'T02', state: 'off' }],
        lines: [
          {
            terminalId: 'T01',
            at: '2026-03-12T18:42:09Z',
            level: 'warn',
            action: '',
            message: 'ECONNRESET',
            detail: '',
          },
        ],
      },
    },
    shows: ({ logsText }) => logsText.missing.off(['T02']),
  },
  'events/full': { path: '/manage/events', shows: () => 'Night Freight' },
  'events/empty': {
    path: '/manage/events',
    change: ({ answers }) => answers['events.feed'].value.events.splice(0),
    shows: ({ eventsText }) => eventsText.none.coming,
  },
  'event/full': { path: '/manage/events/:seated', shows: ({ eventsText }) => eventsText.sale.close },
  'event/empty': { path: '/manage/events/new', shows: ({ eventsText }) => eventsText.bar.create },
  'vouchers/full': { path: '/manage/vouchers', shows: () => 'CLUB26' },
  'gift-cards/full': { path: '/manage/gifts', shows: ({ format }) => format.formatMoney(50_00, 'EUR') },
  'gift-cards/empty': {
    path: '/manage/gifts',
    answers: { 'codes.gifts': { gifts: [], more: false } },
    shows: ({ codesText }) => codesText.gifts.none,
  },
  'settings/full': { path: '/manage/settings', shows: ({ languagesText }) => languagesText.hint },
  'settings/failing': {
    path: '/manage/settings',
    answers: { 'settings.read': refused },
    shows: ({ settingsText }) => settingsText.again,
  },
  'pin/empty': { path: '/manage/pin', shows: ({ pinText }) => pinText.pinHint },
  'setup/failing': {
    path: '/manage/setup',
    answers: {
      'readiness.computer': {
        isClockSet: false,
        freeBytes: 8e8,
        hasRoom: false,
        firewall: { name: 'Windows', program: 'node.exe' },
      },
    },
    shows: ({ setupText }) => setupText.computer.diskIsShort,
  },
  'users/full': { path: '/admin/users', shows: () => 'Nora Keane' },
  'programs/full': {
    path: '/admin/programs',
    answers: {
      'houseServer.state': {
        settings: { reach: 'network', port: 8480, servesApi: true },
        addresses: ['http://192.0.2.7:8480'],
      },
      'apiKeys.list': { keys: [{ ...madeKey, keyId: 'shop', name: 'Tixly', task: 'sell', perMinute: 600 }] },
    },
    shows: ({ programsText }) => programsText.server.encryption.network,
  },
  'sales-query/empty': { path: '/admin/sales', shows: () => 'paid_minor' },
  'keyspace/empty': { path: '/admin/keyspace', shows: ({ adminText }) => adminText.keyspace.notRun },
  'unreadable/empty': { path: '/admin/unreadable', shows: ({ adminText }) => adminText.unreadable.none },
}
