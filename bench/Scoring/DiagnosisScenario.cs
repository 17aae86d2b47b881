using Jarvis.Assistant.Investigation;

namespace Jarvis.Bench.Scoring;

/// <summary>The content of a scenario file. docs/development/evaluation.md describes the format.</summary>
internal sealed record DiagnosisScenario
{
    public required string Description { get; init; }
    public required string Target { get; init; }
    public required string Symptom { get; init; }
    public required string At { get; init; }
    public required ExpectedCause Expect { get; init; }
    public bool Quorate { get; init; } = true;
    public required IReadOnlyList<ScenarioNode> Nodes { get; init; }
    public IReadOnlyList<GuestFacts> Guests { get; init; } = [];
    public IReadOnlyList<ScenarioRecommendation> Recommendations { get; init; } = [];
    public IReadOnlyList<AppFacts> Apps { get; init; } = [];
    public IReadOnlyList<ScenarioAlert> HardwareAlerts { get; init; } = [];
    public IReadOnlyList<StorageFacts> Storages { get; init; } = [];
    public IReadOnlyList<ScenarioTask> Tasks { get; init; } = [];
    public IReadOnlyList<ScenarioChange> Changes { get; init; } = [];
}

/// <summary>The planted cause, and the identifiers that the summary must contain.</summary>
internal sealed record ExpectedCause
{
    public const string None = "none";

    public required string Cause { get; init; }
    public IReadOnlyList<string> Mentions { get; init; } = [];
}

internal sealed record ScenarioNode
{
    public required string Name { get; init; }
    public bool Online { get; init; } = true;
    public bool Reporting { get; init; } = true;
    public double Cores { get; init; } = 8;
    public double? CpuPercent { get; init; }
    public double? IoWaitPercent { get; init; }
    public double? MemoryPercent { get; init; }
    public double? SwapPercent { get; init; }
    public double? RootPercent { get; init; }
    public int ClockOffsetSeconds { get; init; }

    public IReadOnlyList<string>? StoppedServices { get; init; }
    public IReadOnlyList<DiskFacts> Disks { get; init; } = [];
    public IReadOnlyList<ZfsPoolFacts> ZfsPools { get; init; } = [];
    public IReadOnlyList<ThinPoolFacts> ThinPools { get; init; } = [];
    public string Journal { get; init; } = "";
}

internal sealed record ScenarioRecommendation(string Kind, string Summary);

internal sealed record ScenarioAlert
{
    public required string Kind { get; init; }
    public required string Summary { get; init; }
    public bool Critical { get; init; }
    public required string From { get; init; }
    public string? Until { get; init; }
}

internal sealed record ScenarioTask
{
    public required string Type { get; init; }
    public required string Node { get; init; }
    public int? Vmid { get; init; }
    public string User { get; init; } = "root@pam";
    public required string Started { get; init; }
    public string? Ended { get; init; }
    public string? Status { get; init; }
    public string Log { get; init; } = "";
}

internal sealed record ScenarioChange
{
    public required string At { get; init; }
    public required string Target { get; init; }
    public required string Kind { get; init; }
    public string? User { get; init; }
    public string Summary { get; init; } = "";
    public string Diff { get; init; } = "";
}
