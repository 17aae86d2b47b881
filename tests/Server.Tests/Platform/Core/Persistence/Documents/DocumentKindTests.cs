using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Compatibility.Data;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Runs over every kind of document that the server registers.</summary>
public sealed class DocumentKindTests : IDisposable
{
    /// <summary>The kinds that name a cluster and are not deleted with it, with the reason.</summary>
    private static readonly Dictionary<string, string> KeptKinds = new()
    {
        ["ups"] = "A UPS is still monitored without its cluster. UpsReferences detaches it.",
    };

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Every_kind_handles_two_editors_a_restart_and_the_deletion_of_what_it_refers_to()
    {
        await using var server = await TestServer.StartAsync();
        var kinds = ListKinds(server);

        Assert.Distinct(kinds.Select(kind => kind.Name));
        Assert.Equal(
            KeptKinds.Keys.Order(),
            kinds.Where(kind => kind.OutlivesItsCluster).Select(kind => kind.Name).Order()
        );
        await Assert.AllAsync(kinds.Select(kind => kind.Name), name =>
            kinds.Single(kind => kind.Name == name).VerifyAsync(_folder.File(name))
        );
    }

    [Fact]
    public async Task Every_migrated_document_is_one_that_its_kind_would_store()
    {
        await using var server = await TestServer.StartAsync();
        var kinds = ListKinds(server).ToDictionary(kind => kind.Name);

        Assert.All(ReleasedData.Releases, release =>
        {
            var folder = new DataFolder(_folder.File(release));
            new ReleasedData(release).ExtractDataFolder(folder.Path);
            OfflineAppDb.Read(folder, connection =>
            {
                var stored = SqliteStructure.Query(connection, "SELECT DISTINCT kind FROM documents");
                Assert.All(stored, name => kinds[name].VerifyStored(connection));
                return stored;
            });
        });
    }

    private static List<DocumentKindCheck> ListKinds(TestServer server) =>
        [.. server.Services.GetServices<IDocuments>().Select(DocumentKindCheck.Create)];
}
