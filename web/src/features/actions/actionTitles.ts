/** The verbs that action titles start with: imperative, present participle, past tense. */
const verbs: readonly (readonly [string, string, string])[] = [
  ['Add', 'Adding', 'Added'],
  ['Back up', 'Backing up', 'Backed up'],
  ['Change', 'Changing', 'Changed'],
  ['Check', 'Checking', 'Checked'],
  ['Clone', 'Cloning', 'Cloned'],
  ['Create', 'Creating', 'Created'],
  ['Delete', 'Deleting', 'Deleted'],
  ['Download', 'Downloading', 'Downloaded'],
  ['Force stop', 'Stopping', 'Stopped'],
  ['Migrate', 'Migrating', 'Migrated'],
  ['Pause', 'Pausing', 'Paused'],
  ['Reboot', 'Rebooting', 'Rebooted'],
  ['Refresh', 'Refreshing', 'Refreshed'],
  ['Remove', 'Removing', 'Removed'],
  ['Resize', 'Resizing', 'Resized'],
  ['Restore', 'Restoring', 'Restored'],
  ['Resume', 'Resuming', 'Resumed'],
  ['Roll back', 'Rolling back', 'Rolled back'],
  ['Run backup', 'Running backup', 'Ran backup'],
  ['Shut down', 'Shutting down', 'Shut down'],
  ['Start', 'Starting', 'Started'],
  ['Stop', 'Stopping', 'Stopped'],
  ['Take snapshot', 'Taking snapshot', 'Took snapshot'],
  ['Test', 'Testing', 'Tested'],
  ['Unlock', 'Unlocking', 'Unlocked'],
  ['Upgrade', 'Upgrading', 'Upgraded'],
]

const findVerb = (title: string) => verbs.find(([imperative]) => title.startsWith(`${imperative} `))

/** Puts "Start web" in the tense of the outcome. A title with an unknown verb stays as it is. */
export function formatRunTitle(title: string, outcome: string): string {
  const verb = findVerb(title)
  if (!verb) {
    return title
  }
  const [imperative, participle, past] = verb
  const object = title.slice(imperative.length).replace(/\.$/, '')
  switch (outcome) {
    case 'sent':
    case 'running':
      return `${participle}${object}…`
    case 'completed':
      return `${past}${object}`
    case 'failed':
    case 'refused':
      return `Could not ${imperative.toLowerCase()}${object}`
    default:
      return title
  }
}

/** The short form for a table row: "Starting…". */
export const formatActivity = (title: string): string => `${findVerb(title)?.[1] ?? 'Working'}…`
