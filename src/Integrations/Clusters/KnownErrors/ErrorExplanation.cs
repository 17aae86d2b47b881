using System.Globalization;
using System.Text.Json.Nodes;

namespace Jarvis.Integrations.Clusters;

/// <summary>What the catalog says about a log. All text from the log is redacted and shortened.</summary>
/// <param name="Id">The matching entry. If null, only <paramref name="Line"/> is known.</param>
/// <param name="Title">A short name for the error.</param>
/// <param name="Cause">The cause, in whole sentences.</param>
/// <param name="NextStep">What the user should do.</param>
/// <param name="Line">The first matching line or, without a match, the first unusual line.</param>
/// <param name="Count">The number of matching lines.</param>
/// <param name="Specificity">From 1 to 100; 0 without a match.</param>
/// <param name="Severity">Set if the patrol reports this journal error.</param>
/// <param name="Fix">A tool call that fixes the error.</param>
internal sealed record ErrorExplanation(
    string? Id,
    string? Title,
    string? Cause,
    string? NextStep,
    string Line,
    int Count,
    int Specificity,
    ErrorSeverity? Severity = null,
    ErrorFix? Fix = null
)
{
    /// <summary>The entry's ID and the values in its cause, such as a disk. Empty without a match.</summary>
    public string CauseKey { get; init; } = "";

    /// <summary>The position of <see cref="Line"/> in the lines that were passed in.</summary>
    public int LineIndex { get; init; }

    /// <summary>The position of the last matching line.</summary>
    public int LastLineIndex { get; init; }

    /// <summary>The number of matching lines that the patrol needs before it reports the error.</summary>
    public int MinCount { get; init; } = 1;

    /// <summary>The kinds of alerts and recommendations that report the same cause.</summary>
    public IReadOnlyList<string> CoveredBy { get; init; } = [];

    public ErrorCategory? Category { get; init; }

    /// <summary>Whether the error only follows from an earlier failed task.</summary>
    public bool IsConsequence { get; init; }

    /// <summary>Whether <see cref="ErrorCatalog.Check"/> may find a more exact cause.</summary>
    public bool HasChecks { get; init; }

    /// <summary>The fact that confirmed the cause, if any.</summary>
    public string? Fact { get; init; }

    /// <summary>The entry's command, which may still lack its guest.</summary>
    public string? Command { get; init; }

    /// <summary>The cause and the next step or, without a match, the unusual line.</summary>
    public string Summary => Cause is null ? Line : $"{Cause} {NextStep}";

    /// <summary>Completes the command for the node that logged the error. Null if it needs a guest and there is none.</summary>
    public FixCommand? CreateCommand(int? vmid, string node) =>
        Command is null || (vmid is null && Command.Contains(EntryTemplates.Vmid, StringComparison.Ordinal))
            ? null
            : new(
                node,
                Command.Replace(
                    EntryTemplates.Vmid,
                    vmid?.ToString(CultureInfo.InvariantCulture),
                    StringComparison.Ordinal
                )
            );
}

internal enum ErrorSeverity
{
    Warning,
    Critical,
}

/// <summary>What an error means for another attempt.</summary>
internal enum ErrorCategory
{
    /// <summary>The task was stopped on purpose.</summary>
    Cancelled,

    /// <summary>It fails again until space is freed.</summary>
    NoSpace,

    /// <summary>It fails again until a permission, password, key or certificate is corrected.</summary>
    Access,

    /// <summary>It can succeed when the storage is available again.</summary>
    Storage,
}

/// <summary>A tool and those of its arguments that do not follow from the task or node.</summary>
internal sealed record ErrorFix(string Tool, JsonObject Arguments);
