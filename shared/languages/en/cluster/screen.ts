export const clusterText = {
  navigation: 'The cluster',
  pages: {
    health: 'Health',
    backups: 'Backups',
    integrityCheck: 'Proof',
    maintenance: 'Maintenance',
    tills: 'Tills and updates',
    access: 'Access',
  },
}
