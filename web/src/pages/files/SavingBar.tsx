import type { Saving } from '../../hub/files.ts'
import { percent } from '../../lib/format.ts'
import { Bar } from '../../ui/Bar.tsx'
import { Refused } from '../../ui/Refused.tsx'

/** What is on its way to the browser, and why it did not come. */
export function SavingBar({ saving: { name, share, refusal, cancel } }: { saving: Saving }) {
  if (name === null) {
    return <Refused refusal={refusal} />
  }
  return (
    <div className="files-saving" role="status">
      <span>
        {name}, {percent(share)}
      </span>
      <Bar label={`${name} has come`} fraction={share} />
      <button type="button" className="btn" onClick={cancel}>
        Cancel
      </button>
    </div>
  )
}
