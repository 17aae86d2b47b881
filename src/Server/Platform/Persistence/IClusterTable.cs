namespace Jarvis.Server.Platform.Persistence;

/// <summary>
/// A table whose rows are deleted with their cluster, so that a later cluster with the same key does not inherit them.
/// </summary>
internal interface IClusterTable
{
    void DeleteCluster(AppDbContext context, string key);
}
