using System.Data.Common;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds the runbook for an alert, and builds its context and autonomy level.</summary>
internal sealed class RunbookResolver(
    AlertStore alerts,
    IEnumerable<Runbook> runbooks,
    CustomRunbookRegistry customRunbooks,
    RunbookToolInvoker invoker,
    RemediationRuleStore rules,
    LiveClusters clusters,
    WriteAccess rights,
    TimeProvider time
) : IAlertSilencePolicy
{
    private static readonly TimeSpan QuietFixWindow = TimeSpan.FromMinutes(15);

    private readonly List<Runbook> _builtIn = [.. runbooks.OrderBy(r => r.Name, StringComparer.Ordinal)];

    /// <summary>The built-in runbooks, followed by the custom ones that <see cref="RefreshAsync"/> has loaded.</summary>
    public IReadOnlyList<Runbook> Runbooks => [.. _builtIn, .. customRunbooks.Runbooks];

    /// <summary>Loads the custom runbooks. If the database fails, the last known ones stay in use.</summary>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        try
        {
            await customRunbooks.RefreshAsync(cancellationToken);
        }
        catch (DbException)
        {
            // Incidents must still open. No fix runs, because the guardrails need the database too.
        }
    }

    /// <summary>
    /// Creates the context for an incident from the current cluster state. Returns null if the cluster is no longer
    /// monitored.
    /// </summary>
    public RunbookContext? CreateContext(Incident incident, Alert? alert = null) =>
        CreateContext(incident.Cluster, incident.Kind, incident.Target, incident.Node, incident.Id, alert)
            is { } context
            ? context with
            {
                OpenedAt = incident.OpenedAt,
                HadGuestAgent = incident.HadGuestAgent is true,
                Severity = incident.Severity,
                Attempts = incident.Attempts,
            }
            : null;

    /// <summary>Creates the context for an incident whose alert may have ended.</summary>
    public async Task<RunbookContext?> CreatePastContextAsync(Incident incident, CancellationToken cancellationToken) =>
        CreateContext(incident, await alerts.FindAsync(incident.Alerts[0], cancellationToken));

    /// <summary>Creates the context for any target. Returns null if the cluster is no longer monitored.</summary>
    public RunbookContext? CreateContext(
        string cluster,
        string kind,
        string target,
        string? node,
        string incident,
        Alert? alert = null
    )
    {
        if (clusters.Find(cluster) is not { } live)
        {
            return null;
        }

        var snapshot = live.Current;
        var context = new RunbookContext
        {
            Kind = kind,
            Target = target,
            Node = node,
            Facts = alert?.Facts,
            Snapshot = snapshot,
            UnprovenStops = UnprovenStops.Find(snapshot, alerts.Active),
            WritesPerIncident = invoker.WritesPerIncident,
            ReadAsync = static (_, _, _) => Task.FromResult<Result<JsonElement, string>>("Nothing can be read yet."),
        };
        // Reads are made as the built-in runbook for the alert. Custom runbooks read nothing.
        var callerRunbook = FindBuiltIn(context) ?? _builtIn[0];
        return context with
        {
            ReadAsync = async (tool, arguments, cancellationToken) =>
            {
                // Reads for a fix use the reserve, and do not wait behind the periodic checks.
                rights.ExemptFromPollingBudget(live);
                return await invoker.ReadAsync(
                    tool,
                    arguments,
                    cluster,
                    RunbookToolInvoker.CreateCaller(callerRunbook, incident, AutonomyLevel.Watch),
                    cancellationToken
                );
            },
            PreviewAsync = (arguments, cancellationToken) =>
                invoker.PreviewAsync(
                    RunbookToolInvoker.CreateCall(callerRunbook, new(arguments, ""), cluster),
                    RunbookToolInvoker.CreateCaller(callerRunbook, incident, AutonomyLevel.Propose),
                    incident,
                    cancellationToken
                ),
        };
    }

    /// <summary>A custom runbook that has started keeps its incident. Custom runbooks precede built-in ones.</summary>
    public Runbook? FindRunbook(RunbookContext context) =>
        FindStartedRunbook(context.Attempts) ?? customRunbooks.Match(context) ?? FindBuiltIn(context);

    /// <summary>Returns the custom runbook that made the last attempt, at its next step.</summary>
    public CustomRunbook? FindStartedRunbook(IReadOnlyList<RemediationAttempt> attempts) =>
        attempts is [.., var last] ? customRunbooks.Find(last.Runbook)?.AtNextStep(attempts) : null;

    private Runbook? FindBuiltIn(RunbookContext context) =>
        _builtIn.Find(r => r.AlertKind == context.Kind && r.AppliesTo(context));

    private RunbookContext? CreateContext(Alert alert) =>
        CreateContext(alert.Cluster, alert.Kind, alert.Target, alert.Node, alert.Id, alert) is { } context
            ? context with
            {
                Severity = alert.Severity,
            }
            : null;

    public Runbook? FindRunbook(Alert alert) => CreateContext(alert) is { } context ? FindRunbook(context) : null;

    /// <summary>
    /// Whether an alert needs an incident: it is critical, or a runbook handles it as a warning. A mass crash has no
    /// diagnosis or runbook of its own.
    /// </summary>
    public bool NeedsIncident(Alert alert) =>
        alert is { Severity: AlertSeverity.Critical, Kind: not AlertKinds.MassCrash }
        || FindRunbook(alert) is { HandlesWarnings: true };

    /// <summary>Returns the first proven crash among the alerts of one cluster that a runbook may fix without approval.</summary>
    /// <exception cref="DbException">The autonomy rules cannot be read.</exception>
    public async Task<Alert?> FindAutomaticFixAsync(IReadOnlyList<Alert> crashes, CancellationToken cancellationToken)
    {
        if (crashes is not [var first, ..] || CreateContext(first) is not { } shared)
        {
            return null;
        }

        var autonomyRules = await rules.GetRulesAsync(first.Cluster, cancellationToken);
        var isDemo = clusters.Find(first.Cluster)?.Entry.IsDemo is true;
        return crashes.FirstOrDefault(alert =>
        {
            var context = shared with
            {
                Target = alert.Target,
                Node = alert.Node,
                Facts = alert.Facts,
                Severity = alert.Severity,
            };
            return FindRunbook(context) is { } runbook
                && AutonomyResolver.Resolve(autonomyRules, isDemo, runbook.Name, context.Tags).Level
                    >= AutonomyLevel.Act
                && alert.GetFacts<GuestStopFacts>()?.ProofOfCrash is not null;
        });
    }

    /// <summary>
    /// Returns how long the autonomy level silences a new alert: indefinitely at the record-only level, and briefly if
    /// it will be fixed quietly.
    /// </summary>
    public async Task<DateTimeOffset?> GetSilencedUntilAsync(Alert alert, CancellationToken cancellationToken)
    {
        await RefreshAsync(cancellationToken);
        if (CreateContext(alert) is not { } context)
        {
            return null;
        }

        try
        {
            var runbook = FindRunbook(context);
            return await GetAutonomyLevelAsync(alert.Cluster, runbook, context, cancellationToken) switch
            {
                AutonomyLevel.Watch => DateTimeOffset.MaxValue,
                AutonomyLevel.ActQuietly when runbook is { RequiredAutonomy: AutonomyLevel.Act } => time.GetUtcNow()
                    + QuietFixWindow,
                _ => null,
            };
        }
        catch (DbException)
        {
            return null;
        }
    }

    /// <exception cref="DbException">The autonomy rules cannot be read.</exception>
    public async Task<AutonomyLevel> GetAutonomyLevelAsync(
        string cluster,
        Runbook? runbook,
        RunbookContext context,
        CancellationToken cancellationToken
    ) =>
        AutonomyResolver
            .Resolve(
                await rules.GetRulesAsync(cluster, cancellationToken),
                clusters.Find(cluster)?.Entry.IsDemo is true,
                runbook?.Name ?? "",
                context.Tags
            )
            .Level;

    /// <summary>Collects the inputs of the guardrails.</summary>
    /// <exception cref="DbException">Earlier attempts or the rules cannot be read, so no fix may run.</exception>
    public async Task<GuardrailContext> CreateGuardrailContextAsync(
        Incident incident,
        Runbook runbook,
        RunbookContext context,
        IncidentStore incidents,
        CancellationToken cancellationToken
    )
    {
        var live = clusters.Find(incident.Cluster)!;
        var autonomyRules = await rules.GetRulesAsync(incident.Cluster, cancellationToken);
        return new()
        {
            Incident = incident,
            Runbook = runbook,
            RunbookContext = context,
            IsKillSwitchOn = invoker.IsKillSwitchOn,
            SafetyStoreError = invoker.SafetyStoreError,
            IsPaused = live.Entry.Paused,
            Windows = await rules.GetWindowsAsync(cancellationToken),
            RecentIncidents = await incidents.Entries.ListAsync(incident.Cluster, null, null, 200, cancellationToken),
            Autonomy = AutonomyResolver.Resolve(autonomyRules, live.Entry.IsDemo, runbook.Name, context.Tags),
            IsRunbookDisabled = autonomyRules.Disabled.Contains(runbook.Name),
            // If the privileges cannot be read, the gate and Proxmox still enforce them.
            MayAct = await rights.HasPowerPrivilegeAsync(live, cancellationToken) is not false,
            Now = time.GetUtcNow(),
        };
    }
}
