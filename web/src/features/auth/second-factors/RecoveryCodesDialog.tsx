import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { saveTextFile } from '../../../lib/browser/saveFile.ts'

interface Props {
  readonly codes: readonly string[]
  readonly onClose: () => void
}

export function RecoveryCodesDialog({ codes, onClose }: Props) {
  const download = () => saveTextFile('jarvis-recovery-codes.txt', `${codes.join('\n')}\n`, 'text/plain')
  return (
    <TitledDialog title="Save your recovery codes" dismissible={false} onClose={onClose}>
      <div className="stack">
        <p>If you lose your second factor, each code lets you sign in once. They will not be shown again.</p>
        <ul className="mono" aria-label="Recovery codes">
          {codes.map((code) => (
            <li key={code}>{code}</li>
          ))}
        </ul>
        <div className="dialog-actions">
          <button type="button" className="btn" onClick={download}>
            Download codes
          </button>
          <button type="button" className="btn btn-strong" onClick={onClose}>
            Done
          </button>
        </div>
      </div>
    </TitledDialog>
  )
}
