using System.Text.Json;

namespace Jarvis.Bench.Scoring;

/// <summary>A failure that a user reported, as a JSON file. docs/development/evaluation.md describes the format.</summary>
internal sealed record ReportedCase
{
    public required ReportedQuestion Diagnose { get; init; }

    /// <summary>A pattern for the cause, which the diagnosis must state in its own words.</summary>
    public required string Right { get; init; }

    /// <summary>A pattern for the next step.</summary>
    public string? Step { get; init; }

    /// <summary>A pattern for an answer that is known to mislead.</summary>
    public string? Wrong { get; init; }

    public ReportedState State { get; init; } = new();
    public IReadOnlyList<ReportedTask> Tasks { get; init; } = [];
    public IReadOnlyList<ReportedJournal> Journal { get; init; } = [];
}

internal sealed record ReportedQuestion(string Target, string Symptom = "unspecified");

/// <summary>A task that started <c>Ago</c> seconds before the question.</summary>
internal sealed record ReportedTask(
    string Node,
    string Type,
    string Id,
    int Ago,
    int Seconds,
    string Status,
    IReadOnlyList<string> Lines
);

/// <summary>Lines that were first logged <c>Ago</c> seconds before the question, and repeated <c>Every</c> seconds.</summary>
internal sealed record ReportedJournal(string Node, int Ago, IReadOnlyList<string> Lines, int Times = 1, int Every = 0);

/// <summary>How the cluster differs from a healthy one.</summary>
internal sealed record ReportedState
{
    public Dictionary<int, ReportedGuest> Guests { get; init; } = [];

    /// <summary>VMID => settings.</summary>
    public Dictionary<int, Dictionary<string, JsonElement>> Config { get; init; } = [];

    /// <summary><c>NODE/STORAGE</c> => <c>full</c> or <c>inactive</c>.</summary>
    public Dictionary<string, string> Storages { get; init; } = [];

    public Dictionary<string, ReportedStorage> InactiveStorages { get; init; } = [];

    /// <summary><c>NODE/POOL</c> => the pool's health, or null if it is not imported.</summary>
    public Dictionary<string, string?> Pools { get; init; } = [];

    /// <summary>Node => seconds since its boot.</summary>
    public Dictionary<string, int> Booted { get; init; } = [];

    /// <summary>Job ID => its error.</summary>
    public Dictionary<string, string> Replication { get; init; } = [];

    /// <summary>Node => the seconds by which its clock is ahead.</summary>
    public Dictionary<string, int> Clock { get; init; } = [];

    /// <summary>VMID => its HA state.</summary>
    public Dictionary<int, string> Ha { get; init; } = [];

    public ReportedMetrics Metrics { get; init; } = new();
    public string? RootFull { get; init; }
    public string? NoStatistics { get; init; }
    public bool Quorate { get; init; } = true;
}

/// <summary>Figures by their names in Proxmox's graphs. <c>cpu</c>, <c>iowait</c>, <c>memory</c> and <c>swap</c> are fractions.</summary>
internal sealed record ReportedMetrics
{
    public Dictionary<string, Dictionary<string, double>> Nodes { get; init; } = [];
    public Dictionary<int, Dictionary<string, double>> Guests { get; init; } = [];
}

internal sealed record ReportedGuest(string? Status = null, string? Lock = null);

internal sealed record ReportedStorage(string Type, string? Server = null, string? Path = null);
