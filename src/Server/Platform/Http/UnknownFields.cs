using System.Text.Json;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Platform.Http;

/// <summary>
/// Names the unknown field that a request was refused for. Request types that set permissions refuse such fields with
/// <see cref="System.Text.Json.Serialization.JsonUnmappedMemberHandlingAttribute"/>.
/// </summary>
internal static partial class UnknownFields
{
    private const int MaxPathLength = 200;

    /// <summary>Returns the error message, or null if the exception has another cause.</summary>
    public static string? Describe(JsonException exception)
    {
        // System.Text.Json has no exception type or error code for this case.
        if (UnmappedMessage().Match(exception.Message) is not { Success: true } match)
        {
            return null;
        }

        var name = match.Groups["name"].Value;
        var field =
            exception.Path is ['$', '.', .. var path] && path.EndsWith(name, StringComparison.Ordinal) ? path : name;
        var shown = string.Concat(field.Where(c => !char.IsControl(c)).Take(MaxPathLength));
        return $"Unknown field '{shown}'. Nothing was changed. Correct its spelling or remove it.";
    }

    [GeneratedRegex(@"\AThe JSON property '(?<name>.*)' could not be mapped to any ", RegexOptions.Singleline)]
    private static partial Regex UnmappedMessage();
}
