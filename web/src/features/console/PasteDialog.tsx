import type RFB from '@novnc/novnc'
import { useEffect, useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { TextArea } from '../../components/forms/TextArea.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { typeText, validatePaste } from './typeText.ts'

interface Props {
  readonly viewer: RFB
  readonly onClose: () => void
}

/** Types text into the guest. Closing the dialog stops the typing. */
export function PasteDialog({ viewer, onClose }: Props) {
  const [text, setText] = useState('')
  const [typing, setTyping] = useState<AbortController | null>(null)
  const error = validatePaste(text)
  useEffect(() => () => typing?.abort(), [typing])

  const submit = async () => {
    const controller = new AbortController()
    setTyping(controller)
    await typeText(viewer, text, controller.signal)
    if (!controller.signal.aborted) {
      onClose()
    }
  }

  return (
    <TitledDialog title="Paste text" onClose={onClose}>
      <Form
        submitLabel="Type text"
        busyLabel="Typing…"
        busy={typing !== null}
        canSubmit={text !== '' && error === null}
        onSubmit={submit}
        onCancel={onClose}
      >
        <TextArea
          label="Text"
          hint="Typed as key presses on a US keyboard. A line break presses Enter."
          rows={6}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          autoFocus
          readOnly={typing !== null}
          value={text}
          error={error}
          onChange={(event) => setText(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
