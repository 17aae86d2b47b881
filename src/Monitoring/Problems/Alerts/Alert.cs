using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A current or past symptom of a problem. At most one alert is active per kind, target and item; its severity can change
/// while it is active. It shows the acknowledgement and the silence of its problem.
/// </summary>
public sealed record Alert : IProjectedEntry<Alert>, IProblemSubject
{
    /// <summary>The <see cref="Cluster"/> of alerts about backup servers. It is not a valid cluster key.</summary>
    internal const string BackupServerCluster = "_pbs";

    /// <summary>The <see cref="Cluster"/> of alerts about UPSes. It is not a valid cluster key.</summary>
    internal const string UpsCluster = "_ups";

    /// <summary>The values of <see cref="Cluster"/> for devices that belong to no cluster.</summary>
    internal static IReadOnlyList<string> DeviceClusters { get; } = [BackupServerCluster, UpsCluster];

    /// <summary>A unique ID of 1 to 64 characters that is never reused.</summary>
    public required string Id { get; init; }

    /// <summary>The kind of problem, such as <c>guest-crashed</c>.</summary>
    public required string Kind { get; init; }
    public required string Cluster { get; init; }

    /// <summary><c>node/NAME</c>, <c>guest/VMID</c>, <c>storage/ID</c> or <c>cluster</c>.</summary>
    public required string Target { get; init; }
    public string? Node { get; init; }

    /// <summary>Identifies the failing part of the target, such as a service check or an app. Null for the whole target.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Item { get; init; }

    /// <summary>The display name of the target, such as <c>jellyfin (104)</c>.</summary>
    public required string Name { get; init; }
    public required AlertSeverity Severity { get; init; }

    /// <summary>A one-sentence description for users.</summary>
    public required string Summary { get; init; }

    /// <summary>Where the summary refers to guests. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Mentions { get; init; }

    /// <summary>The fix that the catalog of known errors offers.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ProposedCall? Offer { get; init; }

    /// <summary>The measurements and facts that raised the alert.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>Data for the monitor's own use. Its content depends on the kind.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public JsonElement? Facts { get; init; }

    /// <summary>Identifies the causes of this alert, such as the failed disks of a pool.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? CauseKeys { get; init; }

    /// <summary>Identifies the thresholds under which the condition was last found. Null if it has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ThresholdDigest { get; init; }
    public required DateTimeOffset RaisedAt { get; init; }
    public DateTimeOffset? ClearedAt { get; init; }

    /// <summary>Why the alert ended without a recovery, such as "No longer monitored".</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ClosedReason { get; init; }
    public string? AcknowledgedBy { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AcknowledgeReason { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }

    /// <summary>Null if the autonomy level set the silence.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SilencedBy { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SilenceReason { get; init; }

    /// <summary>
    /// The ID of the parent alert, such as that of a guest's offline node. An alert with a parent gets no notification
    /// of its own.
    /// </summary>
    public string? Cause { get; init; }

    /// <summary>Its target is off or unreadable, so the alert shows the last measurement.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNotChecked { get; init; }

    /// <summary>Another item of its target was already failing when it was raised, so it is notified again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFurtherFault { get; init; }

    /// <summary>The ID of the problem, which is the alert's own unless it has joined an earlier one.</summary>
    public string ProblemId
    {
        get => field ?? Id;
        init;
    }

    [JsonIgnore]
    public bool IsOpen => ClearedAt is null;

    internal ResourceRef Resource => ResourceRef.Parse(Target);

    internal AlertIdentity Identity => new(Kind, Target, Item);

    internal LiveText LiveSummary
    {
        get => new(Summary, Mentions);
        init => (Summary, Mentions) = (value.Text, value.Mentions);
    }

    /// <inheritdoc cref="IProblemSubject.IsOfEarlierGuest"/>
    internal bool IsOfEarlierGuest { get; init; }

    bool IProblemSubject.IsOfEarlierGuest => IsOfEarlierGuest;

    /// <summary>The alert of a crash has no other kind of parent.</summary>
    internal bool IsPartOfMassCrash => Cause is not null && AlertKinds.IsCrash(Kind);

    internal static bool IsDeviceCluster(string? cluster) => DeviceClusters.Contains(cluster);

    /// <summary>Drops evidence first, then the facts and the cause keys.</summary>
    public Alert? Shrink()
    {
        if (Evidence.Count > 0)
        {
            return this with { Evidence = [.. Evidence.Take(Evidence.Count / 2)] };
        }

        if (Facts is not null)
        {
            return this with { Facts = null };
        }

        return CauseKeys is null ? null : this with { CauseKeys = null };
    }

    internal TFacts? GetFacts<TFacts>()
        where TFacts : class => AlertFacts.Read<TFacts>(Facts);

    DateTimeOffset IProjectedEntry<Alert>.GetOpenedAt() => RaisedAt;

    Alert IProjectedEntry<Alert>.Render(GuestResolver guests) =>
        this with
        {
            Name = guests.RenderName(Target, Name),
            Node = IsOpen ? guests.Find(Resource.Vmid)?.Node ?? Node : Node,
            LiveSummary = LiveSummary.Render(guests),
            Evidence = Evidence.Render(item => item.Render(guests)),
            Offer = Offer?.Render(guests),
            IsOfEarlierGuest = !IsOpen && guests.IsReplaced(Resource.Vmid),
        };
}

/// <summary>What an alert is about. At most one alert with an identity is open in a cluster.</summary>
internal readonly record struct AlertIdentity(string Kind, string Target, string? Item = null);

[JsonConverter(typeof(CamelCaseEnumConverter<AlertSeverity>))]
public enum AlertSeverity
{
    Warning,
    Critical,
}
