using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Apps;

internal readonly record struct AppStatus(AppState State, AppHealth Health, string? Detail = null)
{
    public static AppStatus Unknown(string reason) => new(AppState.Unknown, AppHealth.Unknown, reason);
}

/// <summary>An app as it was last seen. It is stored as JSON.</summary>
internal sealed record GuestApp(AppKind Kind, string Name)
{
    public GuestContainer? Container { get; init; }
    public GuestService? Service { get; init; }
    public CommunityScript? Script { get; init; }

    /// <summary>The ports that the app had when it last had any.</summary>
    public IReadOnlyList<AppPort> Ports { get; init; } = [];

    /// <summary>When the latest automatic restarts were noticed.</summary>
    public IReadOnlyList<DateTimeOffset> RecentRestarts { get; init; } = [];

    /// <summary>False for a container that had already exited when it was discovered.</summary>
    public bool WasSeenRunning { get; init; }

    /// <summary>The status at the time of the report. <see cref="AppReader"/> has the current one.</summary>
    public AppStatus LastStatus { get; init; }

    public bool IsRunning() => Container?.Status == "running" || Service?.Status is ServiceStatus.Running;

    public int GetRestartCount() => Container?.RestartCount ?? Service?.RestartCount ?? 0;
}

/// <summary>What discovery knows about a guest.</summary>
internal sealed record GuestAppRecord(string Cluster, int Vmid, string GuestName, GuestType GuestType)
{
    /// <summary>Differs for a later guest with the same VMID.</summary>
    public string? Identity { get; init; }
    public IReadOnlyList<GuestApp> Apps { get; init; } = [];
    public string? Address { get; init; }

    /// <inheritdoc cref="GuestReport.IsSimulated"/>
    public bool IsSimulated { get; init; }

    /// <summary>The time of the last report.</summary>
    public DateTimeOffset? CheckedAt { get; init; }

    /// <summary>The time of the last attempt. Null for a record that was loaded from the database.</summary>
    public DateTimeOffset? AttemptedAt { get; init; }

    /// <summary>Orders attempts that overlap.</summary>
    public long Sequence { get; init; }

    /// <summary>Why the last attempt failed, with the remedy.</summary>
    public string? Error { get; init; }

    /// <summary>The number of consecutive attempts that failed.</summary>
    public int Failures { get; init; }

    /// <summary>A sentence for each section that the last report lacks.</summary>
    public IReadOnlyList<string> UnknownSections { get; init; } = [];

    /// <summary>The status of Docker in the last report, or null without a report since the server started.</summary>
    public SectionStatus? Docker { get; init; }

    /// <summary>The status of Docker's own service, or null in a guest without an init system.</summary>
    public ServiceStatus? DockerService { get; init; }

    /// <summary>When a VM's configuration was read for its identity and operating system.</summary>
    public DateTimeOffset? ConfigReadAt { get; init; }
    public bool IsWindows { get; init; }

    /// <summary>The VM's options had no guest agent, so it is not asked.</summary>
    public bool HasNoAgent { get; init; }

    /// <summary>While the server was down, another guest may have taken the VMID.</summary>
    public bool BelongsTo(GuestView guest) =>
        !guest.Missing && guest.Type == GuestType && (AttemptedAt is not null || guest.Name == GuestName);
}
