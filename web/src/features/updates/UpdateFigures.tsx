import { Stat, StatRow } from '../../components/layout/Stat.tsx'
import { formatCount } from '../../lib/format.ts'
import { getUpdateState, type UpdateRow, type UpdateState } from './updateRows.ts'

export function UpdateFigures({ rows }: { readonly rows: readonly UpdateRow[] }) {
  const count = (state: UpdateState) => rows.filter((row) => getUpdateState(row) === state).length
  const sum = (field: 'total' | 'security') => rows.reduce((total, row) => total + (row[field] ?? 0), 0)
  const stopped = rows.filter(({ total, isRunning }) => total === null && !isRunning).length
  // Zero would read as "nothing to do".
  const isKnown = count('unknown') < rows.length
  const ifKnown = (value: number) => (isKnown ? value : 'Unknown')
  return (
    <StatRow>
      <Stat
        label="Need updates"
        value={ifKnown(count('security') + count('pending'))}
        note={sum('total') > 0 && formatCount(sum('total'), 'package')}
      />
      <Stat
        label="Need security updates"
        value={ifKnown(count('security'))}
        note={sum('security') > 0 && formatCount(sum('security'), 'package')}
        tone={count('security') > 0 ? 'warn' : undefined}
      />
      <Stat label="Up to date" value={ifKnown(count('current'))} note={isKnown && `of ${rows.length}`} />
      <Stat
        label="Not checked"
        value={count('unknown')}
        note={stopped > 0 && `of which ${stopped} not running`}
      />
    </StatRow>
  )
}
