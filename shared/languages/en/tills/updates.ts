export const updatesText = {
  title: 'Updates',
  source: 'Update source',
  sourceHint:
    'A folder or URL containing the packages and latest.json. Leave blank to turn off update checks.',
  look: 'Check now',
  newest: (version: string, at: string) => `Version ${version} is the latest (checked ${at}).`,
  install: 'Install and restart',
  restarts: 'This till will pause for a few seconds. If it runs the nodes, all tills will pause.',
  byHand: 'Install the update the same way you installed this version, at a time when no one is selling.',
  problems: {
    unreachable: {
      what: 'The update source is unreachable',
      next: 'Check the path or URL, and that the disk or network is connected.',
    },
    'no-release': {
      what: 'The update source has no readable latest.json',
      next: 'Copy the file there along with the packages.',
    },
    majority: {
      what: 'Not installed: selling would stop',
      next: 'Wait until the other two voting nodes are running.',
    },
    baskets: {
      what: 'Not installed: baskets are open',
      next: 'Try again when there are no open or parked baskets.',
    },
    show: {
      what: 'Not installed: a performance starts within three hours',
      next: 'Try again after the performance.',
    },
    damaged: {
      what: 'Not installed: the package is damaged',
      next: 'Copy the package to the update source again.',
    },
    failed: {
      what: 'Not installed: the package could not be downloaded or started',
      next: 'Nothing was changed. Check the free disk space, and see this till’s log for details.',
    },
  },
}
