using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Server.Agent.Understanding;

namespace Jarvis.Server.Agent;

/// <summary>How a command ended and what it wrote. Its tool completes whatever the exit code, of which there is none after a signal.</summary>
internal sealed partial record CommandEnd(string? ExitCode, string Output, string Errors)
{
    /// <summary>Null when it ended well.</summary>
    public string? Failure =>
        ExitCode switch
        {
            "0" => null,
            null => "It was ended before it was done",
            _ => $"It ended with exit code {ExitCode}",
        };

    /// <summary>Null for what is no command's result. One that was cut, and is JSON no more, is read as far as it goes.</summary>
    public static CommandEnd? Of(ToolAnswer answer) =>
        answer switch
        {
            { Status: not ToolStatus.Completed } => null,
            { Result: { } whole } => whole.Text("output") is { } output
                ? new(whole.Text("exitCode"), output, whole.Text("errors") ?? "")
                : null,
            { Text: { } cut } when Begun(cut, "output") is { } output => new(
                Code.Match(cut) is { Success: true } code ? code.Groups[1].Value : null,
                output,
                Begun(cut, "errors") ?? ""
            ),
            _ => null,
        };

    private static string? Begun(string cut, string name)
    {
        var key = $"\"{name}\":\"";
        return cut.IndexOf(key, StringComparison.Ordinal) is >= 0 and var at
            ? JsonElement.Parse($"\"{WholeCharacters.Match(cut, at + key.Length).Value}\"").GetString()
            : null;
    }

    [GeneratedRegex(""" "exitCode":(-?\d+) """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Code { get; }

    /// <summary>Of a JSON string: neither half an escape nor half a surrogate pair.</summary>
    [GeneratedRegex(
        """\G(?>(?:[^"\\\x00-\x1f\p{Cs}]+|\p{Cs}{2}|\\["\\/bfnrt]|\\u(?![dD][89a-fA-F])[0-9a-fA-F]{4}|(?:\\u[dD][0-9a-fA-F]{3}){2})*)"""
    )]
    private static partial Regex WholeCharacters { get; }
}
