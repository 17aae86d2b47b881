using System.Text.Json.Serialization;

namespace Jarvis.Integrations.Clusters;

/// <summary>Why a task failed. If the error is not in the catalog, only <c>Line</c> is set.</summary>
/// <param name="Title">A short name for the error.</param>
/// <param name="Cause">The cause. It can quote short parts of the log.</param>
/// <param name="NextStep">What the user should do.</param>
/// <param name="Line">The log line that shows the cause, or else the first unusual line.</param>
/// <param name="Fix">An action that helps. Users run it under their own account.</param>
public sealed record TaskExplanation(string? Title, string? Cause, string? NextStep, string Line, OfferedFix? Fix)
{
    /// <summary>A command that fixes the error or shows its cause.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FixCommand? Command { get; init; }
}

/// <summary>A tool call with its JSON arguments and a description in the imperative.</summary>
public sealed record OfferedFix(string Tool, string Arguments, string Description);
