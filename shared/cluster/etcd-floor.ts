/**
 * The lowest patch of each minor version of etcd that keeps users apart. In older patches, a user who may read one key
 * can watch all keys after it (GHSA-xg4h-6gfc-h4m8).
 */
export const floorsWithUsers = ['3.5.33', '3.6.14', '3.7.1']
