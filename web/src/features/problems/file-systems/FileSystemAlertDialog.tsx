import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { AlertThreshold } from '../../../contract/rest.gen.ts'
import { getClearThreshold, parseThreshold } from '../thresholds.ts'
import { type FileSystemRef, IGNORED, useFileSystemThreshold } from './useFileSystemThreshold.ts'

/** Sets the thresholds of one file system of a guest, or ignores it. */
export function FileSystemAlertDialog({
  onClose,
  ...fileSystem
}: FileSystemRef & { readonly onClose: () => void }) {
  const { own, inherited, save } = useFileSystemThreshold(fileSystem)
  const [isIgnored, setIgnored] = useState(own?.ignored === true)
  const [inputs, setInputs] = useState({
    warning: String(own?.warning ?? ''),
    critical: String(own?.critical ?? ''),
  })

  function getThreshold(): AlertThreshold | null {
    const warning = parseThreshold(inputs.warning) ?? null
    const critical = parseThreshold(inputs.critical) ?? null
    if (warning === null && critical === null) {
      return null
    }
    return {
      warning,
      critical,
      warningEnds: getClearThreshold(warning, inherited?.warning ?? null, inherited?.warningEnds ?? null),
      criticalEnds: getClearThreshold(critical, inherited?.critical ?? null, inherited?.criticalEnds ?? null),
      forMinutes: null,
    }
  }

  const field = (name: keyof typeof inputs, label: string) => (
    <Field
      label={label}
      value={inputs[name]}
      placeholder={String(inherited?.[name] ?? '')}
      inputMode="decimal"
      disabled={isIgnored}
      error={parseThreshold(inputs[name]) === null ? 'Enter a number.' : null}
      onChange={(event) => setInputs({ ...inputs, [name]: event.target.value })}
    />
  )
  return (
    <TitledDialog title={`Thresholds of ${fileSystem.mountPoint}`} onClose={onClose}>
      <Form
        submitLabel="Save"
        busyLabel="Saving…"
        busy={save.isPending}
        canSubmit={isIgnored || Object.values(inputs).every((text) => parseThreshold(text) !== null)}
        error={save.error}
        onSubmit={() => save.mutate(isIgnored ? IGNORED : getThreshold(), { onSuccess: onClose })}
        onCancel={onClose}
      >
        <div className="field-row">
          {field('warning', 'Warning (%)')}
          {field('critical', 'Critical (%)')}
        </div>
        <Checkbox label="Ignore this file system" checked={isIgnored} onChange={setIgnored} />
      </Form>
    </TitledDialog>
  )
}
