namespace Jarvis.Monitoring.Problems;

/// <summary>The definition of a service check.</summary>
internal sealed record ServiceCheck(string Id, string Cluster, int Vmid, ServiceCheckSettings Settings)
{
    /// <summary>The names before its last renames, newest first. A runbook's trigger still finds the check by them.</summary>
    public IReadOnlyList<string>? FormerNames { get; init; }
}

/// <summary>The results of a check since the server started or the check was edited.</summary>
internal sealed record ServiceCheckState
{
    public ProbeResult? Last { get; init; }
    public DateTimeOffset? CheckedAt { get; init; }

    /// <summary>The latest result that passed or failed.</summary>
    public ProbeResult? LastKnown { get; init; }

    /// <summary>The failures since the last pass. Unknown results neither count nor reset it.</summary>
    public int Failures { get; init; }
    public DateTimeOffset? FailingSince { get; init; }

    /// <summary>The number of consecutive unknown results.</summary>
    public int Unknowns { get; init; }

    /// <summary>The expiry of the last certificate that the service presented.</summary>
    public DateTimeOffset? CertificateExpiresAt { get; init; }

    /// <summary>Whether the latest result was recorded during an outage of the guest or its node.</summary>
    public bool IsFromOutage { get; init; }

    /// <param name="result">The new result.</param>
    /// <param name="now">When the run ended.</param>
    /// <param name="isExpected">The guest is off or booting, so a result that does not pass is not counted.</param>
    /// <param name="inOutage">The guest or its node has an outage alert. Counting starts again when that ends.</param>
    public ServiceCheckState Apply(
        ProbeResult result,
        DateTimeOffset now,
        bool isExpected = false,
        bool inOutage = false
    )
    {
        if (IsFromOutage && !inOutage)
        {
            return new ServiceCheckState { CertificateExpiresAt = CertificateExpiresAt }.Apply(result, now, isExpected);
        }

        var next = this with
        {
            IsFromOutage = inOutage,
            Last = result,
            CheckedAt = now,
            LastKnown = result.Status is ServiceCheckStatus.Unknown ? LastKnown : result,
            CertificateExpiresAt = result.CertificateExpiresAt ?? CertificateExpiresAt,
        };
        if (isExpected || result.Status is ServiceCheckStatus.Passing)
        {
            return next with { Failures = 0, FailingSince = null, Unknowns = 0 };
        }

        return result.Status is ServiceCheckStatus.Failing
            ? next with
            {
                Failures = Failures + 1,
                FailingSince = FailingSince ?? now,
                Unknowns = 0,
            }
            : next with
            {
                Unknowns = Unknowns + 1,
            };
    }
}

/// <summary>A check with its state and schedule. An edit replaces the instance, so a run in progress cannot affect the new one.</summary>
internal sealed class TrackedCheck(ServiceCheck definition)
{
    public ServiceCheck Definition => definition;

    public ServiceCheckSettings Settings => definition.Settings;

    /// <summary>The version of the stored definition.</summary>
    public long Version { get; init; }

    public ServiceCheckState State { get; set; } = new();

    /// <summary>Must be held to run the check and to write <see cref="State"/>.</summary>
    public SemaphoreSlim RunLock { get; } = new(1, 1);

    /// <summary>The monotonic timestamp at which the worker last started the check. Null before the first run.</summary>
    public long? StartedAt { get; set; }

    /// <summary>The worker's latest run.</summary>
    public Task ScheduledRun { get; set; } = Task.CompletedTask;
}
