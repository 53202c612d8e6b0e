export const clusterText = {
  navigation: 'The cluster',
  pages: {
    health: 'Health',
    backups: 'Backups',
    proof: 'Proof',
    maintenance: 'Maintenance',
    tills: 'Tills and updates',
    access: 'Access',
  },
}
