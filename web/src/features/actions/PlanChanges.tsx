import type { Change } from '../../contract/rest.gen.ts'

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
        {changes.map(({ what: label, before, after }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two rows can have the same label, and they have no state
          <tr key={index}>
            <th scope="row">{label}</th>
            <td>
              {before !== null && (
                <span className="dim">
                  <bdi>{before || 'none'}</bdi> →{' '}
                </span>
              )}
              <bdi>{after ?? 'none'}</bdi>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
