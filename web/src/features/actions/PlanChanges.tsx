import type { Change } from '../../contract/rest.gen.ts'
import { groupChanges } from './changeGroups.ts'

export function PlanChanges({ changes }: { readonly changes: readonly Change[] }) {
  if (changes.length === 0) {
    return null
  }
  return (
    <table className="plan-changes">
      <thead className="sr-only">
        <tr>
          <th>Item</th>
          <th>Before and after</th>
        </tr>
      </thead>
      <tbody>
        {groupChanges(changes).map(({ change, labels }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two rows can have the same label, and they have no state
          <tr key={index}>
            {labels.length > 1 ? (
              <td colSpan={2}>
                <Values change={change} />: <span className="plan-guests">{labels.join(', ')}</span>
              </td>
            ) : (
              <>
                <th scope="row">{change.what}</th>
                <td>
                  <Values change={change} />
                </td>
              </>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

const Values = ({ change: { before, after } }: { readonly change: Change }) => (
  <>
    {before !== null && (
      <span className="dim">
        <bdi>{before || 'none'}</bdi> →{' '}
      </span>
    )}
    <bdi>{after ?? 'none'}</bdi>
  </>
)
