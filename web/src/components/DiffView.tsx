import type { DiffLine, DiffLineKind, TextDiff } from '../contract/rest.gen.ts'
import './diff-view.css'

interface Props {
  /** The accessible name, such as "Changes to storage.cfg". */
  readonly label: string
  readonly diff: TextDiff
}

const MARKERS: Record<DiffLineKind, string> = { unchanged: '', added: '+', removed: '−' }

const lineKey = (line: DiffLine | undefined): string => `${line?.oldNumber}:${line?.newNumber}`

/** A unified diff with old and new line numbers. */
export function DiffView({ label, diff }: Props) {
  if (diff.tooLarge) {
    return <p className="dim">The versions differ, but are too large to compare.</p>
  }
  if (diff.hunks.length === 0) {
    return <p className="dim">No differences</p>
  }
  return (
    <table className="diff-view" aria-label={label}>
      <thead className="sr-only">
        <tr>
          <th scope="col">Old line</th>
          <th scope="col">New line</th>
          <th scope="col">Change</th>
          <th scope="col">Text</th>
        </tr>
      </thead>
      {diff.hunks.map((hunk) => (
        <tbody key={lineKey(hunk.lines[0])}>
          {hunk.lines.map((line) => (
            <tr key={lineKey(line)} data-kind={line.kind}>
              <td className="diff-number">{line.oldNumber}</td>
              <td className="diff-number">{line.newNumber}</td>
              <td className="diff-marker">{MARKERS[line.kind]}</td>
              <td className="diff-text">{line.text}</td>
            </tr>
          ))}
        </tbody>
      ))}
    </table>
  )
}
