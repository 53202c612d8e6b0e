export const clusterText = {
  navigation: 'The cluster',
  pages: {
    health: 'Health',
    backups: 'Backups',
    integrity: 'Proof',
    maintenance: 'Maintenance',
    tills: 'Tills and updates',
    access: 'Access',
  },
}
