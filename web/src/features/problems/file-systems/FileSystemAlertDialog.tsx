import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { AlertThreshold } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { THRESHOLD_EDITING, type ThresholdPage } from '../thresholdEditing.ts'
import { getClearThreshold, parseThreshold } from '../thresholds.ts'
import {
  type FileSystemRef,
  findFileSystemThreshold,
  IGNORED,
  saveFileSystemThreshold,
  useFileSystemThreshold,
} from './useFileSystemThreshold.ts'

type Props = FileSystemRef & { readonly onClose: () => void }

const toValues = (own: AlertThreshold | undefined) => ({
  ignored: own?.ignored === true,
  warning: String(own?.warning ?? ''),
  critical: String(own?.critical ?? ''),
})

function toThreshold(
  values: ReturnType<typeof toValues>,
  inherited: AlertThreshold | undefined,
): AlertThreshold | null {
  if (values.ignored) {
    return IGNORED
  }
  const warning = parseThreshold(values.warning) ?? null
  const critical = parseThreshold(values.critical) ?? null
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

/** Sets the thresholds of one file system of a guest, or ignores it. */
export function FileSystemAlertDialog(props: Props) {
  const { page } = useFileSystemThreshold(props)
  return page && <LoadedDialog {...props} page={page} />
}

function LoadedDialog({ page, onClose, ...fileSystem }: Props & { readonly page: ThresholdPage }) {
  const form = useSettingsForm({
    ...THRESHOLD_EDITING,
    stored: page,
    toValues: (stored) => toValues(findFileSystemThreshold(stored, fileSystem).own),
    save: (values, loaded) =>
      saveFileSystemThreshold(
        loaded,
        fileSystem,
        toThreshold(values, findFileSystemThreshold(loaded, fileSystem).inherited),
      ),
    onSaved: onClose,
  })
  const { ignored: isIgnored, ...inputs } = form.values
  const { inherited } = findFileSystemThreshold(page, fileSystem)

  const field = (name: keyof typeof inputs, label: string) => (
    <Field
      label={label}
      value={inputs[name]}
      placeholder={String(inherited?.[name] ?? '')}
      inputMode="decimal"
      disabled={isIgnored}
      error={parseThreshold(inputs[name]) === null ? 'Enter a number.' : null}
      onChange={(event) => form.update({ [name]: event.target.value })}
    />
  )
  return (
    <TitledDialog title={`Thresholds of ${fileSystem.mountPoint}`} onClose={onClose}>
      <Form
        submitLabel="Save"
        busyLabel="Saving…"
        busy={form.isSaving}
        canSubmit={isIgnored || Object.values(inputs).every((text) => parseThreshold(text) !== null)}
        error={form.error}
        onSubmit={() => form.submit()}
        onCancel={onClose}
      >
        <div className="field-row">
          {field('warning', 'Warning (%)')}
          {field('critical', 'Critical (%)')}
        </div>
        <Checkbox
          label="Ignore this file system"
          checked={isIgnored}
          onChange={(ignored) => form.update({ ignored })}
        />
      </Form>
    </TitledDialog>
  )
}
