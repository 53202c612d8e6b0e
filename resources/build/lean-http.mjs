/**
 * Loads `node:http` with `require`. An `import` evaluates every export, and from Node 22 onwards the `WebSocket` export
 * loads undici. That adds a tenth of a second to each process needed at start-up.
 * @returns {import('vite').Plugin}
 */
export function leanHttp() {
  return {
    name: 'lean-http',
    renderChunk: code =>
      code.replace(
        /^import (\{[^}]*\}) from "node:http";$/gm,
        (_, names) => `const ${names.replaceAll(' as ', ': ')} = process.getBuiltinModule("node:http");`,
      ),
  }
}
