import type { GalleryState } from '../../gallery/state'

const madeKey = { madeAt: '2026-03-02T09:00:00.000Z', madeBy: 'admin' }

export const states: Record<string, GalleryState> = {
  'programs/full': {
    path: '/admin/programs',
    answers: {
      'venueServer.state': {
        settings: { reach: 'network', port: 8480, servesApi: true },
        addresses: ['http://192.0.2.7:8480'],
      },
      'apiKeys.list': {
        keys: [{ ...madeKey, keyId: 'shop', name: 'Tixly', task: 'sell', perMinute: 600, sharePercent: 25 }],
        unpaid: [],
      },
    },
    shows: ({ programsText }) => programsText.server.encryption.network,
  },
  'programs/revoked': {
    path: '/admin/programs',
    answers: {
      'venueServer.state': { addresses: [] },
      'apiKeys.list': {
        keys: [{ ...madeKey, keyId: 'shop', name: 'Tixly', task: 'sell', perMinute: 600 }],
        unpaid: [
          { name: 'Tixly', orders: 3, places: 8 },
          { name: 'Kartino', orders: 21, places: 1_290 },
        ],
      },
    },
    shows: ({ programsText }) => programsText.left.release,
  },
}
