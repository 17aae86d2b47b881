using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>A database with one kind of documents, and without the features that would act on them.</summary>
internal sealed class DocumentHost<T> : IDisposable
    where T : class
{
    private readonly ServiceProvider _services;

    public DocumentHost(string folder, DocumentKind<T> kind)
    {
        Db = new(
            new(folder),
            new FakeTimeProvider(),
            NullLogger<AppDb>.Instance,
            beforeMigration: ProcessCaches.CopyTablesIfEmpty
        );
        Db.Maintain();
        _services = new ServiceCollection().AddLogging().AddSingleton(Db).AddDocuments(kind).BuildServiceProvider();
    }

    public AppDb Db { get; }

    public Documents<T> Documents => _services.GetRequiredService<Documents<T>>();

    public IEnumerable<IGuestData> GuestData => _services.GetServices<IGuestData>();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async Task DeleteClusterAsync(string key)
    {
        foreach (var data in _services.GetServices<IClusterData>())
        {
            await Db.WriteAsync(connection => data.DeleteRows(connection, key), Cancellation);
        }
    }

    public async Task DeleteGuestAsync(GuestKey guest)
    {
        foreach (var data in GuestData)
        {
            await data.DeleteAsync(guest, Cancellation);
        }
    }

    public async Task DeleteAccountAsync(string name)
    {
        foreach (var data in _services.GetServices<IAccountData>())
        {
            await Db.WriteAsync(connection => data.DeleteRows(connection, name), Cancellation);
        }
    }

    public void Dispose()
    {
        _services.Dispose();
        Db.Dispose();
    }
}
