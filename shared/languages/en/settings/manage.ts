/** Text shared by all pages of the Manage screen. */
export const manageText = {
  navigation: 'Management',
  /** The headings in the sidebars of Manage, Cluster and Admin. */
  groups: {
    programme: 'Programme',
    offers: 'Offers',
    settings: 'Settings',
    system: 'System',
    people: 'Users and access',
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
