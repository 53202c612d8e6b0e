import { usualShopSettings } from '#shared/shop/settings'
import type { GalleryState } from '../../gallery/state'

const path = '/manage/online-shop'
const settings = {
  ...usualShopSettings,
  terminalId: 'T01',
  address: 'https://tickets.example.org',
  isBehindCloudflare: true,
  notOnline: ['member'],
  companionPrice: 'carer',
  donationsMinor: [2_00, 5_00],
}
const code = { code: 'FRIENDS', opensAt: '2026-11-02T10:00:00Z', priceTypes: ['member'], productionIds: [] }
const setup = { till: { name: 'Box office', isRunning: true }, missing: [], accessCodes: [code] }

export const states: Record<string, GalleryState> = {
  'online-shop/full': {
    path,
    answers: {
      'onlineShop.state': { settings, localAddress: 'http://127.0.0.1:8470' },
      'onlineShop.setup': setup,
    },
    shows: ({ onlineShopText }) => onlineShopText.status.servedBy('Box office'),
  },
  'online-shop/empty': {
    path,
    answers: { 'onlineShop.setup': { missing: ['stripe', 'email', 'legal', 'address'], accessCodes: [] } },
    shows: ({ onlineShopText }) => onlineShopText.status.needs.stripe,
  },
  'online-shop/failing': {
    path,
    answers: {
      'onlineShop.state': { settings, problem: 'port-taken', hasOneAddress: true },
      'onlineShop.setup': setup,
    },
    shows: ({ programsText }) => programsText.server.problems['port-taken'],
  },
}
