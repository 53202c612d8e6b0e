import type { GalleryState } from '../../gallery/state'

export const states: Record<string, GalleryState> = {
  'logs/failing': {
    path: '/admin/logs',
    answers: {
      'logs.read': {
        tills: [{ terminalId: 'T02', name: 'T02', state: 'off' }],
        lines: [
          {
            terminalId: 'T01',
            at: '2026-03-12T18:42:09Z',
            level: 'warn',
            action: '',
            message: 'ECONNRESET',
            detail: '',
          },
        ],
      },
    },
    shows: ({ logsText }) => logsText.missing.off(['T02']),
  },
}
