using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>What <see cref="DocumentKindTests"/> verifies for each kind.</summary>
internal abstract class DocumentKindCheck
{
    public abstract string Name { get; }

    /// <summary>Whether the record names a cluster, although the removal of that cluster does nothing to it.</summary>
    public abstract bool OutlivesItsCluster { get; }

    public static DocumentKindCheck Create(IDocuments documents)
    {
        var type = typeof(DocumentKindCheck<>).MakeGenericType(documents.GetType().GenericTypeArguments);
        return (DocumentKindCheck)Activator.CreateInstance(type, documents)!;
    }

    public abstract Task VerifyAsync(string folder);

    /// <summary>Verifies that a migration has stored each document as the kind itself would.</summary>
    public abstract void VerifyStored(SqliteConnection connection);
}

internal sealed class DocumentKindCheck<T>(Documents<T> registered) : DocumentKindCheck
    where T : class
{
    // The samples make no sense to the feature.
    private readonly DocumentKind<T> _kind = registered.Kind with { Validate = null, LinkedFields = [] };

    public override string Name => _kind.Name;

    public override bool OutlivesItsCluster =>
        _kind is { Cluster: null, WithoutCluster: null }
        && _kind.Json.Properties.Any(property => property.Name.Equals("cluster", StringComparison.OrdinalIgnoreCase));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public override async Task VerifyAsync(string folder)
    {
        Assert.False(_kind is { Vmid: not null, Cluster: null }, "A VMID needs a cluster.");
        var sample = CreateSample(1);
        Assert.NotNull(sample);
        Assert.All(registered.Kind.LinkedFields, path =>
            Assert.NotNull(Follow(ToNode(CreateSample(2)), path.Split('.')))
        );
        Versioned<T>? edited;
        using (var host = new DocumentHost<T>(folder, _kind))
        {
            await VerifyTwoEditorsAsync(host.Documents, sample);
            edited = await host.Documents.FindVersionedAsync(_kind.GetId(sample), Cancellation);
        }

        using var restarted = new DocumentHost<T>(folder, _kind);
        var found = await restarted.Documents.FindVersionedAsync(_kind.GetId(sample), Cancellation);
        Assert.Equal(edited!.Version, found?.Version);
        AssertEqual(edited.Value, found?.Value);
        await VerifyDeletionsAsync(restarted, sample);
    }

    public override void VerifyStored(SqliteConnection connection)
    {
        using var command = connection.Command(
            "SELECT id, cluster, vmid, owner, json FROM documents WHERE kind = $0",
            Name
        );
        using var reader = command.ExecuteReader();
        while (reader.Read())
        {
            var value = JsonSerializer.Deserialize(reader.GetString(4), _kind.Json)!;
            var links = new DocumentFilter(
                reader.GetValue(1) as string,
                (int?)(reader.GetValue(2) as long?),
                reader.GetValue(3) as string
            );
            Assert.Equal((_kind.GetId(value), registered.GetLinks(value)), (reader.GetString(0), links));
        }
    }

    private static IEnumerable<string[]> ListPaths(JsonNode? node, string[] path) =>
        node is JsonObject fields ? fields.SelectMany(field => ListPaths(field.Value, [.. path, field.Key])) : [path];

    private static JsonNode? Follow(JsonNode? node, IEnumerable<string> path) =>
        path.Aggregate(node, (parent, name) => (parent as JsonObject)?[name]);

    private async Task VerifyTwoEditorsAsync(Documents<T> documents, T sample)
    {
        var id = _kind.GetId(sample);
        var loaded = await documents.SaveAsync(sample, Cancellation);
        var fields = ListPaths(ToNode(sample), []).Where(path => IsIndependent(sample, path)).Take(2).ToList();
        if (fields.Count == 0)
        {
            return;
        }

        var theirs = Change(sample, fields[0], 2);
        AssertEqual(theirs, (await documents.PutAsync(theirs, loaded.Version, Cancellation)).Value?.Value);

        // A flag has no third value.
        var rival = Change(sample, fields[0], 3);
        if (!registered.AreEqual(rival, sample) && !registered.AreEqual(rival, theirs))
        {
            var refused = await documents.PutAsync(rival, loaded.Version, Cancellation);
            // Lists whose items have different IDs are merged.
            if (Follow(ToNode(sample), fields[0]) is not JsonArray || refused.Failed)
            {
                Assert.NotEmpty(refused.Error?.EditConflict?.ChangedFields ?? []);
                AssertEqual(theirs, await documents.FindAsync(id, Cancellation));
            }
        }

        if (fields.Count > 1)
        {
            var current = (await documents.FindAsync(id, Cancellation))!;
            var mine = await documents.PutAsync(Change(sample, fields[1], 2), loaded.Version, Cancellation);
            Assert.Equal(_kind.IsEditable, !mine.Failed);
            AssertEqual(
                mine.Failed ? current : Change(current, fields[1], 2),
                await documents.FindAsync(id, Cancellation)
            );
        }
    }

    private async Task VerifyDeletionsAsync(DocumentHost<T> host, T sample)
    {
        var links = registered.GetLinks(sample);
        var defaults = new DocumentSamples(1);
        var guest = new GuestKey(links.Cluster ?? defaults.Text, links.Vmid ?? defaults.Number, defaults.Text);
        var user = links.Owner ?? defaults.Text;

        await VerifyDeletionAsync(
            () => host.DeleteClusterAsync(guest.Cluster),
            (value, own) =>
                own.Cluster == guest.Cluster ? null : _kind.WithoutCluster?.Invoke(value, guest.Cluster) ?? value
        );
        await VerifyDeletionAsync(
            () => host.DeleteAccountAsync(user),
            (value, own) => own.Owner == user ? null : _kind.WithoutAccount?.Invoke(value, user) ?? value
        );
        await VerifyDeletionAsync(
            () => host.DeleteGuestAsync(guest),
            (value, own) =>
            {
                if ((own.Cluster ?? guest.Cluster) != guest.Cluster)
                {
                    return value;
                }

                return own.Vmid == guest.Vmid ? null : _kind.WithoutGuest?.Invoke(value, guest) ?? value;
            }
        );

        async Task VerifyDeletionAsync(Func<Task> delete, Func<T, DocumentFilter, T?> getRemainder)
        {
            var values = new[] { sample, CreateSample(2) }.DistinctBy(_kind.GetId).ToList();
            foreach (var value in values)
            {
                await host.Documents.SaveAsync(value, Cancellation);
            }

            await delete();
            foreach (var value in values)
            {
                var expected = getRemainder(value, registered.GetLinks(value));
                AssertEqual(expected, await host.Documents.FindAsync(_kind.GetId(value), Cancellation));
                AssertEqual(expected, host.Db.Read(connection => host.Documents.Find(connection, _kind.GetId(value))));
            }
        }
    }

    /// <summary>Whether the field can change without changing the ID or another field.</summary>
    private bool IsIndependent(T sample, string[] path)
    {
        if (path.Length == 0)
        {
            return false;
        }

        var changed = Change(sample, path, 2);
        var differences = JsonMerge.Compare(registered.ToJson(sample), registered.ToJson(changed));
        return _kind.GetId(changed) == _kind.GetId(sample)
            && differences.Count > 0
            && differences.TrueForAll(difference => difference.Split('[')[0] == string.Join('.', path));
    }

    /// <summary>Takes one field from another variant.</summary>
    private T Change(T value, string[] path, int variant)
    {
        var node = ToNode(value);
        if (Follow(ToNode(CreateSample(variant)), path) is { } field)
        {
            Follow(node, path[..^1])![path[^1]] = field.DeepClone();
        }

        return node.Deserialize(_kind.Json)!;
    }

    private T CreateSample(int variant) => new DocumentSamples(variant).Create(_kind.Json);

    private JsonNode? ToNode(T? value) => value is null ? null : JsonSerializer.SerializeToNode(value, _kind.Json);

    private void AssertEqual(T? expected, T? actual) =>
        Assert.True(
            JsonNode.DeepEquals(ToNode(expected), ToNode(actual)),
            $"Expected {ToNode(expected)?.ToJsonString()}, but found {ToNode(actual)?.ToJsonString()}."
        );
}
