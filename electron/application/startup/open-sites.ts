import type { ServerSettings } from '#shared/api/venue-server'
import type { Site } from '../../services/api/server'
import type { Services } from '../capabilities'
import type { AppOptions } from './options'

/**
 * All sites on the venue's server, in the order in which they are matched against a path. Nothing else is reachable
 * through the server.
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
