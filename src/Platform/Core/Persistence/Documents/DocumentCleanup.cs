using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>Deletes or changes the documents of a kind when a cluster, guest or account is deleted.</summary>
internal sealed class DocumentCleanup<T>(Documents<T> documents) : IClusterData, IGuestData, IAccountData
    where T : class
{
    public string? Description => Kind.ClusterLabel;

    public string? Option => Kind.RemovalOption;

    public bool IsDeletedOnAdd => Kind.IsDeletedOnAdd;

    public bool IsDeletedOnDemoStart => Kind.IsDeletedOnDemoStart;

    private DocumentKind<T> Kind => documents.Kind;

    void IClusterData.DeleteRows(SqliteConnection connection, string key)
    {
        documents.DeleteAll(connection, new(Cluster: key));
        if (Kind.WithoutCluster is { } remove)
        {
            documents.UpdateAll(connection, value => remove(value, key));
        }
    }

    void IAccountData.DeleteRows(SqliteConnection connection, string userName)
    {
        documents.DeleteAll(connection, new(Owner: userName));
        if (Kind.WithoutAccount is { } remove)
        {
            documents.UpdateAll(connection, value => remove(value, userName));
        }
    }

    public async Task<IReadOnlyList<GuestDataItem>> DescribeAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        if (Kind.GuestLabel is not { } getLabel)
        {
            return [];
        }

        var values = await documents.ListAsync(cancellationToken);
        var labels = values.Where(value => IsAffected(value, guest)).Select(getLabel);
        return [.. labels.Order(StringComparer.Ordinal).Select(label => new GuestDataItem(label))];
    }

    public async Task<IEnumerable<GuestMention>> ListSettingsAsync(string cluster, CancellationToken cancellationToken)
    {
        if (Kind.GuestLabel is null || Kind.Vmid is not { } getVmid)
        {
            return [];
        }

        var values = await documents.ListAsync(new(cluster), cancellationToken);
        return values.Select(getVmid).OfType<int>().Select(vmid => new GuestMention(vmid));
    }

    public Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        documents.Db.WriteAsync(
            connection =>
            {
                documents.DeleteAll(connection, new(guest.Cluster, guest.Vmid));
                if (Kind.WithoutGuest is not null)
                {
                    documents.UpdateAll(connection, value => RemoveGuest(value, guest));
                }
            },
            cancellationToken
        );

    private bool IsAffected(T value, GuestKey guest)
    {
        var links = documents.GetLinks(value);
        return (links.Cluster == guest.Cluster && links.Vmid == guest.Vmid)
            || !documents.AreEqual(value, RemoveGuest(value, guest));
    }

    private T RemoveGuest(T value, GuestKey guest)
    {
        var cluster = Kind.Cluster?.Invoke(value) ?? guest.Cluster;
        return cluster == guest.Cluster && Kind.WithoutGuest is { } remove ? remove(value, guest) : value;
    }
}
