// A message can quote a guest's output, so only plain role and permission commands are offered for copying.
const COMMAND = "pveum (?:role add|role modify|acl modify)(?: [\\w@./-]+| '[^'`;]*')+"
const QUOTED_COMMANDS = new RegExp(` ?\`(${COMMAND}(?: ; ${COMMAND})*)\`\\.?`, 'g')

/** Separates a server message from the `pveum` commands that it quotes in backticks. Repeated commands are listed once. */
export function splitCommands(message: string): { text: string; commands: readonly string[] } {
  const commands = [...message.matchAll(QUOTED_COMMANDS)].flatMap(([, line = '']) => line.split(' ; '))
  return { text: message.replace(QUOTED_COMMANDS, ''), commands: [...new Set(commands)] }
}

// One command whose words are plain or quoted, as the server's RootOnly rule writes it.
const ROOT_COMMAND =
  /(only root@pam may [^`]+ Run this as root on [\w. -]+:) `((?:qm|pct|qmrestore|pvesh|vzdump)(?: (?:[\w@./:,=-]+|'[^'`]*'(?:\\''[^'`]*')*))+)`\./

/**
 * Separates a plan's refusal from the command that only root@pam may run. Such a command can do anything, so
 * never use this on the result of a run, which can quote a guest's output.
 */
export function splitRootCommand(refusal: string): { text: string; commands: readonly string[] } {
  const command = ROOT_COMMAND.exec(refusal)?.[2]
  return { text: refusal.replace(ROOT_COMMAND, '$1'), commands: command ? [command] : [] }
}
