import { recordedAt } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'

const told = (notificationId: string, title: string, text: string) => ({
  notificationId,
  at: recordedAt,
  title,
  text,
  isRead: false,
})

/** The terminal generates the text of notifications, so these examples are the same in every gallery language. */
const notifications = [
  told('paper', 'T02 hat kein Papier mehr', 'Der Drucker der Kasse T02 hat kein Papier mehr.'),
  told('offline', 'T03 ist nicht erreichbar', 'Kasse T03 ist seit 18:42 nicht erreichbar.'),
]

const readership = {
  hasServer: true,
  addresses: 212,
  unreached: [
    { name: 'Maeve Brennan', phone: '087 555 0102' },
    { name: 'Tomás Costa', phone: '087 555 0112' },
    { name: 'Jon Eklund' },
    {},
    {},
  ].map((who, n) => ({ ...who, orderId: `order-${n}`, number: `T01-00012${n}` })),
  blank: {
    subject: ': The Salt Road, 18.03.2026, 19:30',
    body: [
      'Guten Tag,',
      '',
      { heading: 'The Salt Road' },
      'Mittwoch, 18. März 2026 um 19:30\nGroßer Saal',
      'Mit freundlichen Grüßen',
    ],
  },
  earlier: [
    {
      eventId: 'salt-road',
      circularId: 'first',
      at: recordedAt,
      by: 'nora',
      subject: 'Brücke gesperrt',
      text: 'Bitte kommen Sie über den Hafen.',
    },
  ],
}

export const states: Record<string, GalleryState> = {
  'circular/writing': {
    path: '/manage/events/write/:seated',
    change({ answers, seated }) {
      Object.assign(answers, { 'notifications.readership': { ...readership, event: seated.value.event } })
    },
    shows: ({ circularText }) => circularText.send(212),
  },
  'counter/notification': {
    path: '/counter/:seated',
    role: 'cashier',
    hasBasket: true,
    answers: { 'notifications.inbox': { notifications } },
    shows: () => 'T02 hat kein Papier mehr',
  },
}
