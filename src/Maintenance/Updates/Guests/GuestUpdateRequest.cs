namespace Jarvis.Maintenance.Updates;

/// <summary>The arguments that the plan and the run of a guest update share.</summary>
internal sealed record GuestUpdateRequest(UpgradeOptions Options, string? App, bool Compose, bool CommunityScript)
{
    /// <summary>An update of one app leaves the packages alone.</summary>
    public required bool Packages
    {
        get => field && App is null;
        init;
    }
    public required bool Reboot { get; init; }
    public required bool Rollback { get; init; }
    public required TimeSpan CheckTimeout { get; init; }

    public bool IsScheduled { get; init; }

    /// <summary>Whether the selector can match other guests later.</summary>
    public bool IsOpenEnded { get; init; }

    public bool IncludesApps => App is not null || Compose || CommunityScript;
}
