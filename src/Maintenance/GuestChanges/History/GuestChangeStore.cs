using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Stores each guest's changes. A write cannot be cancelled, because a stopped run must still record how far it got.</summary>
internal sealed class GuestChangeStore(
    AppDb db,
    SecretProtector protector,
    LongRunTracker runs,
    ManagedSnapshotStore restorePoints,
    TimeProvider time
) : IClusterData, IGuestData
{
    [Limit("Stored changes inside a guest, per guest")]
    private const int MaxPerGuest = 100;

    [Limit("Time in which a generated password can be viewed")]
    private static readonly TimeSpan PasswordLifetime = TimeSpan.FromDays(1);

    private static readonly GuestChangesJson Json = GuestChangesJson.Default;

    public string Description => "History of changes inside guests";

    public bool IsDeletedOnDemoStart => true;

    public Task AddAsync(
        GuestChange change,
        IReadOnlyList<PlanBlock> blocks,
        GuestChangeUndo? undo,
        IReadOnlyDictionary<string, string>? passwords
    )
    {
        var list = new GeneratedPasswordList([
            .. passwords?.Select(pair => new GeneratedPassword(pair.Key, pair.Value)) ?? [],
        ]);
        IReadOnlyList<PlanBlock> escaped = [.. blocks.Select(block => block.Escape())];
        var encryptedPasswords =
            list.Items.Count == 0
                ? null
                : protector.Protect(
                    GetPurpose(change.Id, "passwords"),
                    JsonSerializer.Serialize(list, Json.GeneratedPasswordList)
                );
        var row = new GuestChangeRow(
            JsonSerializer.Serialize(change, Json.GuestChange),
            encryptedPasswords,
            change.StartedAt
        );
        var blocksJson = JsonSerializer.Serialize(escaped, Json.IReadOnlyListPlanBlock);
        var encryptedUndo = undo is null ? null : Protect(change.Id, undo);
        return db.WriteAsync(
            connection =>
            {
                GuestChangeTable.Insert(connection, change, row, blocksJson, encryptedUndo);
                GuestChangeTable.DeleteForGuest(connection, change.Cluster, change.Vmid, keep: MaxPerGuest);
            },
            CancellationToken.None
        );
    }

    /// <summary>Keeps the stored output if <paramref name="output"/> is null.</summary>
    public Task UpdateAsync(GuestChange change, string? output = null)
    {
        var document = JsonSerializer.Serialize(change, Json.GuestChange);
        return db.WriteAsync(
            connection => GuestChangeTable.Update(connection, change.Id, document, output),
            CancellationToken.None
        );
    }

    public Task UpdateUndoAsync(Guid id, GuestChangeUndo undo)
    {
        var value = Protect(id, undo);
        return db.WriteAsync(connection => GuestChangeTable.UpdateUndo(connection, id, value), CancellationToken.None);
    }

    /// <summary>Returns the change of a run as it is stored.</summary>
    public async Task<GuestChange?> FindRunAsync(string auditId, CancellationToken cancellationToken) =>
        (
            await ReadAsync(connection => GuestChangeTable.ListForRun(connection, auditId), cancellationToken)
        ).FirstOrDefault();

    /// <summary>Returns the changes of a guest as they are stored, newest first.</summary>
    public Task<List<GuestChange>> ListStoredAsync(string cluster, int vmid, CancellationToken cancellationToken) =>
        ReadAsync(connection => GuestChangeTable.List(connection, cluster, vmid), cancellationToken);

    /// <summary>Lists the changes of one guest, or of all in the caller's scope, newest first.</summary>
    public async Task<List<GuestChange>> ListAsync(LiveCluster cluster, int? vmid, CancellationToken cancellationToken)
    {
        // A run that ends during the read must not appear as interrupted.
        var before = runs.All;
        var key = cluster.Key;
        var changes = await ReadAsync(connection => GuestChangeTable.List(connection, key, vmid), cancellationToken);
        var active = runs.All.Concat(before).SelectMany(run => run.RecordIds).ToHashSet();
        var existing = await restorePoints.ListRestorePointNamesAsync(key, cancellationToken);
        return
        [
            .. from stored in changes
            where cluster.CanSeeGuest(stored.Vmid) && !cluster.Ledger.IsEarlierRecord(stored.Vmid, stored.StartedAt)
            let change = existing.Contains((stored.Vmid, stored.Snapshot)) ? stored : stored with { Snapshot = null }
            select change.State is GuestChangeState.Running && !active.Contains(change.Id)
                ? change with
                {
                    State = GuestChangeState.Interrupted,
                    Message = "The change was interrupted, and may still be running in the guest.",
                }
                : change.ShowRollback(),
        ];
    }

    public async Task<GuestChangeDetails?> FindAsync(
        LiveCluster cluster,
        int vmid,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        var change = (await ListAsync(cluster, vmid, cancellationToken)).Find(change => change.Id == id);
        var row = await db.ReadAsync(connection => GuestChangeTable.FindDetails(connection, id), cancellationToken);
        return change is null || row is null
            ? null
            : new(change, JsonSerializer.Deserialize(row.Blocks, Json.IReadOnlyListPlanBlock)!, row.Output);
    }

    /// <summary>Without an ID, returns the newest change that can be undone.</summary>
    /// <exception cref="WrongStateException">The guest has no such change, or it has no undo.</exception>
    public async Task<(GuestChange Change, GuestChangeUndo Undo)> GetUndoAsync(
        GuestHandle handle,
        string? id,
        CancellationToken cancellationToken
    )
    {
        var changes = await ListAsync(handle.Cluster, handle.Vmid, cancellationToken);
        var change = changes.Find(candidate =>
            id is null ? candidate.CanUndo : Guid.TryParse(id, out var parsed) && candidate.Id == parsed
        );
        var changeId = change?.Id ?? Guid.Empty;
        var stored = await db.ReadAsync(
            connection => GuestChangeTable.FindUndo(connection, changeId),
            cancellationToken
        );
        if (change is { CanUndo: true } && stored is not null && !protector.IsLost(stored))
        {
            return (
                change,
                JsonSerializer.Deserialize(
                    protector.Unprotect(GetPurpose(changeId, "undo"), stored),
                    Json.GuestChangeUndo
                )!
            );
        }

        var reason = change switch
        {
            null when id is null => $"{handle.Guest.DisplayName} has no change of files that can be undone.",
            null => $"{handle.Guest.DisplayName} has no such change.",
            { EndedAt: null } => "The change may still be running. Wait for its result.",
            { UndoneBy: not null } => "The change was already undone.",
            { RolledBackAt: not null } => "A rollback or a restore has already reverted the change.",
            { Undoes: not null } => "An undo cannot be undone. Request the change again.",
            { CanUndo: true } => "The earlier files are lost, because the key that encrypted them is gone.",
            _ => "The change has left no changed file to restore.",
        };
        throw new WrongStateException(reason, "change")
        {
            Kind =
                change?.UndoneBy is null && change?.RolledBackAt is null
                    ? StateErrorKind.Permanent
                    : StateErrorKind.AlreadyDone,
        };
    }

    /// <summary>Returns the passwords of a change and deletes them. Null if they were already viewed or have expired.</summary>
    public Task<GeneratedPasswordList?> TakePasswordsAsync(Guid id) =>
        db.WriteAsync(
            connection =>
            {
                var row = GuestChangeTable.Find(connection, id);
                var passwords = row is null ? null : ReadPasswords(id, row.Passwords, row.StartedAt);
                GuestChangeTable.DeletePasswords(connection, id);
                return passwords;
            },
            CancellationToken.None
        );

    public async Task DeleteExpiredPasswordsAsync(CancellationToken cancellationToken)
    {
        var cutoff = time.GetUtcNow() - PasswordLifetime;
        if (
            await db.ReadAsync(connection => GuestChangeTable.HasPasswordsBefore(connection, cutoff), cancellationToken)
        )
        {
            await db.WriteAsync(
                connection => GuestChangeTable.DeletePasswordsBefore(connection, cutoff),
                cancellationToken
            );
        }
    }

    public void DeleteRows(SqliteConnection connection, string key) =>
        GuestChangeTable.DeleteForCluster(connection, key);

    public Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => GuestChangeTable.DeleteForGuest(connection, guest.Cluster, guest.Vmid, keep: 0),
            cancellationToken
        );

    private static string GetPurpose(Guid id, string part) => $"guest-change/{id}/{part}";

    private string Protect(Guid id, GuestChangeUndo undo) =>
        protector.Protect(GetPurpose(id, "undo"), JsonSerializer.Serialize(undo, Json.GuestChangeUndo));

    private GeneratedPasswordList? ReadPasswords(Guid id, string? stored, DateTimeOffset startedAt) =>
        stored is null || time.GetUtcNow() - startedAt > PasswordLifetime || protector.IsLost(stored)
            ? null
            : JsonSerializer.Deserialize(
                protector.Unprotect(GetPurpose(id, "passwords"), stored),
                Json.GeneratedPasswordList
            );

    private async Task<List<GuestChange>> ReadAsync(
        Func<SqliteConnection, List<GuestChangeRow>> read,
        CancellationToken cancellationToken
    )
    {
        var rows = await db.ReadAsync(read, cancellationToken);
        return
        [
            .. from row in rows
            let change = JsonSerializer.Deserialize(row.Document, Json.GuestChange)!
            let passwords = change.State is GuestChangeState.Unchanged
                ? null
                : ReadPasswords(change.Id, row.Passwords, change.StartedAt)
            select change with
            {
                Passwords = [.. passwords?.Items.Select(password => password.Name) ?? []],
            },
        ];
    }
}
