using System.Collections.Concurrent;

namespace Jarvis.Platform.Core;

/// <summary>
/// Runs around every attempt to open a database for writing. It refuses to replace a lost database or key with a new
/// one, and refuses a migration until the data folder has been backed up.
/// </summary>
public sealed partial class StorageGuard(DataFolder folder, UpgradeBackup upgradeBackup, ILogger<StorageGuard> log)
{
    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<string, string> _losses = new(StringComparer.Ordinal);
    private bool _scanned;
    private bool _warned;

    /// <summary>Describes the loss of a database or its key. Null if neither is lost.</summary>
    public string? DescribeLoss(string database) => _losses.GetValueOrDefault(database);

    /// <exception cref="IOException">The database must not be opened. The message gives the reason.</exception>
    /// <exception cref="UnauthorizedAccessException">The inventory cannot be read.</exception>
    public void BeforeOpen(string database)
    {
        lock (_lock)
        {
            var expected = DataInventory.Read(folder);
            if (expected is null)
            {
                expected = DataInventory.Infer(folder);
                TrySave(expected);
            }

            if (!_scanned)
            {
                // Some stores open in the background. Health must not be reported as good until they have tried.
                foreach (var other in DataFiles.Databases.Where(name => name != database))
                {
                    Check(other, expected);
                }

                _scanned = true;
            }

            var state = Check(database, expected);
            if (DescribeLoss(database) is { } loss)
            {
                throw new IOException(loss);
            }

            if (state.Error is { } error)
            {
                throw new IOException(error.Message, error);
            }

            upgradeBackup.BeforeMigration(database, state.Versions);
        }
    }

    /// <summary>Records that the database and its key exist and are migrated.</summary>
    public void AfterOpen(string database)
    {
        lock (_lock)
        {
            try
            {
                var expected = DataInventory.Read(folder) ?? DataInventory.Infer(folder);
                var changed = expected.Add(database);
                if (DataFiles.GetKeyFile(database) is { } key)
                {
                    changed |= expected.Add(key);
                }

                if (changed)
                {
                    TrySave(expected);
                }

                upgradeBackup.AfterMigration();
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                LogNotUpdated(folder.Path, e.Message);
            }
        }
    }

    private DatabaseState Check(string database, HashSet<string> expected)
    {
        var state = DataFiles.Inspect(folder, database, recover: true);
        if (DataFiles.FindLoss(folder, database, state, expected) is { } lost)
        {
            _losses[database] = lost.Message;
        }
        else
        {
            _losses.TryRemove(database, out _);
        }

        return state;
    }

    // A failure does not block the start: without an inventory, the list is inferred again.
    private void TrySave(HashSet<string> expected)
    {
        try
        {
            DataInventory.Write(folder, expected);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            if (!_warned)
            {
                LogNotUpdated(folder.Path, e.Message);
            }

            _warned = true;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot update the inventory of {Folder}: {Reason}")]
    private partial void LogNotUpdated(string folder, string reason);
}
