using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>The tool that finds the cause of a fault.</summary>
internal sealed class DiagnosisTools(TargetResolver resolver, DiagnosisService diagnosis)
{
    [
        Tool(Tier.Green, Scope = ScopeAccess.WholeClusters),
        Description(
            "Finds the cause of a crash, reboot, failed task or replication, stale lock, slow guest, failing service, "
                + "storage error or node outage from logs, measurements and recent changes. Without a "
                + "symptom it looks for anything. Returns the cause, evidence, next step and what is unusual."
        )
    ]
    [Examples(
        "why did {guest} stop",
        "what is wrong with {guest}",
        "{guest} won't start",
        "why is {node} so slow",
        "why did the backup of {guest} fail",
        "{guest} keeps crashing, find the cause",
        "why did {node} reboot",
        "troubleshoot {storage}, it is not responding",
        "what is the matter with {node}",
        "{guest} is not responding",
        "{guest} feels sluggish and laggy",
        "{guest} is acting up",
        "something is off with {guest}",
        "{guest} takes forever to load",
        "{guest} hangs and times out",
        "I cannot connect to {guest}",
        "{guest} keeps dropping the connection",
        "{guest} stutters and buffers",
        "{guest} shows an error page",
        "{guest} stopped working",
        "{node} is flaky and unstable",
        "is the problem with {guest} on the server side",
        "what is slowing {guest} down",
        "{guest} shows no data anymore"
    )]
    [OfferedTo(Audiences.Chat | Audiences.SmallChat)]
    [Title("Diagnosis")]
    [Headline("{summary}[{?cause} This happened {at:earlier}.]")]
    [ShowList(".(cause).evidence", "“{text:raw}” ({source})", Title = "Evidence")]
    [ShowText("Next step: {nextStep}")]
    [ShowList("unusual", Title = "Unusual")]
    [ShowList(".(!cause).evidence", "“{text:raw}” ({source})", Title = "Unusual lines")]
    [ShowList("changes", "{summary}, {at}", Title = "Recent changes")]
    [ShowList("openProblems", "{summary}", Title = "Open problems")]
    [ShowList("recentActions", "“{title}” {at} ({outcome})", Title = "Recently run by Jarvis")]
    [ShowList("checked", "{name} ({error})", Title = "Not checked")]
    [ShowList(
        "checked(!error)",
        "{name}[, from {from}][ until {until:earlier}][ ({note})]",
        Title = "Checked",
        IsDetail = true
    )]
    [ShowList("measurements", Title = "Measurements", IsDetail = true)]
    public Task<DiagnosisResult> DiagnoseAsync(
        [
            Length(1, 300),
            Description("guest/VMID, node/NAME, storage/NAME, storage/NODE/NAME or cluster"),
            Format(ValueFormat.Resource)
        ]
            string target,
        ToolRun run,
        Symptom symptom = Symptom.Unspecified,
        [Description("when the fault happened; default: the latest fault")] Moment? at = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var clusters = resolver.GetClusters(cluster);
        target = FindLocalStorage(clusters, target) ?? target;
        var matching = clusters
            .Where(c => target is "cluster" || MetricsReader.ValidateTarget(c.Current, target) is null)
            .ToList();
        return matching switch
        {
            [var match] => diagnosis.DiagnoseAsync(
                new(match.Key, target, symptom, at?.At) { IsComplaint = true, ReaderRole = run.Caller.Role },
                cancellationToken
            ),
            [] => throw new ReadFailedException(
                string.Join(' ', clusters.Select(c => MetricsReader.ValidateTarget(c.Current, target)).Distinct())
            ),
            _ => throw new ReadFailedException(
                $"Several clusters match {target}: {string.Join(", ", matching.Select(c => c.Key))}. Specify the cluster."
            ),
        };
    }

    /// <summary>Of the local storages with one name, selects one that is not available, or else the fullest.</summary>
    private static string? FindLocalStorage(IEnumerable<LiveCluster> clusters, string target)
    {
        if (ResourceRef.Parse(target).StorageParts is not { Node: null, Name: var name })
        {
            return null;
        }

        return clusters
            .SelectMany(cluster => cluster.Current.View.Storages)
            .Where(storage => storage.Name == name && !storage.Missing)
            .OrderBy(storage => storage.Node is not null)
            .ThenBy(storage => storage.Status is StorageStatus.Available)
            .ThenByDescending(storage => (double?)storage.Used / storage.Total)
            .Select(storage => ResourceRef.Storage(storage.Id).ToString())
            .FirstOrDefault();
    }
}
