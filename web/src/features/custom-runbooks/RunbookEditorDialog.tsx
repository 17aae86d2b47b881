import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CodeEditor } from '../../components/forms/CodeEditor.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { ConfirmDialog, TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { useDebouncedValue } from '../../hooks/useDebouncedValue.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { EditConflict } from '../../lib/api/editConflict.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import type { Version } from '../../lib/api/versions.ts'
import { createRunbook, customRunbooksQuery, previewRunbook, updateRunbook } from './api.ts'
import { PastIncidents } from './PastIncidents.tsx'
import { RunbookWarnings } from './RunbookWarnings.tsx'
import { formatSteps } from './runbookText.ts'
import { useRefreshRunbooks } from './useRefreshRunbooks.ts'

const PREVIEW_DELAY_MS = 400
const PLACEHOLDERS = ['guest', 'node', 'storage', 'time'].map((name) => `\${${name}}`).join(', ')

interface Props {
  /** The runbook to change, or null to create one. */
  readonly name: string | null
  readonly initialYaml: string
  /** The version of the runbook to change. */
  readonly version?: Version
  readonly onClose: () => void
}

export function RunbookEditorDialog({ name, initialYaml, version, onClose }: Props) {
  const [opened] = useState({ yaml: initialYaml, version })
  const [isDiscarding, setDiscarding] = useState(false)
  const refresh = useRefreshRunbooks()
  const form = useSettingsForm({
    stored: opened,
    // A text area reports LF line endings, which the line offsets rely on.
    toValues: (stored) => ({ yaml: stored.yaml.replaceAll('\r\n', '\n') }),
    save: async (values, loaded) => {
      await (name === null ? createRunbook(values.yaml) : updateRunbook(name, values.yaml, loaded.version))
    },
    reload: async () => (await refetchQuery(customRunbooksQuery)).find((runbook) => runbook.name === name),
    onSaved: async () => {
      await refresh()
      onClose()
    },
    labels: { yaml: 'Runbook YAML' },
  })
  const { yaml } = form.values
  const previewedYaml = useDebouncedValue(yaml, PREVIEW_DELAY_MS)
  const isEmpty = previewedYaml.trim() === ''
  const preview = useQuery({
    queryKey: ['runbookPreview', '', previewedYaml],
    queryFn: () => previewRunbook(previewedYaml),
    enabled: !isEmpty,
    placeholderData: keepPreviousData,
    gcTime: 0,
    refetchOnWindowFocus: false,
  })
  const result = isEmpty ? undefined : preview.data
  const errors = result?.errors ?? []
  const close = () => (form.isChanged ? setDiscarding(true) : onClose())
  return (
    <TitledDialog title={name === null ? 'Create runbook' : `Edit ${name}`} wide onClose={close}>
      <Form
        wide
        submitLabel="Save runbook"
        busyLabel="Saving…"
        busy={form.isSaving}
        canSubmit={!isEmpty && errors.length === 0}
        error={form.error}
        onSubmit={() => form.submit()}
        onCancel={close}
      >
        <p className="dim">
          A saved runbook is active at once, and follows the setting for automatic fixes. Placeholders:{' '}
          {PLACEHOLDERS}.
        </p>
        <CodeEditor
          label="Runbook YAML"
          value={yaml}
          errors={errors}
          onChange={(text) => {
            // A conflict stays, so that the user can copy the other change from it.
            if (!(form.error instanceof EditConflict)) {
              form.clearError()
            }
            form.update({ yaml: text })
          }}
        />
        <ErrorMessage error={preview.error} />
        {result && errors.length === 0 && (
          <>
            <RunbookWarnings warnings={result.warnings} />
            <p>
              <b>Steps:</b> {formatSteps(result.steps)}
            </p>
            <PastIncidents preview={result} />
          </>
        )}
      </Form>
      {isDiscarding && (
        <ConfirmDialog
          title="Discard your changes?"
          confirmLabel="Discard changes"
          onConfirm={onClose}
          onClose={() => setDiscarding(false)}
        >
          <p>The runbook has not been saved.</p>
        </ConfirmDialog>
      )}
    </TitledDialog>
  )
}
