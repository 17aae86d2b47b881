using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using AmbientScope = Jarvis.Safety.AmbientScope;
using Caller = Jarvis.Safety.Caller;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads a configuration and stores a new version if it differs from the latest one.</summary>
internal sealed class ConfigRecorder(
    ClusterClients clients,
    ChangeSourceReader reader,
    ConfigVersionStore store,
    TimeProvider clock
) : IGuestEditObserver
{
    /// <summary>The read, and the cluster log if there is a change.</summary>
    public const int MaxCallsPerRecording = 2;

    private static readonly TimeSpan MinReadInterval = TimeSpan.FromSeconds(2);

    /// <summary>A boot time is derived from the uptime, so it varies between readings.</summary>
    private static readonly TimeSpan BootTimeTolerance = TimeSpan.FromMinutes(1);

    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<ConfigSubject, SubjectState>> _states = [];

    /// <summary>Returns why the configuration could not be read, or null on success.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<string?> RecordAsync(
        LiveCluster cluster,
        ConfigSubject subject,
        CancellationToken cancellationToken
    )
    {
        using var unscoped = AmbientScope.Enter(null);
        var state = GetState(cluster, subject);
        // The wait for the call budget precedes the lock, which a user's edit needs too.
        if (BackgroundWork.IsActive && clients.Find(cluster)?.Budget is { } budget)
        {
            await budget.AdmitAsync(cancellationToken);
            budget.MarkAsAdmitted();
        }

        // One read at a time, or an older response could be stored after a newer one.
        await state.Lock.WaitAsync(cancellationToken);
        try
        {
            if (state.ReadAt is not { } readAt || clock.GetElapsedTime(readAt) >= MinReadInterval)
            {
                var result = await reader.ReadConfigAsync(cluster, subject, cancellationToken);
                if (result.Value is { } settings)
                {
                    await SaveAsync(cluster, subject, settings, state, cancellationToken);
                }

                state.Error = result.Error?.Detail;
                state.ReadAt = clock.GetTimestamp();
            }

            return state.Error;
        }
        finally
        {
            state.Lock.Release();
        }
    }

    public Task<IAsyncDisposable?> BeginAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        int vmid,
        Caller caller,
        CancellationToken cancellationToken
    ) => BeginAsync(cluster, client, ConfigSubject.ForGuest(vmid), caller, cancellationToken);

    /// <summary>Records the configuration before an edit and, when the result is disposed, after it with its user.</summary>
    public async Task<IAsyncDisposable?> BeginAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        ConfigSubject subject,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!await TryRecordNowAsync(cluster, client, subject, cancellationToken))
        {
            return null;
        }

        var state = GetState(cluster, subject);
        var editor = new ChangeAttribution(
            clock.GetUtcNow(),
            null,
            ActorNames.GetLabel(caller.Actor, caller.Person, showKeyName: false)
        );
        var edit = new OpenEdit(editor, client, state.LastSighting?.Id);
        state.Edit = edit;
        return new Edit(async () =>
        {
            try
            {
                await TryRecordNowAsync(cluster, client, subject, cancellationToken);
            }
            finally
            {
                state.Edit = ReferenceEquals(state.Edit, edit) ? null : state.Edit;
            }
        });
    }

    /// <summary>Records the configuration during an edit. Returns whether the edit has led to a new version.</summary>
    public async Task<bool> RecordEditAsync(
        LiveCluster cluster,
        ConfigSubject subject,
        CancellationToken cancellationToken
    )
    {
        var state = GetState(cluster, subject);
        if (state.Edit is not { } edit)
        {
            return false;
        }

        await TryRecordNowAsync(cluster, edit.Client, subject, cancellationToken);
        return state.LastSighting?.Id != edit.PreviousVersion;
    }

    /// <summary>Stores the boot times in the polled state, which has only each node's latest. Makes no Proxmox call.</summary>
    public async Task RecordBootsAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        foreach (var node in cluster.Unfiltered.View.Nodes)
        {
            if (node is { Status: NodeStatus.Online, StartedAt: { } bootedAt })
            {
                await RecordBootAsync(cluster, node.Name, bootedAt, cancellationToken);
            }
        }
    }

    /// <summary>Returns the current versions, with the time at which Proxmox last returned each.</summary>
    public IEnumerable<(long Id, DateTimeOffset SeenAt)> GetSeenVersions(LiveCluster cluster) =>
        _states
            .GetOrCreateValue(cluster)
            .Values.Select(state => state.LastSighting)
            .OfType<SeenVersion>()
            .Select(seen => (seen.Id, seen.At));

    /// <summary>The history must never fail the action that it records.</summary>
    private async Task<bool> TryRecordNowAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        ConfigSubject subject,
        CancellationToken cancellationToken
    )
    {
        using var unscoped = AmbientScope.Enter(null);
        var state = GetState(cluster, subject);
        var isLocked = false;
        try
        {
            await state.Lock.WaitAsync(cancellationToken);
            isLocked = true;
            var settings = await ChangeSourceReader.ReadConfigNowAsync(cluster, client, subject, cancellationToken);
            if (settings is not null)
            {
                await SaveAsync(cluster, subject, settings, state, cancellationToken);
            }

            return settings is not null;
        }
        catch (Exception e) when (e is DbException or OperationCanceledException)
        {
            return false;
        }
        finally
        {
            if (isLocked)
            {
                state.Lock.Release();
            }
        }
    }

    private async Task RecordBootAsync(
        LiveCluster cluster,
        string node,
        DateTimeOffset bootedAt,
        CancellationToken cancellationToken
    )
    {
        var subject = new ConfigSubject(ConfigKind.Boot, node);
        var state = GetState(cluster, subject);
        await state.Lock.WaitAsync(cancellationToken);
        try
        {
            state.BootedAt ??= (await store.GetLatestAsync(cluster.Key, subject, cancellationToken))?.At;
            if (state.BootedAt is null || bootedAt - state.BootedAt > BootTimeTolerance)
            {
                await store.AddAsync(CreateVersion(cluster, subject, new([]), bootedAt), cancellationToken);
                state.BootedAt = bootedAt;
            }
        }
        finally
        {
            state.Lock.Release();
        }
    }

    private async Task SaveAsync(
        LiveCluster cluster,
        ConfigSubject subject,
        ConfigSettings settings,
        SubjectState state,
        CancellationToken cancellationToken
    )
    {
        var now = clock.GetUtcNow();
        var latest = await store.GetLatestAsync(cluster.Key, subject, cancellationToken);
        var version = CreateVersion(cluster, subject, settings, now);
        if (latest is not null)
        {
            var changes = settings.GetChangesSince(ConfigSettings.Parse(latest.Settings));
            if (changes.Count == 0)
            {
                state.LastSighting = new(latest.Id, now);
                return;
            }

            version.PreviousSettings = latest.Settings;
            (version.At, version.NotBefore, version.User) = state.Edit?.Editor
                ?? ChangeAttribution.Create(
                    subject,
                    [.. changes.Select(change => change.Key)],
                    state.LastSighting?.At ?? latest.SeenAt,
                    now,
                    subject.Kind is ConfigKind.Guest ? await reader.ReadLogAsync(cluster, cancellationToken) : [],
                    cluster.Unfiltered.View.Tasks
                );
        }

        await store.AddAsync(version, cancellationToken);
        state.LastSighting = new(version.Id, now);
    }

    private ConfigVersionRow CreateVersion(
        LiveCluster cluster,
        ConfigSubject subject,
        ConfigSettings settings,
        DateTimeOffset at
    ) =>
        new()
        {
            Cluster = cluster.Key,
            Kind = subject.Kind,
            Name = subject.Name,
            Node = ChangeSourceReader.GetNode(cluster.Unfiltered, subject),
            Settings = settings.ToJson(),
            At = at,
            SeenAt = clock.GetUtcNow(),
        };

    private SubjectState GetState(LiveCluster cluster, ConfigSubject subject) =>
        _states.GetOrCreateValue(cluster).GetOrAdd(subject, static _ => new(new(1, 1)));

    private sealed class Edit(Func<Task> end) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => new(end());
    }

    private sealed record OpenEdit(ChangeAttribution Editor, ProxmoxClient Client, long? PreviousVersion);

    private sealed record SeenVersion(long Id, DateTimeOffset At);

    private sealed class SubjectState(SemaphoreSlim semaphore)
    {
        public SemaphoreSlim Lock => semaphore;

        public long? ReadAt { get; set; }

        public string? Error { get; set; }

        /// <summary>Set while Jarvis edits the configuration, so that any read in the meantime credits its user.</summary>
        public OpenEdit? Edit { get; set; }

        public SeenVersion? LastSighting { get; set; }

        public DateTimeOffset? BootedAt { get; set; }
    }
}
