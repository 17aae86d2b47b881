import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import type { FixCommand } from '../../../contract/rest.gen.ts'

interface Props {
  readonly commands: readonly FixCommand[]
  /** For a list, or where a button is the first choice. */
  readonly collapsed?: boolean
}

/** Commands to copy, grouped by the machine that they run on. */
export function FixCommands({ commands, collapsed = false }: Props) {
  const snippets = [...new Set(commands.map(({ where }) => where))].map((machine) => (
    <div key={machine}>
      <p className="dim">As root on {machine}:</p>
      <CommandSnippet
        commands={commands.filter(({ where }) => where === machine).map(({ command }) => command)}
      />
    </div>
  ))
  return collapsed && commands.length > 0 ? (
    <details>
      <summary>{commands.length === 1 ? 'Show command' : 'Show commands'}</summary>
      {snippets}
    </details>
  ) : (
    snippets
  )
}
