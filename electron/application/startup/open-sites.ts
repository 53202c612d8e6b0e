import type { ServerSettings } from '#shared/api/venue-server'
import type { Site } from '../../services/api/server'
import type { Services } from '../capabilities'
import type { AppOptions } from './options'

/**
 * Everything that the venue's server serves, in the order in which the sites are asked for a path. Whatever is not listed
 * here cannot be reached through it.
 */
export async function openSites(
  settings: ServerSettings,
  services: Services,
  { files, log }: AppOptions,
): Promise<Site[]> {
  const sites: Site[] = [(await import('../web/unsubscribe-site')).unsubscribeSite(services)]
  if (settings.servesApi) sites.push((await import('../web/api')).openApiSite(services, log))
  if (settings.servesWindow && files)
    sites.push((await import('../web/window-site')).windowSite(services, files, log))
  return sites
}
