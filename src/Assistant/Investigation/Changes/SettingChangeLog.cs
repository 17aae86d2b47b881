using System.Data.Common;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Caller = Jarvis.Safety.Caller;

namespace Jarvis.Assistant.Investigation;

/// <summary>Stores the changes that tools report, unless a version of a polled configuration already shows them.</summary>
internal sealed partial class SettingChangeLog(
    ConfigRecorder recorder,
    ConfigVersionStore store,
    TargetResolver resolver,
    TimeProvider clock,
    ILogger<SettingChangeLog> log
) : ISettingChangeLog
{
    public Task<IAsyncDisposable?> BeginAsync(
        LiveCluster cluster,
        string? node,
        Caller caller,
        CancellationToken cancellationToken
    ) => recorder.BeginAsync(cluster, resolver.GetClient(cluster), GetPolledSubject(node), caller, cancellationToken);

    public async Task RecordAsync(
        LiveCluster cluster,
        SettingChangeRecord change,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var isPolled = change.Vmid is null && (change.Storage ?? change.Node) is not null;
        var subject = GetPolledSubject(change.Storage is null ? change.Node : null);
        if (isPolled && await recorder.RecordEditAsync(cluster, subject, cancellationToken))
        {
            return;
        }

        try
        {
            // The change has happened, so a cancellation must not lose its record.
            await store.AddAsync(CreateVersion(cluster, change, caller), CancellationToken.None);
        }
        catch (DbException exception)
        {
            LogNotRecorded(cluster.Key, exception.Message);
        }
    }

    private static ConfigSubject GetPolledSubject(string? node) =>
        node is null ? ConfigSubject.Storage : new(ConfigKind.Network, node);

    private static string? Truncate(string? text) =>
        text is null ? null : ShortText.Truncate(text, ConfigNormalizer.MaxValueLength);

    private ConfigVersionRow CreateVersion(LiveCluster cluster, SettingChangeRecord change, Caller caller)
    {
        var settings = change
            .Changes.Take(ConfigSettings.MaxCount)
            .Select(row => new ChangedSetting(row.What, Truncate(row.Before), Truncate(row.After)));
        var stored = new StoredSettingChange(change.Summary, [.. settings], change.Vmid, change.Storage);
        var now = clock.GetUtcNow();
        return new()
        {
            Cluster = cluster.Key,
            Kind = ConfigKind.Setting,
            Name = change.Vmid is { } vmid ? ConfigSubject.ForGuest(vmid).Name : "",
            Node = change.Vmid is { } guest ? cluster.Unfiltered.Guest(guest)?.Node : change.Node,
            Settings = JsonSerializer.Serialize(stored, ChangesJson.Default.StoredSettingChange),
            At = now,
            SeenAt = now,
            User = ActorNames.GetLabel(caller.Actor, caller.Person, showKeyName: false),
        };
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not add a change to the timeline of {Cluster}: {Reason}")]
    private partial void LogNotRecorded(string cluster, string reason);
}

/// <summary>The content of a version of the kind <see cref="ConfigKind.Setting"/>.</summary>
internal sealed record StoredSettingChange(
    string Summary,
    IReadOnlyList<ChangedSetting> Settings,
    int? Vmid,
    string? Storage
);
