using System.Text;
using Jarvis.Platform.Auth;

namespace Jarvis.Server.Cli;

/// <summary>Reads a password or passphrase from a file, standard input or the terminal.</summary>
internal static class SecretPrompt
{
    /// <param name="args">The command line.</param>
    /// <param name="fileFlag">The option that names a file whose first line is the secret.</param>
    /// <param name="prompt">The prompt on a terminal.</param>
    /// <param name="confirmPrompt">The prompt for typing the secret again, or null to ask once.</param>
    /// <param name="cancellationToken">Cancels reading standard input.</param>
    /// <returns>Null if the confirmation differs.</returns>
    /// <exception cref="IOException">The file cannot be read, or standard input is not UTF-8.</exception>
    public static async Task<string?> ReadAsync(
        ParsedArguments args,
        string fileFlag,
        string prompt,
        string? confirmPrompt,
        CancellationToken cancellationToken
    )
    {
        if (args.Flags.TryGetValue(fileFlag, out var file))
        {
            return await WarnIfAmbiguousAsync(PasswordText.FromFile(file), args.Console);
        }

        if (args.Console.Input() is { } input)
        {
            var password = PasswordText.FromText(await input.ReadLineAsync(cancellationToken) ?? "");
            if (password.Value.Any(c => c is '\0' or '\uFFFD'))
            {
                throw new IOException(
                    $"Standard input is not valid UTF-8. Send UTF-8, or name a file with {fileFlag}."
                );
            }

            return await WarnIfAmbiguousAsync(password, args.Console);
        }

        var first = PromptForPassword(args.Console, prompt);
        return confirmPrompt is null || first == PromptForPassword(args.Console, confirmPrompt) ? first : null;
    }

    private static async Task<string> WarnIfAmbiguousAsync(PasswordText password, CommandConsole commandConsole)
    {
        if (password.Warning is { } warning)
        {
            await commandConsole.Error.WriteLineAsync($"jarvis: warning: {warning}");
        }

        return password.Value;
    }

    private static string PromptForPassword(CommandConsole commandConsole, string prompt)
    {
        commandConsole.Output.Write(prompt);
        var typed = new StringBuilder();
        while (Console.ReadKey(intercept: true) is var key && key.Key != ConsoleKey.Enter)
        {
            if (key.Key == ConsoleKey.Backspace)
            {
                typed.Length = Math.Max(0, typed.Length - 1);
            }
            else if (!char.IsControl(key.KeyChar))
            {
                typed.Append(key.KeyChar);
            }
        }

        commandConsole.Output.WriteLine();
        return typed.ToString();
    }
}
