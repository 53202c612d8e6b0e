/** What all pages of the managers' screen say. */
export const manageText = {
  navigation: 'Management',
  /** The headings in the side navigations of Manage, Cluster and Admin. */
  groups: {
    programme: 'Programme',
    offers: 'Offers',
    settings: 'Settings',
    system: 'System',
    people: 'Who has access',
    support: 'Support',
  },
  pages: {
    events: 'Events',
    halls: 'Halls',
    prices: 'Prices',
    lists: 'Types and locations',
    vouchers: 'Vouchers',
    gifts: 'Gift cards',
    packages: 'Packages',
    articles: 'Merchandise',
    pin: 'Your PIN',
  },
}
