using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Operations.Nodes;

namespace Jarvis.Maintenance.Power;

/// <summary>A cluster's power plan, and its open and latest shutdowns, newest first.</summary>
/// <param name="Plan">Null without a power plan.</param>
/// <param name="Sequences">The shutdowns.</param>
/// <param name="PowerOffId">The shutdown that has powered off the whole cluster, unless a node has run again since.</param>
public sealed record PowerOverview(PowerPlanView? Plan, IReadOnlyList<PowerSequence> Sequences, Guid? PowerOffId);

/// <summary>A power plan under its standing approval.</summary>
public sealed record PowerPlanView
{
    public required PowerPlanMode Mode { get; init; }
    public required PowerPlanSettings Settings { get; init; }
    public required IReadOnlyList<string> IncludeProtected { get; init; }

    /// <summary>How many of the plan's UPSes the cluster needs.</summary>
    public required int RequiredUpses { get; init; }

    /// <summary>The state of the power, and what the plan is waiting for.</summary>
    public required string Status { get; init; }

    /// <summary>Whether a shutdown condition is met, so that arming the plan starts the shutdown.</summary>
    public required bool IsShutdownDue { get; init; }

    /// <summary>Whether a UPS is on battery, but enough others have mains power, so that no shutdown follows.</summary>
    public bool IsCutBridged { get; init; }

    /// <summary>For each UPS, its present readings and when they would lead to a shutdown.</summary>
    public required IReadOnlyList<string> Forecast { get; init; }

    /// <summary>Why the safety gate would refuse the shutdown now, such as the kill switch. Otherwise null.</summary>
    public required string? Refusal { get; init; }
    public required string CreatedBy { get; init; }
    public required string ApprovedBy { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }
}

/// <summary>What a shutdown of the cluster would do now, and what it depends on.</summary>
public sealed record PowerReadiness
{
    public required ShutdownSettings Settings { get; init; }

    /// <summary>The online nodes, in the order in which they are powered off.</summary>
    public required IReadOnlyList<SequenceNode> Nodes { get; init; }

    /// <summary>Their guests, also the stopped ones, by stage.</summary>
    public required IReadOnlyList<SequenceGuest> Guests { get; init; }
    public required IReadOnlyList<ProtectedResource> Protected { get; init; }
    public required int ExpectedSeconds { get; init; }

    /// <summary>The duration if every guest has to be forced off.</summary>
    public required int MaxSeconds { get; init; }
    public required WakeAdvice Wake { get; init; }
    public required IReadOnlyList<string> Warnings { get; init; }

    /// <summary>Whether some guests are not read yet, so that their stages can be wrong. The next request reads more.</summary>
    public bool IsPending { get; init; }

    /// <summary>The version of <see cref="Settings"/>, for <c>If-Match</c>.</summary>
    public long Version { get; init; }
}

public sealed record PowerPlanModeRequest([property: JsonRequired] PowerPlanMode Mode);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(PowerSequence))]
internal sealed partial class PowerJson : JsonSerializerContext;
