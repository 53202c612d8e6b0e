/**
 * What the page may load and do, in both hosts: only its own files, and no inline script or style, frame, form or other
 * server. `connect-src 'self'` covers the WebSocket of the browser host.
 */
export const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  // The library that writes workbooks packs a long one in a worker, which it makes from its own code.
  'worker-src blob:',
  "style-src 'self'",
  "font-src 'self'",
  // The build puts icons below 4 kB into the style sheet itself.
  "img-src 'self' data:",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ')

/** The headers of every response. */
export const SECURITY_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy': 'camera=(), display-capture=(), geolocation=(), microphone=(), usb=()',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
}
