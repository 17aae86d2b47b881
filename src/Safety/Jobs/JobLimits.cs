namespace Jarvis.Safety;

/// <summary>The fixed limits of jobs.</summary>
public static class JobLimits
{
    public const int MaxSteps = 20;
    public const int MaxTargets = 500;
    public const int MaxUnfinishedPerUser = 10;

    /// <summary>No step starts later than this after the start of its job.</summary>
    public static TimeSpan MaxDuration { get; } = TimeSpan.FromHours(24);

    /// <summary>A job does not continue after the server was down for longer.</summary>
    public static TimeSpan MaxDowntime { get; } = TimeSpan.FromHours(1);
}
