using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// The exit code and output of a command. The tool call completes regardless of the exit code, which is null if a
/// signal killed the command.
/// </summary>
internal sealed partial record ToolCommandResult(string? ExitCode, string Output, string Errors)
{
    private const int MaxErrorOutputLength = 500;

    /// <summary>Describes the failure, or is null if the command succeeded.</summary>
    public string? Failure =>
        ExitCode switch
        {
            "0" => null,
            null => "Terminated before completion",
            _ => $"Failed with exit code {ExitCode}",
        };

    /// <summary>Returns the failure of a command with its error output, or null. Viewers must see only <see cref="Failure"/>.</summary>
    public static string? FindFailure(ToolOutput output)
    {
        if (FromOutput(output) is not { Failure: { } failure } command)
        {
            return null;
        }

        var printed = command.Errors.Trim().Length > 0 ? command.Errors : command.Output;
        return $"{failure}. {ShortText.Truncate(printed.Trim(), MaxErrorOutputLength)}".TrimEnd();
    }

    /// <inheritdoc cref="Parse"/>
    public static ToolCommandResult? FromOutput(ToolOutput output) =>
        output.IsJson ? Parse(JsonElement.Parse(output.Text), null) : Parse(null, output.Text);

    /// <summary>
    /// Returns null if the result is not that of a command. A truncated result that is no longer valid JSON is parsed as
    /// far as possible.
    /// </summary>
    public static ToolCommandResult? Parse(JsonElement? json, string? text) =>
        (json, text) switch
        {
            ({ } result, _) => result.ReadString("output") is { } output
                ? new(result.ReadString("exitCode"), output, result.ReadString("errors") ?? "")
                : null,
            (_, { } truncatedJson) when ReadStringPrefix(truncatedJson, "output") is { } output => new(
                ExitCodePattern.Match(truncatedJson) is { Success: true } code ? code.Groups[1].Value : null,
                output,
                ReadStringPrefix(truncatedJson, "errors") ?? ""
            ),
            _ => null,
        };

    private static string? ReadStringPrefix(string truncatedJson, string name)
    {
        var key = $"\"{name}\":\"";
        return truncatedJson.IndexOf(key, StringComparison.Ordinal) is >= 0 and var index
            ? JsonElement.Parse($"\"{ValidStringPrefix.Match(truncatedJson, index + key.Length).Value}\"").GetString()
            : null;
    }

    [GeneratedRegex(""" "exitCode":(-?\d+) """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex ExitCodePattern { get; }

    /// <summary>Matches the content of a JSON string up to an incomplete escape sequence or surrogate pair.</summary>
    [GeneratedRegex(
        """\G(?>(?:[^"\\\x00-\x1f\p{Cs}]+|\p{Cs}{2}|\\["\\/bfnrt]|\\u(?![dD][89a-fA-F])[0-9a-fA-F]{4}|(?:\\u[dD][0-9a-fA-F]{3}){2})*)"""
    )]
    private static partial Regex ValidStringPrefix { get; }
}
