namespace Jarvis.Safety;

/// <summary>The fixed limits of jobs.</summary>
public static class JobLimits
{
    [Limit("Steps of a job")]
    public const int MaxSteps = 20;

    [Limit("Targets of all steps of a job")]
    public const int MaxTargets = 500;

    [Limit("Unfinished jobs per user")]
    public const int MaxUnfinishedPerUser = 10;

    /// <summary>No step starts later than this after the start of its job.</summary>
    [Limit("Time from a job's start to the start of its last step")]
    public static TimeSpan MaxDuration { get; } = TimeSpan.FromHours(24);

    /// <summary>A job does not continue after the server was down for longer.</summary>
    [Limit("Downtime of Jarvis, or time with a full disk, after which a job still continues")]
    public static TimeSpan MaxDowntime { get; } = TimeSpan.FromHours(1);
}
