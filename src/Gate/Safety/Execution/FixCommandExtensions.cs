namespace Jarvis.Safety;

/// <summary>
/// Passes the shell commands that an exception's message quotes on to the refusal or failure that it leads to, so that
/// a client can offer them for copying. Pass only commands that the host has built, and never a guest's output.
/// </summary>
public static class FixCommandExtensions
{
    private const string DataKey = "Jarvis.FixCommands";

    public static T WithFixCommands<T>(this T error, IEnumerable<string>? commands)
        where T : Exception
    {
        error.Data[DataKey] = commands?.ToArray();
        return error;
    }

    /// <summary>Returns the commands of the exception, or else those of its inner exception.</summary>
    public static IReadOnlyList<string> GetFixCommands(this Exception error) =>
        error.Data[DataKey] as string[] ?? error.InnerException?.GetFixCommands() ?? [];

    /// <summary>
    /// Returns null unless the message quotes every command. The commands then reveal nothing that was redacted from
    /// the message, and a user never runs only a part of them.
    /// </summary>
    internal static IReadOnlyList<string>? IfQuotedIn(this IReadOnlyList<string>? commands, string message) =>
        commands is { Count: > 0 } && commands.All(command => message.Contains(command, StringComparison.Ordinal))
            ? commands
            : null;
}
