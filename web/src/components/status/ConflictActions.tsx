import type { EditConflict } from '../../lib/api/editConflict.ts'
import { DescriptionList } from '../layout/DescriptionList.tsx'
import { Details } from '../layout/Details.tsx'

/** What was changed elsewhere, and the button that overwrites it. */
export function ConflictActions({ conflict }: { readonly conflict: EditConflict }) {
  const { fields, savedValues, override } = conflict
  return (
    <>
      {(fields.length > 1 || savedValues.length > 0) && (
        <Details>
          {fields.length > 1 && <p>In conflict: {fields.join(', ')}</p>}
          {savedValues.length > 0 && (
            <div className="conflict-values">
              <p className="dim">Saved elsewhere:</p>
              <DescriptionList rows={savedValues} />
            </div>
          )}
        </Details>
      )}
      {override && (
        <div className="inline">
          <button
            type="button"
            className="btn btn-small"
            onClick={({ currentTarget: { form } }) => (form?.reportValidity() ?? true) && override.run()}
          >
            {override.label}
          </button>
        </div>
      )}
    </>
  )
}
