/**
 * Loads Node's own modules with `getBuiltinModule`. An `import` evaluates every export, including those that load more
 * code on first use. For example, the `WebSocket` export of `node:http` adds a tenth of a second to a process's start.
 * @returns {import('vite').Plugin}
 */
export function leanBuiltins() {
  return {
    name: 'lean-builtins',
    renderChunk: code =>
      code.replace(/^import (?:(\{[^}]*\}|\w+) from )?("node:[\w/]+");$/gm, (_, names, builtin) =>
        names ? `const ${names.replaceAll(' as ', ': ')} = process.getBuiltinModule(${builtin});` : '',
      ),
  }
}
