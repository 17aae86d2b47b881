const CODE_SPAN = / ?`([^`]+)`\.?/g

/** Removes the code spans that quote these commands, for a view that shows the commands in a block of their own. */
export const withoutCommands = (message: string, commands: readonly string[]): string =>
  message.replace(CODE_SPAN, (span, code: string) =>
    commands.some((command) => code.includes(command)) ? '' : span,
  )
