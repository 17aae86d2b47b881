using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// Data that is deleted with its cluster, so that a later cluster with the same key does not inherit it. Register it with
/// <see cref="ClusterDataSetup"/>.
/// </summary>
internal interface IClusterData
{
    /// <summary>The entry in the removal dialog, such as "Schedules and their runs". Null for internal state.</summary>
    string? Description { get; }

    /// <summary>If set, the data is kept unless the request for the removal has this option.</summary>
    string? Option => null;

    /// <summary>
    /// Whether the data is also deleted when a cluster is added. An earlier cluster with the key can have left it behind,
    /// if that cluster was in the configuration or the server was killed during its removal.
    /// </summary>
    bool IsDeletedOnAdd => false;

    /// <summary>
    /// Whether the data is also deleted when the demo starts. Its simulator then has its initial state, in which nothing
    /// is left to continue or to undo.
    /// </summary>
    bool IsDeletedOnDemoStart => false;

    /// <summary>Deletes the rows in <c>jarvis.db</c>, in the transaction of the removal. Can run twice.</summary>
    void DeleteRows(SqliteConnection connection, string key) { }

    /// <summary>Deletes files and cached state, once the cluster is no longer monitored.</summary>
    Task OnDeletedAsync(string key) => Task.CompletedTask;
}
