using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring;

/// <summary>Holds what is wrong against what is being dealt with, again and again: opens incidents, takes each further, and closes those
/// whose cause is gone. It goes by how things are, not by what changed, so nothing is lost when a change was missed.</summary>
internal sealed partial class IncidentDesk(
    AlertBook alerts,
    IncidentBook book,
    Troubles troubles,
    Treatment treatment,
    TimeProvider time,
    ILogger<IncidentDesk> log
) : BackgroundService
{
    private const int MostSteps = 6;
    private const int MostAlerts = 100;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(3);

    /// <summary>A host that does not answer holds up the incidents of its cluster no longer than this.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2);

    /// <summary>How long what followed from a cause, as the guests of a node did, may take to recover after it.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromMinutes(5);

    /// <summary>Steps that were waited for no longer, and go on: the next look at their incidents comes after them.</summary>
    private readonly ConcurrentDictionary<string, Task> _late = new(StringComparer.Ordinal);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Yield();
        using var timer = new PeriodicTimer(Pause, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await TickAsync(stoppingToken);
        }
    }

    internal async Task TickAsync(CancellationToken cancellationToken)
    {
        // While nothing is known or can be remembered the books are empty or old, which says nothing about the clusters.
        if (alerts.Trouble is not null || book.Trouble is not null)
        {
            return;
        }

        try
        {
            await OpenAsync(alerts.Active, cancellationToken);
            await Task.WhenAll(book.Open.GroupBy(i => i.Cluster).Select(of => TreatAsync([.. of], cancellationToken)));
        }
        catch (NoMemoryException)
        {
            // The books say so, and all is looked at again.
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            LogFailed(e is SqliteException ? null : e, "a cluster", e.Message);
        }
    }

    private async Task OpenAsync(IReadOnlyList<Alert> active, CancellationToken cancellationToken)
    {
        foreach (var alert in active)
        {
            var open = book.Open;
            if (open.Any(i => i.Alerts.Contains(alert.Id)))
            {
                continue;
            }

            if (
                (
                    open.FirstOrDefault(i => alert.Cause is { } cause && i.Alerts.Contains(cause))
                    ?? open.FirstOrDefault(i => IsSame(i, alert))
                ) is
                { } known
            )
            {
                // Of a large node many follow; they end with it, named or not.
                if (alert.Cause is not null && known.Alerts.Count >= MostAlerts)
                {
                    continue;
                }

                await book.ChangeAsync(
                    known.Id,
                    "incident.changed",
                    $"{known.Name}: {alert.Summary}",
                    i =>
                        i with
                        {
                            Alerts = [.. i.Alerts, alert.Id],
                            Kind = alert.Kind is Kinds.GuestFlapping ? alert.Kind : i.Kind,
                        },
                    null,
                    cancellationToken
                );
            }
            else if (!(alert.Cause is { } of && active.Any(a => a.Id == of)) && troubles.Concerns(alert))
            {
                await book.OpenAsync(
                    new()
                    {
                        Id = book.NewId(),
                        State = IncidentState.Open,
                        Kind = alert.Kind,
                        Cluster = alert.Cluster,
                        Target = alert.Target,
                        Node = alert.Node,
                        Name = alert.Name,
                        Severity = alert.Severity,
                        Summary = alert.Summary,
                        Alerts = [alert.Id],
                        OpenedAt = time.GetUtcNow(),
                        SilencedUntil = alert.SilencedUntil,
                        Quiet = alert.SilencedUntil is not null,
                    },
                    cancellationToken
                );
            }
        }
    }

    /// <summary>A guest that crashes again and again has one incident.</summary>
    private static bool IsSame(Incident incident, Alert alert) =>
        incident.Cluster == alert.Cluster
        && incident.Target == alert.Target
        && Crashes(incident.Kind)
        && Crashes(alert.Kind);

    private static bool Crashes(string kind) => kind is Kinds.GuestCrashed or Kinds.GuestFlapping;

    private async Task TreatAsync(IReadOnlyList<Incident> incidents, CancellationToken cancellationToken)
    {
        foreach (var one in incidents.Where(i => !_late.ContainsKey(i.Id)))
        {
            using var limit = new CancellationTokenSource(Longest, time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, limit.Token);
            try
            {
                Incident? incident = one;
                for (var step = 0; step < MostSteps && incident is not null; step++)
                {
                    // At the server's end a step is seen to its own: nothing is written after it.
                    var made = StepAsync(incident, either.Token);
                    try
                    {
                        incident = await made.WaitAsync(limit.Token);
                    }
                    finally
                    {
                        if (!made.IsCompleted)
                        {
                            Leave(one.Id, made);
                        }
                    }
                }
            }
            catch (Exception e) when (e is not NoMemoryException && !cancellationToken.IsCancellationRequested)
            {
                // One that cannot be dealt with now holds up none of the others.
                if (e is OperationCanceledException)
                {
                    LogLate(one.Name);
                }
                else
                {
                    LogFailed(e is SqliteException ? null : e, one.Name, e.Message);
                }
            }
        }
    }

    private void Leave(string id, Task step)
    {
        _late[id] = step;
        _ = step.ContinueWith(
            ended => _late.TryRemove(KeyValuePair.Create(id, ended)) ? ended.Exception : null,
            CancellationToken.None,
            TaskContinuationOptions.None,
            TaskScheduler.Default
        );
    }

    private async Task<Incident?> StepAsync(Incident incident, CancellationToken cancellationToken)
    {
        var active = alerts.Active;
        var left = active.Where(a => incident.Alerts.Contains(a.Id)).ToList();
        // A call that runs is seen to its end first: what it did belongs to the story.
        if (left.Count == 0 && incident.State is not IncidentState.Acting)
        {
            return await treatment.IsInDoubtAsync(incident, cancellationToken)
                ? null
                : await ResolveAsync(incident, "It is well again", cancellationToken);
        }

        // What crashed once more before it had proven itself has an alert of its own.
        if (
            (
                left.Find(a => a.Id == incident.Alerts[0])
                ?? left.Find(a => a.Kind is Kinds.GuestCrashed && IsSame(incident, a))
            ) is
            { } main
        )
        {
            if (
                main.Severity > incident.Severity
                && await book.ChangeAsync(
                    incident.Id,
                    "incident.changed",
                    main.Summary,
                    i => i with { Severity = main.Severity, Summary = main.Summary },
                    null,
                    cancellationToken
                )
                    is { } worse
            )
            {
                incident = worse;
            }

            if (
                incident.State is not IncidentState.Acting
                && main.Severity is AlertSeverity.Warning
                && !troubles.Concerns(main)
            )
            {
                return await ResolveAsync(incident, "It is no longer critical", cancellationToken);
            }

            return await treatment.StepAsync(incident, main, cancellationToken);
        }

        if (incident.State is IncidentState.Acting)
        {
            return await treatment.StepAsync(
                incident,
                left.FirstOrDefault() ?? await CauseAsync(incident, cancellationToken),
                cancellationToken
            );
        }

        if (left.Find(a => a.Kind is Kinds.GuestFlapping) is { } flapping)
        {
            return await treatment.StepAsync(incident, flapping, cancellationToken);
        }

        // What is still wrong after a while is dealt with by itself.
        var cause = await CauseAsync(incident, cancellationToken);
        return time.GetUtcNow() - cause.ClearedAt > Aftermath
            ? await ResolveAsync(
                incident,
                $"It is well again, but not {string.Join(", ", left.Take(5).Select(a => a.Name))}",
                cancellationToken
            )
            : null;
    }

    private async Task<Alert> CauseAsync(Incident incident, CancellationToken cancellationToken) =>
        await alerts.Entries.FindAsync(incident.Alerts[0], cancellationToken)
        ?? throw new InvalidOperationException("The alert of the incident is not known any more.");

    private async Task<Incident?> ResolveAsync(Incident incident, string how, CancellationToken cancellationToken)
    {
        treatment.Forget(incident.Id);
        var by = incident.Attempts is [.., var last] ? $" after {last.Runbook}" : "";
        await book.ChangeAsync(
            incident.Id,
            "incident.resolved",
            $"{incident.Name}: {how}{by}.",
            i =>
                i with
                {
                    State = IncidentState.Resolved,
                    ResolvedAt = time.GetUtcNow(),
                    Blocked = null,
                    Approval = null,
                },
            null,
            cancellationToken
        );
        return null;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The incident of {Name} took longer than its time, and is taken further at the next look."
    )]
    private partial void LogLate(string name);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The incident of {Name} could not be taken further, which is tried again: {Why}"
    )]
    private partial void LogFailed(Exception? failure, string name, string why);
}
