using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Safety;

/// <summary>A call whose arguments are bound and whose targets are resolved, but which is not yet authorized.</summary>
internal sealed record PreparedToolCall
{
    public required Tool Tool { get; init; }
    public required object?[] Values { get; init; }

    /// <summary>The arguments as canonical JSON, with guest names resolved to VMIDs.</summary>
    public required string CanonicalArguments { get; init; }

    /// <summary>A hash of the tool name, the arguments and the catalog version.</summary>
    public required string Digest { get; init; }
    public required Tier Tier { get; init; }
    public required string? EscalationReason { get; init; }
    public required IReadOnlyList<Touched> Targets { get; init; }
    public required IReadOnlyList<Consequence> Consequences { get; init; }
    public required Plan? Plan { get; init; }

    /// <summary>What the tool returned when the call was prepared. Its function is the one that runs.</summary>
    public Planned? Planned { get; init; }

    /// <summary>Whether the call continues the run of an earlier process.</summary>
    public bool IsResumed { get; init; }

    /// <summary>The secret that the approver has entered, or null.</summary>
    public SecretText? EnteredSecret { get; init; }

    /// <summary>The warnings of <see cref="HostDelegates.Survey"/>.</summary>
    public IReadOnlyList<PlanWarning> Surroundings { get; init; } = [];

    /// <summary>The reason why the target's current state does not allow the call, or null.</summary>
    public string? StateError { get; init; }

    /// <summary>The argument that <see cref="StateError"/> is about, or null.</summary>
    public string? StateErrorArgument { get; init; }

    public CauseCode? StateErrorCause { get; init; }

    public StateErrorKind? StateErrorKind { get; init; }

    public string? StateErrorObstacle { get; init; }

    public Target? StateErrorBlocker { get; init; }

    public IReadOnlyList<string>? StateErrorCommands { get; init; }

    /// <summary>The name of a secret argument that has a value, or null.</summary>
    public string? SecretArgument =>
        Array.FindIndex(Values, value => value is SecretText) is >= 0 and var index
            ? Tool.Parameters.Members[index].Name
            : null;

    /// <summary>The hosted model or API key that the call would return file content to without consent, or null.</summary>
    public FileRecipient? WithoutFileConsent { get; init; }

    /// <summary>Whether the plan has not read its files, for lack of consent. See <see cref="PlanFileAccess"/>.</summary>
    public bool LeavesFilesUnread { get; init; }

    /// <summary>The same call with its files read, which only the approver sees. Null for other calls.</summary>
    public PreparedToolCall? ForApprover { get; init; }

    /// <summary>The guests of a read that has a selector, or null.</summary>
    public GuestSelection? Selection { get; init; }

    public TimeSpan Timeout => Selection is null ? Tool.Timeout : SelectionReader.GetTimeout(Tool);

    /// <summary>The stored undo that this call is, or null.</summary>
    public PreparedUndo? Undo { get; init; }

    /// <summary>Where a run of an earlier process continues. Null for a new call.</summary>
    public RunCheckpoint? Checkpoint { get; init; }

    /// <summary>The call that this call schedules, or null.</summary>
    public PreparedSchedule? Schedule { get; init; }

    /// <summary>The steps of the job that this call runs or schedules. Empty for other calls.</summary>
    public IReadOnlyList<PreparedStep> Steps { get; init; } = [];

    /// <summary>The reason why a schedule may not run this call, or null. Ignored for other callers.</summary>
    public Verdict? ScheduleRefusal { get; init; } = ScheduleRules.NotVerified;

    public string Cluster => Targets.FirstOrDefault(t => t.State.Target.Cluster.Length > 0)?.State.Target.Cluster ?? "";

    public string TargetsText => string.Join(", ", Targets.Select(t => t.State.Target.ToString()));

    /// <summary>Returns the value of an argument, or null if the tool has none of that name.</summary>
    public object? GetArgument(string name) =>
        Tool.Parameters.Members.Zip(Values).FirstOrDefault(pair => pair.First.Name == name).Second;

    /// <summary>Records the approver in the standing approval that the call issues, if any.</summary>
    public PreparedToolCall ApprovedBy(string user, bool isSecondPerson) =>
        Schedule is null
            ? this
            : this with
            {
                Schedule = Schedule with
                {
                    Approval = Schedule.Approval with { ApprovedBy = user, ApprovedBySecondPerson = isSecondPerson },
                },
            };

    /// <summary>Returns the call with a state error that replaces its own.</summary>
    public PreparedToolCall Blocked(string reason, CauseCode? cause = null) =>
        this with
        {
            StateError = reason,
            StateErrorArgument = null,
            StateErrorCause = cause,
            StateErrorKind = Safety.StateErrorKind.Permanent,
            StateErrorObstacle = null,
            StateErrorCommands = null,
        };

    public static string Canonicalize(Tool tool, object?[] values, PreparedUndo? undo)
    {
        var arguments = Encoding.UTF8.GetString(CanonicalJson.Serialize(tool.Parameters, values));
        return undo?.Mask(arguments) ?? arguments;
    }

    public static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
