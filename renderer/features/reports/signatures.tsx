/** The lines to sign on, on paper only. They stay on one sheet with the last thing above them. */
export function Signatures({ of }: { of: readonly string[] }) {
  return (
    <div className="hidden break-before-avoid break-inside-avoid grid-cols-2 gap-12 pt-14 print:grid">
      {of.map(who => (
        <p key={who} className="border-ink border-t pt-1 text-meta">
          {who}
        </p>
      ))}
    </div>
  )
}
