/** What all pages of the managers' screen say. */
export const manageText = {
  navigation: 'Management',
  pages: {
    events: 'Events',
    halls: 'Halls',
    lists: 'Lists',
    vouchers: 'Vouchers',
    gifts: 'Gift cards',
    articles: 'Articles',
    settings: 'Settings',
    pin: 'Your PIN',
  },
}
