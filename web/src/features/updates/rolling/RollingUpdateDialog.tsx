import { Link } from '@tanstack/react-router'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { scopedPath } from '../../../lib/routing/paths.ts'
import { ProtectedInputs } from '../../actions/dialogs/ProtectedInputs.tsx'
import { useNodes } from '../../actions/dialogs/pickers.tsx'
import { getIncluded, useProtectedTargets } from '../../actions/dialogs/protectedTargets.ts'
import { UpgradeOptions } from '../../actions/dialogs/UpgradeOptions.tsx'
import { getUpgradeArgs } from '../../actions/dialogs/upgradeArgs.ts'
import { ActionForm } from '../../actions/form/ActionForm.tsx'
import { useFormModel } from '../../actions/form/FormModel.ts'
import { CheckboxInput } from '../../actions/form/inputs.tsx'

interface Props {
  readonly cluster: string
  readonly name: string
  readonly onClose: () => void
}

const excludeField = (node: string) => `exclude ${node}`

export function RollingUpdateDialog({ cluster, name, onClose }: Props) {
  const form = useFormModel({ upgrade: true, reboot: true, only_if_needed: false, allow_shutdown: false })
  const nodes = useNodes(cluster).map((node) => node.name)
  const selected = nodes.filter((node) => !form.flag(excludeField(node)))
  if (selected.length === 0) {
    form.prompts.push('Select at least one node.')
  }
  const targets = useProtectedTargets(cluster, selected)
  const upgrade = form.flag('upgrade')
  const reboot = !upgrade || form.flag('reboot')
  const args = {
    nodes: selected.length < nodes.length ? selected : undefined,
    upgrade,
    reboot,
    ...getUpgradeArgs(form),
    only_if_needed: upgrade && form.flag('only_if_needed'),
    allow_shutdown: reboot && form.flag('allow_shutdown'),
    cluster,
  }
  const query = new URLSearchParams({ new: 'rolling_update', args: JSON.stringify(args) })
  const scheduleUrl = `${scopedPath(cluster, 'updates')}/schedules?${query}`
  return (
    <TitledDialog title={`Rolling update of ${name}`} onClose={onClose}>
      <ActionForm
        form={form}
        request={{
          title: `Rolling update of ${name}`,
          tool: 'rolling_update',
          args: { ...args, include_protected: getIncluded(form, targets) },
        }}
        submitLabel="Start rolling update"
        options={
          <>
            {upgrade && <UpgradeOptions />}
            {upgrade && reboot && <CheckboxInput name="only_if_needed" label="Reboot only if required" />}
            {reboot && (
              <CheckboxInput name="allow_shutdown" label="Allow shutdowns of guests that cannot migrate" />
            )}
            <Link className="link" to={scheduleUrl} href={scheduleUrl}>
              Schedule this update…
            </Link>
          </>
        }
        onClose={onClose}
      >
        <p>
          {reboot
            ? 'One node at a time: its running guests move away, the node reboots, and the guests return.'
            : 'One node at a time. The guests stay on their nodes.'}
        </p>
        <CheckboxInput name="upgrade" label="Update packages" />
        {upgrade && <CheckboxInput name="reboot" label="Reboot the nodes" />}
        <fieldset className="action-checkboxes">
          <legend>Nodes</legend>
          {nodes.map((node) => (
            <Checkbox
              key={node}
              label={node}
              checked={selected.includes(node)}
              onChange={(checked) => form.set(excludeField(node), !checked)}
            />
          ))}
        </fieldset>
        <ProtectedInputs targets={targets} />
      </ActionForm>
    </TitledDialog>
  )
}
