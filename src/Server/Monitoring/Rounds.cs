using System.Threading.Channels;
using Jarvis.Server.Cluster;
using Jarvis.Server.Cluster.History;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Monitoring;

/// <summary>Goes through each cluster every few hours and looks for what is not broken, but should not stay so.</summary>
internal sealed partial class Rounds(
    AppDb db,
    EventLog events,
    LiveClusters clusters,
    Checkups checkups,
    MetricHistory history,
    AlertBook alerts,
    RoundReports reports,
    IOptions<MonitoringOptions> options,
    TimeProvider time,
    ILogger<Rounds> log
) : BackgroundService
{
    public static Fold<Finding> Fold { get; } = new("finding", MonitoringJson.Default.Finding);
    private readonly SemaphoreSlim _round = new(1, 1);

    /// <summary>True for a user's request, false for the schedule.</summary>
    private readonly Channel<bool> _asked = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    /// <summary>When the last round ended.</summary>
    public DateTimeOffset? LastAt { get; private set; }

    public Book<Finding> Findings { get; } = new(Fold, db, events);

    /// <summary>Says what is to become of a finding; null when there is none of this id.</summary>
    /// <exception cref="NoMemoryException">It could not be remembered.</exception>
    public Task<Finding?> DecideAsync(
        string id,
        FindingState state,
        string? reason,
        string by,
        CancellationToken cancellationToken
    ) =>
        Findings.ChangeAsync(
            id,
            now =>
                now with { State = state, Reason = reason, By = by } is var after
                    ? (
                        Event(
                            "finding.changed",
                            after,
                            $"{by} {(state is FindingState.Dismissed ? "dismissed" : "accepted")}: {after.Summary}",
                            by
                        ),
                        after
                    )
                    : null,
            cancellationToken
        );

    /// <summary>Makes a round now; false when one is under way.</summary>
    /// <remarks>One that a user requested runs without pauses.</remarks>
    public async Task<bool> GoAsync(bool requested, CancellationToken cancellationToken)
    {
        if (!await _round.WaitAsync(TimeSpan.Zero, cancellationToken))
        {
            return false;
        }

        try
        {
            foreach (
                var cluster in clusters.All.Where(c =>
                    !c.Entry.Paused && c.Current.View.Header is { ObservedAt: not null, BlindSince: null }
                )
            )
            {
                if (await GoAsync(cluster, requested, cancellationToken))
                {
                    LastAt = time.GetUtcNow();
                }
            }

            return true;
        }
        finally
        {
            _round.Release();
        }
    }

    /// <summary>Has a round made beside whatever else goes on; false when one is under way.</summary>
    public bool TryBegin() => _round.CurrentCount > 0 && _asked.Writer.TryWrite(true);

    public override void Dispose()
    {
        base.Dispose();
        _round.Dispose();
        Findings.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var every = TimeSpan.FromHours(options.Value.RoundHours);
        await using var timer = time.CreateTimer(_ => _asked.Writer.TryWrite(false), null, every, every);
        await foreach (var requested in _asked.Reader.ReadAllAsync(stoppingToken))
        {
            try
            {
                await GoAsync(requested, stoppingToken);
            }
            catch (Exception failure) when (failure is not OperationCanceledException)
            {
                LogFailed(failure);
            }
        }
    }

    /// <summary>False when nothing could be remembered of it, so that it was not made.</summary>
    private async Task<bool> GoAsync(LiveCluster cluster, bool requested, CancellationToken cancellationToken)
    {
        if (!await Findings.TendAsync(cancellationToken))
        {
            return false;
        }

        if (requested)
        {
            checkups.Pacing.Burst(cluster);
        }

        var round = new Round(cluster, checkups, history, alerts, time);
        await round.GoAsync(cancellationToken);
        var known = Findings.Open.Where(f => f.Cluster == cluster.Key).ToDictionary(f => (f.Kind, f.Target));
        foreach (var one in round.Found)
        {
            if (!known.TryGetValue((one.Kind, one.Target), out var old))
            {
                await Findings.AddAsync(Event("finding.new", one, one.Summary, null), one, cancellationToken);
            }
            // What was dismissed is left as it was when somebody said that it is fine so.
            else if (old.State is not FindingState.Dismissed && old.Summary != one.Summary)
            {
                await Findings.ChangeAsync(
                    old.Id,
                    now =>
                        (
                            Event("finding.changed", now, one.Summary, null),
                            now with
                            {
                                Summary = one.Summary,
                                Why = one.Why,
                                Proposal = one.Proposal,
                            }
                        ),
                    cancellationToken
                );
            }
        }

        var still = round.Found.Select(f => (f.Kind, f.Target)).ToHashSet();
        foreach (
            var (_, old) in known.Where(k =>
                k.Value.State is not FindingState.Dismissed && round.Looked.Contains(k.Key) && !still.Contains(k.Key)
            )
        )
        {
            await Findings.ChangeAsync(
                old.Id,
                now =>
                    (
                        Event("finding.changed", now, $"No longer so: {now.Summary}", null),
                        now with
                        {
                            State = FindingState.Fixed,
                        }
                    ),
                cancellationToken
            );
        }

        await reports.WriteAsync(
            cluster,
            [
                .. Findings
                    .Open.Where(f => f.Cluster == cluster.Key && f.State is not FindingState.Dismissed)
                    .OrderBy(f => f.Rank)
                    .ThenBy(f => f.Id, StringComparer.Ordinal),
            ],
            cancellationToken
        );
        return true;
    }

    private static Happening Event(string type, Finding finding, string summary, string? actor) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = actor is null ? Source.Monitor : Source.User,
            Actor = actor,
            Summary = summary,
            Cluster = finding.Cluster,
            Target = finding.Target,
            Correlation = finding.Id,
        };

    [LoggerMessage(Level = LogLevel.Error, Message = "A round was broken off; the next one is made as ever.")]
    private partial void LogFailed(Exception failure);
}
