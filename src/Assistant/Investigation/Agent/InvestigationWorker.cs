using System.Collections.Concurrent;
using System.Data.Common;
using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Investigation;

/// <summary>Investigates incidents in the background. Remediation neither waits for it nor depends on it.</summary>
internal sealed partial class InvestigationWorker(
    InvestigationEvidenceReader evidenceReader,
    ModelInvestigator modelInvestigator,
    Documents<StoredInvestigation> store,
    IncidentCausePublisher publisher,
    LiveClusters clusters,
    IOptions<InvestigationOptions> options,
    IOptions<MonitoringOptions> monitoringOptions,
    TimeProvider time,
    ILogger<InvestigationWorker> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "investigations"), IIncidentInvestigator
{
    [Limit("Waiting investigations")]
    public const int MaxQueued = 16;

    [Limit("Running or waiting investigations per user")]
    public const int MaxPerUser = 8;

    [Limit("Investigations that run at a time")]
    private const int MaxConcurrent = 4;

    private readonly Channel<InvestigationRun> _queue = Channel.CreateBounded<InvestigationRun>(MaxQueued);
    private readonly ConcurrentDictionary<string, InvestigationRun> _active = new(StringComparer.Ordinal);
    private readonly Queue<DateTimeOffset> _automaticModelRuns = new();
    private readonly Lock _lock = new();

    public void Enqueue(Incident incident)
    {
        // An alert without a symptom states its own cause.
        if (options.Value.Automatic && Symptoms.FromAlertKind(incident.Kind) is not null)
        {
            Start(incident, null);
        }
    }

    /// <summary>Starts an investigation, or joins the one that is running. Returns null if a limit is reached.</summary>
    public InvestigationResult? Start(Incident incident, Caller.Model? requester)
    {
        var user = requester?.User;
        var symptom = Symptoms.FromAlertKind(incident.Kind) ?? Symptom.Unspecified;
        var run = new InvestigationRun(
            incident.Id,
            new(incident.Cluster, incident.Target, symptom, incident.OpenedAt)
            {
                Subject = Symptoms.GetSubject(incident.Kind),
            },
            requester ?? InvestigationToolbox.CreateCaller(incident.Id),
            time.GetUtcNow()
        )
        {
            Incident = incident,
            IsShared = true,
            IsRequestedByUser = user is not null,
        };
        run.Update(r => r with { StartedBy = user });
        var active = _active.GetOrAdd(incident.Id, run);
        var isOverUserLimit = user is not null && _active.Values.Count(r => r.Result.StartedBy == user) > MaxPerUser;
        if (active != run || (!isOverUserLimit && _queue.Writer.TryWrite(run)))
        {
            return active.Result;
        }

        _active.TryRemove(incident.Id, out _);
        return null;
    }

    /// <summary>Returns the running or latest investigation of an incident.</summary>
    public async Task<InvestigationResult?> FindAsync(string incidentId, CancellationToken cancellationToken)
    {
        if (_active.TryGetValue(incidentId, out var run))
        {
            // A run is finished only when it is stored, and another can be started.
            return run.Result with { State = InvestigationState.Running };
        }

        var stored = (await store.FindAsync(incidentId, cancellationToken))?.ToResult();
        return stored is { State: InvestigationState.Running } && !_active.ContainsKey(incidentId)
            ? stored with
            {
                State = InvestigationState.Failed,
                Note = "The investigation was interrupted.",
            }
            : stored;
    }

    protected override Task WorkAsync(CancellationToken stoppingToken) =>
        Parallel.ForEachAsync(
            _queue.Reader.ReadAllAsync(stoppingToken),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrent, CancellationToken = stoppingToken },
            ProcessAsync
        );

    private async ValueTask ProcessAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        try
        {
            await InvestigateAsync(run, cancellationToken);
            run.Finish(InvestigationState.Completed);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            LogFailed(e, run.Id);
            run.Update(r => r with { Note = "The investigation failed. The server's log has the details." });
            run.Finish(InvestigationState.Failed);
        }

        await SaveAsync(run, cancellationToken);
        _active.TryRemove(run.Id, out _);
    }

    private async Task InvestigateAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        if (run.IsRequestedByUser)
        {
            BackgroundWork.Leave();
        }

        await evidenceReader.ReadAsync(run, cancellationToken);
        // The diagnosis is published first, because a model can take minutes.
        await publisher.PublishDiagnosisAsync(run, cancellationToken);
        await SaveAsync(run, cancellationToken);
        if (await modelInvestigator.SelectProviderAsync(run, cancellationToken) is not { } provider)
        {
            return;
        }

        if (run.Result.StartedBy is null && ReserveAutomaticModelRun() is { } refusal)
        {
            run.Update(r => r with { Note = refusal });
            return;
        }

        await modelInvestigator.InvestigateAsync(run, provider, cancellationToken);
        await publisher.PublishReportAsync(run, cancellationToken);
    }

    /// <summary>Returns why an automatic investigation may not use a model, or null after counting it.</summary>
    private string? ReserveAutomaticModelRun()
    {
        if (!monitoringOptions.Value.GuessByModel)
        {
            return "Automatic investigations use no model, because Monitoring:GuessByModel is false.";
        }

        var now = time.GetUtcNow();
        lock (_lock)
        {
            while (_automaticModelRuns.TryPeek(out var oldest) && (now - oldest).Duration() >= TimeSpan.FromHours(1))
            {
                _automaticModelRuns.Dequeue();
            }

            if (_automaticModelRuns.Count >= options.Value.MaxAutomaticPerHour)
            {
                return "No model was used: the hourly limit of automatic investigations was reached.";
            }

            _automaticModelRuns.Enqueue(now);
            return null;
        }
    }

    private async Task SaveAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        if (clusters.Find(run.Subject.Cluster) is null)
        {
            return;
        }

        try
        {
            await store.SaveAsync(
                StoredInvestigation.Create(run.Id, run.Subject.Cluster, run.Result),
                cancellationToken
            );
        }
        catch (DbException e)
        {
            LogNotSaved(run.Id, e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The investigation of incident {Incident} failed")]
    private partial void LogFailed(Exception exception, string incident);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot store the investigation of {Incident}: {Reason}")]
    private partial void LogNotSaved(string incident, string reason);
}
